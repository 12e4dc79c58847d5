package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VerificationPolicy;
import java.util.List;

/**
 * The part of a training's result that verification needs. It omits the parameters to keep caches small.
 *
 * @param update the id of the encoded update
 * @param losses of each step
 */
@SuppressWarnings("ArrayRecordComponent") // Digests are never compared as a whole.
public record TrainingDigest(BlobId update, Hash traceRoot, float[] losses) {
    public static TrainingDigest of(TaskTerms terms, Parameters start, Trainer.Trained trained) {
        return of(encode(terms, start, trained), trained);
    }

    public static TrainingDigest of(byte[] update, Trainer.Trained trained) {
        return new TrainingDigest(BlobId.of(update), trained.trace().root(), trained.losses());
    }

    public static byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
        return Recipes.updateFormat(terms).encodeUpdate(start, Parameters.of(trained.parameters()));
    }

    boolean diverged() {
        return traceRoot.equals(Divergence.TRACE.root());
    }

    /** A checker's proof of replay. It covers the losses, because a trace without optimiser state can follow from the update. */
    public Hash secret() {
        return Commitment.tagged("autonet/replay-secret/1")
                .with(traceRoot)
                .with(LossDigest.of(List.of(losses)))
                .hash();
    }

    /** The trace value that the solver commits to and reveals. */
    public Hash committedTrace(ProcessId task, TaskTerms terms, Identity solver) {
        VerificationPolicy verification = RoundPolicies.verification(terms);
        return verification.committedTrace(task, solver, verification.seatsReplay() ? traceRoot : secret());
    }
}
