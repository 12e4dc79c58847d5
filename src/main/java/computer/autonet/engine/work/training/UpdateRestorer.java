package computer.autonet.engine.work.training;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.Stage;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Uploads a solver's update again if its average is slow and the network has lost it (CHAL-10). Signers that cannot read an update
 * would otherwise be charged for their silence.
 */
final class UpdateRestorer {
    /** It looks after each of these parts of the phase but the last. */
    private static final int PHASE_PARTS = 4;

    private final ParticipantContext context;
    private final Function<ProcessId, Optional<EncryptedUpdate>> saved;
    private volatile @Nullable ProcessId averaged;

    /** @param saved the solver's update in a task, if it still has it */
    UpdateRestorer(ParticipantContext context, Function<ProcessId, Optional<EncryptedUpdate>> saved) {
        this.context = context;
        this.saved = saved;
    }

    void watch(ProjectView view) {
        if (!(view.project().stage() instanceof Stage.Averaging averaging)
                || averaging.result().averaged().stream()
                        .noneMatch(update -> update.solver().equals(context.me()))) {
            averaged = null;
            return;
        }
        ProcessId task = averaging.task().task();
        if (!task.equals(averaged)) {
            averaged = task;
            long partMillis = view.project().terms().phases().aggregateMillis() / PHASE_PARTS;
            for (int part = 1; part < PHASE_PARTS; part++) {
                context.network().timer().after(part * partMillis).execute(() -> restoreIfOpen(task));
            }
        }
    }

    private void restoreIfOpen(ProcessId task) {
        if (!task.equals(averaged) || !context.working().getAsBoolean()) {
            return;
        }
        try {
            context.executor().execute(() -> restore(task));
        } catch (RejectedExecutionException stopped) {
            // The timer has outlived the worker.
            averaged = null;
        }
    }

    private void restore(ProcessId task) {
        saved.apply(task).ifPresent(update -> {
            var unused = context.network()
                    .ensureBlob(context.key(), update.ciphertext())
                    .whenComplete((id, failure) -> {
                        if (failure != null) {
                            context.tell(new WorkEvent.Troubled("the update could not be stored again: "
                                    + Causes.of(failure).getMessage()));
                        }
                    });
        });
    }
}
