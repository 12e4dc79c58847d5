package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.replay.LossDigest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.ReplayChecks;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A solver's side of forced errors. Checks and witnesses follow from its key and its saved losses, so they survive a restart. */
record SolverWitnesses(ParticipantContext context) {
    void save(ProcessId task, TaskTerms terms, Trainer.Trained trained) {
        RoundPolicies.verification(terms)
                .witnesses()
                .lossesToKeep(trained.losses())
                .ifPresent(losses -> context.store().save(key(task), LossDigest.bytes(List.of(losses))));
    }

    Optional<float[]> losses(ProcessId task) {
        return context.store().load(key(task)).map(bytes -> {
            float[] losses = new float[bytes.length / Float.BYTES];
            ByteBuffer.wrap(bytes).asFloatBuffer().get(losses);
            return losses;
        });
    }

    /** FORCE-01: adds the checks that the committee expects, if any. */
    CompletionStage<DataShare> withChecks(
            CompletionStage<DataShare> stored, TaskState.Sharing state, Supplier<CompletionStage<float[]>> losses) {
        List<Identity> seats = RoundPolicies.verification(
                        state.seating().evidence().terms())
                .witnesses()
                .checkedSeats(state.seats());
        return seats.isEmpty()
                ? stored
                : stored.thenCombine(losses.get(), (share, values) -> share.with(checks(state, seats, values)));
    }

    private ReplayChecks checks(TaskState.Sharing state, List<Identity> seats, float[] losses) {
        TaskState.Evidence evidence = state.seating().evidence();
        TaskTerms terms = evidence.terms();
        Salt secret = context.key()
                .salt(
                        context.project(),
                        terms.round(),
                        "checks/" + terms.attempt() + "/" + state.seating().committee());
        return ReplayChecks.of(secret, LossDigest.of(evidence, context.me(), losses), seats);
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
