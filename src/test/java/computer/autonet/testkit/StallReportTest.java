package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.engine.work.Town;
import org.junit.jupiter.api.Test;

class StallReportTest {
    @Test
    void aWaitThatIsCutShortShowsTheStageTheParticipantsErrorsAndTheThreads() {
        try (var town = new Town(1, 2, 3)) {
            town.network.forget(town.state().terms().initialModel().hash());
            town.aggregator(town.engine(), 2);
            town.awaitEvent("Troubled");
            // As JUnit's timeout does.
            Thread.currentThread().interrupt();
            assertThatThrownBy(town::finishes)
                    .hasMessageContainingAll("stage: Gathering", "NO_SUCH_BLOB", "Town.await");
        }
    }
}
