package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.project.Stage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class TownTest {
    private static Town withSilentSolver() {
        var town = new Town(1, 2, 3);
        town.staff(town.engine(), 1, 3);
        town.solver(town.engine(), 8, Behaviour.SILENT);
        return town;
    }

    private static List<String> history() {
        try (var town = withSilentSolver()) {
            town.finishes();
            Stream<SealedEntry> entries =
                    town.network.processes().stream().flatMap(process -> town.network.log(process).stream());
            return Stream.concat(
                            town.events.stream(),
                            entries.map(entry -> entry.hash().toHex()))
                    .toList();
        }
    }

    @Test
    void twoRunsHaveTheSameEventsAndLogs() {
        assertThat(history()).isEqualTo(history());
    }

    @Test
    void awaitFailsInsteadOfPassingADeadlineAndShowsTheTask() {
        try (var town = withSilentSolver()) {
            assertThatThrownBy(() -> town.await(state -> state.stage() instanceof Stage.Complete))
                    .hasMessageContainingAll("before the next deadline", "task: AwaitingSolutions");
        }
    }
}
