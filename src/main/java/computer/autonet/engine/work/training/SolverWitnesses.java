package computer.autonet.engine.work.training;

import computer.autonet.base.ProcessId;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.task.ReplayChecks;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A solver's side of forced errors. Checks and witnesses follow from its key and its saved losses, so they survive a restart. */
record SolverWitnesses(ParticipantContext context) {
    void save(ProcessId task, TaskTerms terms, Trainer.Trained trained) {
        if (terms.safeguardsOrNone().forcedErrors()) {
            context.store().save(key(task), LossDigest.bytes(List.of(trained.losses())));
        }
    }

    Optional<float[]> losses(ProcessId task) {
        return context.store().load(key(task)).map(bytes -> {
            float[] losses = new float[bytes.length / Float.BYTES];
            ByteBuffer.wrap(bytes).asFloatBuffer().get(losses);
            return losses;
        });
    }

    /** FORCE-01. */
    ReplayChecks checks(TaskState.Sharing state, float[] losses) {
        TaskState.Evidence evidence = state.seating().evidence();
        TaskTerms terms = evidence.terms();
        Salt secret = context.key()
                .salt(
                        context.project(),
                        terms.round(),
                        "checks/" + terms.attempt() + "/" + state.seating().committee());
        return ReplayChecks.of(
                secret,
                LossDigest.of(evidence, context.me(), losses),
                state.seats().stream().map(Seat::coordinator).toList());
    }

    /** FORCE-03. */
    TaskCommand opening(TaskState.Evidence evidence, float[] losses) {
        return new TaskCommand.OpenWitnesses(
                evidence.checks(context.me()).orElseThrow().witnesses(LossDigest.of(evidence, context.me(), losses)));
    }

    private String key(ProcessId task) {
        return "losses-" + task.hash() + "-" + context.me();
    }
}
