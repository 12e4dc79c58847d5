package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import computer.autonet.port.federation.SecureSums;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class SingleMemberSumsTest {
    @Test
    void anInterruptCancelsAMemberThatTrainsAloneAndStaysSet() {
        var request = new SecureSums.Request(0, "adapter", 1, false, true);
        Thread.currentThread().interrupt();

        Throwable failure = catchThrowable(() -> new SingleMemberSums().sum(request, () -> new long[1]));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure).isInstanceOf(CancellationException.class);
    }
}
