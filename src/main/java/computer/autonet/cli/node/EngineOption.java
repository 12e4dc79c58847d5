package computer.autonet.cli.node;

import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.UserError;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** A worker's {@code --engine}. DJL's results differ in their last bits, so replay would take them for forged. */
final class EngineOption {
    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, or djl for PyTorch; djl is only for a solver in a project with --private-data (default: ${DEFAULT-VALUE}).")
    ComputeEngine engine = ComputeEngine.CPU;

    Trainer trainer(int threads) {
        return engine == ComputeEngine.CPU
                ? DispatchingTrainer.withThreads(threads)
                : DispatchingTrainer.onDjl(threads);
    }

    void checkRole(Role role, boolean auto) {
        if (engine == ComputeEngine.DJL && (auto || role != Role.SOLVER)) {
            throw refusal("it is only for a solver that names its --project");
        }
    }

    /** Must precede staking. The project is read only for DJL. */
    void checkProject(Supplier<ProjectState> project) {
        if (engine == ComputeEngine.CPU) {
            return;
        }
        if (!(project.get() instanceof ProjectState.Founded founded)
                || !founded.terms().privateData()) {
            throw refusal("this project replays its solvers' training, and would charge for any other bits");
        }
        if (founded.terms().recipe().manifest().isEmpty()) {
            throw refusal("this project's built-in network always runs on the pinned PyTorch");
        }
    }

    private static UserError refusal(String cause) {
        return new UserError("FLAG_INVALID", "--engine djl cannot be used: " + cause, "leave out --engine");
    }
}
