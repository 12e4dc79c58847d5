package computer.autonet.cli.node;

import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.work.Console;
import computer.autonet.support.Notice;
import computer.autonet.support.UserError;
import java.util.function.Supplier;

/** What a worker may do with its {@code --engine}. DJL's results differ in their last bits, so replay would take them for forged. */
record WorkerEngine(EngineChoice choice) {
    /** A worker's trainer and its loader of sold models, which share one device. */
    record Opened(Trainer trainer, ModelLoader models) {}

    /** Must precede staking, because it refuses a missing or inexact device. */
    Opened open(int threads, Console console) {
        return choice.admitForTraining(notice -> print(notice, console))
                .map(device ->
                        new Opened(DispatchingTrainer.onDevice(threads, device), ModelLoader.on(device, threads)))
                .orElseGet(() -> new Opened(
                        choice.engine().isExact()
                                ? DispatchingTrainer.withThreads(threads)
                                : DispatchingTrainer.onDjl(threads),
                        ModelLoader.cpu(threads)));
    }

    private static void print(Notice notice, Console console) {
        console.say(
                "device",
                notice.message(),
                event -> event.with("what", notice.message()).with("warning", notice.isWarning()));
    }

    void checkRole(Role role, boolean auto) {
        if (!choice.engine().isExact() && (auto || role != Role.SOLVER)) {
            throw refusal("it is only for a solver that names its --project");
        }
    }

    /** Must precede staking. The project is read only for DJL. */
    void checkProject(Supplier<ProjectState> project) {
        if (choice.engine().isExact()) {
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
