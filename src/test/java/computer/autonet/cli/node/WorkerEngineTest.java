package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.engine.work.Town;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.protocol.role.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerEngineTest {
    private final WorkerEngine option = new WorkerEngine(new EngineChoice(ComputeEngine.DJL));

    @Test
    void onlyASolverOfOneProjectMayUseDjl() {
        option.checkRole(Role.SOLVER, false);
        assertThatThrownBy(() -> option.checkRole(Role.SOLVER, true)).hasMessageContaining("--project");
        assertThatThrownBy(() -> option.checkRole(Role.COORDINATOR, false)).hasMessageContaining("only for a solver");
    }

    @ParameterizedTest
    @CsvSource({"false, replays", "true, built-in network"})
    void aProjectThatNeedsExactBitsIsRefused(boolean privateData, String cause) {
        try (var town = new Town(1, 3, 3, privateData)) {
            new WorkerEngine(EngineChoice.CPU).checkProject(town::state);
            assertThatThrownBy(() -> option.checkProject(town::state)).hasMessageContaining(cause);
        }
    }
}
