package computer.autonet.engine.work.training;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.replay.CpuConfirmation;
import computer.autonet.engine.work.training.replay.ShardTraining;
import computer.autonet.engine.work.training.replay.TrainingDigest;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.check.CheckJob;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A checker's duty: replays another solver's training and reports, or votes on a dispute about it (WORK-30). */
public class CheckerDuty {
    /**
     * How a replay runs.
     *
     * @param wanted once this is false, the replay fails with CANCELLED
     * @param background whether it yields to the machine's other work
     */
    public record Scheduling(BooleanSupplier wanted, boolean background) {}

    /** A worker that was admitted at its device's speed cannot replay on the CPU before the deadline. */
    private static final class CpuTooSlow extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    protected final ParticipantContext context;
    private final OwnerDataset dataset;

    public CheckerDuty(ParticipantContext context) {
        this.context = context;
        this.dataset = new OwnerDataset(context);
    }

    /** Takes the job's next step. */
    public CompletionStage<Void> perform(CheckJob job, Scheduling scheduling) {
        return switch (job.action()) {
            case CHECK ->
                orDecline(
                        job,
                        find(job, scheduling)
                                .thenCompose(found -> submit(job.report(found)).thenRun(() -> tell(job, found))));
            case SEAL -> orDecline(job, vote(job, scheduling).thenCompose(found -> submit(job.seal(found, salt(job)))));
            case OPEN ->
                vote(job, scheduling)
                        .thenCompose(found -> submit(job.open(found, salt(job))).thenRun(() -> tell(job, found)));
            // WORK-20: an honest party always appeals.
            case PLEAD -> submit(job.plead(true));
            case WAIT -> Duty.NOTHING;
        };
    }

    private CompletionStage<Void> orDecline(CheckJob job, CompletionStage<Void> work) {
        return dataset.orAbstain(work, () -> submit(job.decline()))
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof CpuTooSlow
                        ? submit(job.decline())
                        : CompletableFuture.failedFuture(failure));
    }

    /** The proof of replay if the training gives the revealed update; empty if the update is forged. */
    protected CompletionStage<Optional<Hash>> find(CheckJob job, Scheduling scheduling) {
        Identity solver = job.update().solver();
        context.tell(new WorkEvent.Checking(job.round(), solver));
        return context.terms(job.task())
                .thenCompose(terms -> dataset.open(terms)
                        .thenCombine(
                                dataset.shard(terms, terms.shardOf(solver)),
                                (round, shard) -> new ShardTraining(context, terms, solver, round.start(), shard)))
                .thenCompose(training -> confirmed(training, job, scheduling));
    }

    /** DEVICE-04: a device may approve an update. Only the CPU disputes one, or votes on a dispute. */
    private CompletionStage<Optional<Hash>> confirmed(ShardTraining training, CheckJob job, Scheduling scheduling) {
        var confirmation = new CpuConfirmation(context, training.terms());
        if (!confirmation.hasDevice()) {
            return proof(training, job, scheduling);
        }
        ShardTraining repetition = training.in(confirmation.cpu());
        Supplier<CompletionStage<Optional<Hash>>> onCpu =
                () -> requireTime(repetition, job).thenCompose(enough -> proof(repetition, job, scheduling));
        return job.action() == CheckJob.Action.CHECK
                ? confirmation.confirm(() -> proof(training, job, scheduling), onCpu, Optional::isEmpty)
                : onCpu.get();
    }

    private CompletionStage<Void> requireTime(ShardTraining training, CheckJob job) {
        return training.duration()
                .thenCompose(needed -> context.network()
                        .network()
                        .thenAcceptAsync(
                                network -> {
                                    if (network.nowMillis() + needed.toMillis() > job.deadlineMillis()) {
                                        throw new CpuTooSlow();
                                    }
                                },
                                context.executor()));
    }

    private CompletionStage<Optional<Hash>> proof(ShardTraining training, CheckJob job, Scheduling scheduling) {
        return (scheduling.background()
                        ? inBackground(training, job, scheduling.wanted())
                        : training.replay(scheduling.wanted()))
                .thenApply(
                        digest -> Optional.of(digest.secret()).filter(secret -> job.matches(digest.update(), secret)));
    }

    private CompletionStage<TrainingDigest> inBackground(ShardTraining training, CheckJob job, BooleanSupplier wanted) {
        return context.network()
                .network()
                .thenComposeAsync(
                        network -> {
                            long halfTime = (network.nowMillis() + job.deadlineMillis()) / 2;
                            return training.replayInBackground(wanted, () -> network.nowMillis() >= halfTime);
                        },
                        context.executor());
    }

    /** WORK-07: a vote is saved before its commitment is sent, because there is no time to replay before the reveal. */
    private CompletionStage<Optional<Hash>> vote(CheckJob job, Scheduling scheduling) {
        String key = "check-" + Hash.digest(job.task() + "/" + job.update().solver()) + "-" + context.me();
        Optional<byte[]> saved = context.store().load(key);
        if (saved.isPresent()) {
            return CompletableFuture.completedFuture(
                    saved.filter(bytes -> bytes.length > 0).map(Hash::of));
        }
        return find(job, scheduling)
                .thenApplyAsync(
                        found -> {
                            context.store().save(key, found.map(Hash::toArray).orElse(new byte[0]));
                            return found;
                        },
                        context.executor());
    }

    private Hash salt(CheckJob job) {
        Hash dispute = Hash.digest(job.task() + "/" + job.update().solver() + "/" + job.panel());
        return Hash.of(context.key()
                .salt(context.project(), job.round(), "check/" + dispute)
                .toArray());
    }

    private CompletionStage<Void> submit(Command command) {
        return Duty.done(context.submit(context.project(), command));
    }

    private void tell(CheckJob job, Optional<Hash> found) {
        context.tell(new WorkEvent.Checked(job.round(), job.update().solver(), found.isPresent()));
    }
}
