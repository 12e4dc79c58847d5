package computer.autonet.service.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.testkit.FaultyDevice;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrustedResultsTest {
    @Test
    void device07AWrongAnswerEndsOnlyAJobThatHasDeliveredRowsOfTheDevice() {
        var row = new RowResult(Bytes.EMPTY, Optional.empty());
        var device = new GuardedDevice(
                new FaultyDevice(Backend.cpu(1), FaultyDevice.Fault.NONE), notice -> {}, FaultyDevice.LAST_ONLY);
        var begun = new TrustedResults(List.of(row, row).iterator(), device);
        var waiting = new TrustedResults(List.of(row, row).iterator(), device);
        assertThat(begun.next()).isEqualTo(row);

        device.disableForWrongAnswer();

        assertThatThrownBy(begun::next).hasMessageStartingWith("NOT_REPRODUCIBLE");
        assertThat(waiting).toIterable().containsExactly(row, row);
    }
}
