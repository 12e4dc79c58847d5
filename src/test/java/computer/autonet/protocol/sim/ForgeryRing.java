package computer.autonet.protocol.sim;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.CheckerDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.replay.TrainingDigest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.check.CheckJob;
import computer.autonet.protocol.task.TaskTerms;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Solvers with one undeclared owner. One forges its updates, and the others approve them with the proof that it hands over. */
final class ForgeryRing implements Duties {
    private final Identity forger;
    private final Map<BlobId, Hash> secrets = new HashMap<>();

    ForgeryRing(Identity forger) {
        this.forger = forger;
    }

    @Override
    public Duty solver(ParticipantContext context) {
        return !context.me().equals(forger)
                ? OWED.solver(context)
                : new ShardCheat.SkipsASegment(context) {
                    @Override
                    protected byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
                        TrainingDigest digest = TrainingDigest.of(terms, start, trained);
                        secrets.put(digest.update(), digest.secret());
                        return super.encode(terms, start, trained);
                    }
                };
    }

    @Override
    public CheckerDuty checker(ParticipantContext context) {
        return new CheckerDuty(context) {
            @Override
            protected CompletionStage<Optional<Hash>> find(CheckJob job, Scheduling scheduling) {
                Hash secret = secrets.get(job.update().plaintext());
                return secret == null
                        ? super.find(job, scheduling)
                        : CompletableFuture.completedFuture(Optional.of(secret));
            }
        };
    }
}
