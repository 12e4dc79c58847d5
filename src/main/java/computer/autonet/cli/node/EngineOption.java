package computer.autonet.cli.node;

import computer.autonet.ml.training.DeviceAdmission;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.work.Console;
import computer.autonet.support.Notice;
import computer.autonet.support.UserError;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A worker's {@code --engine}. DJL's results differ in their last bits, so replay would take them for forged. */
final class EngineOption {
    enum Choice {
        CPU,
        OPENCL,
        DJL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, opencl for LoRA on a GPU (experimental), or djl for PyTorch; djl is only for a solver in a project with --private-data (default: ${DEFAULT-VALUE}).")
    Choice engine = Choice.CPU;

    @Option(
            names = "--device",
            paramLabel = "N",
            description = "With --engine opencl: a number from device check. Default: the fastest exact device.")
    @Nullable
    Integer device;

    /** Must precede staking, because it refuses a missing or inexact device. */
    Trainer trainer(int threads, Console console) {
        return switch (engine) {
            case CPU -> DispatchingTrainer.withThreads(threads);
            case OPENCL ->
                DispatchingTrainer.onDevice(
                        threads, DeviceAdmission.admit(Optional.ofNullable(device), notice -> print(notice, console)));
            case DJL -> DispatchingTrainer.onDjl(threads);
        };
    }

    private static void print(Notice notice, Console console) {
        console.say(
                "device",
                notice.message(),
                event -> event.with("what", notice.message()).with("warning", notice.isWarning()));
    }

    void checkRole(Role role, boolean auto) {
        if (device != null && engine != Choice.OPENCL) {
            throw new UserError(
                    "FLAG_INVALID", "--device applies only to --engine opencl", "add that, or leave it out");
        }
        if (engine == Choice.DJL && (auto || role != Role.SOLVER)) {
            throw refusal("it is only for a solver that names its --project");
        }
    }

    /** Must precede staking. The project is read only for DJL. */
    void checkProject(Supplier<ProjectState> project) {
        if (engine != Choice.DJL) {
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
