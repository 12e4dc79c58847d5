package computer.autonet.service.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.protocol.bridge.FinalRound;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProjectPublisherTest {
    @Test
    void bridge15TheBestAnchoredRoundIsPublished() {
        BlobId model = BlobId.of(new byte[1]);
        List<FinalRound> anchored = IntStream.rangeClosed(1, 3)
                .mapToObj(round -> new FinalRound(model.hash(), round, model, model, Amount.ZERO, Amount.ZERO))
                .toList();

        assertThat(ProjectPublisher.best(List.of(2, 3, 1), anchored).round()).isEqualTo(2);
        assertThat(ProjectPublisher.best(List.of(4, 1, 3, 2), anchored).round())
                .as("round 4 is not anchored yet")
                .isEqualTo(1);
    }
}
