package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.CheckJob;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A checker's duty: replays another solver's training and reports, or votes on a dispute about it (WORK-30). */
public class CheckerDuty {
    protected final ParticipantContext context;
    private final OwnerDataset dataset;

    public CheckerDuty(ParticipantContext context) {
        this.context = context;
        this.dataset = new OwnerDataset(context);
    }

    /** Takes the job's next step. A replay fails with CANCELLED once {@code wanted} is false. */
    public CompletionStage<Void> perform(CheckJob job, BooleanSupplier wanted) {
        return switch (job.action()) {
            case CHECK ->
                dataset.orAbstain(
                        find(job, wanted)
                                .thenCompose(found -> submit(job.report(found)).thenRun(() -> tell(job, found))),
                        () -> submit(job.decline()));
            case SEAL ->
                dataset.orAbstain(
                        vote(job, wanted).thenCompose(found -> submit(job.seal(found, salt(job)))),
                        () -> submit(job.decline()));
            case OPEN ->
                vote(job, wanted)
                        .thenCompose(found -> submit(job.open(found, salt(job))).thenRun(() -> tell(job, found)));
            // WORK-20: an honest party always appeals.
            case PLEAD -> submit(job.plead(true));
            case WAIT -> Duty.NOTHING;
        };
    }

    /** The proof of replay if the training gives the revealed update; empty if the update is forged. */
    protected CompletionStage<Optional<Hash>> find(CheckJob job, BooleanSupplier wanted) {
        Identity solver = job.update().solver();
        context.tell(new WorkEvent.Checking(job.round(), solver));
        return context.terms(job.task())
                .thenCompose(terms -> dataset.open(terms)
                        .thenCombine(
                                dataset.shard(terms, terms.shardOf(solver)),
                                (round, shard) -> new ShardTraining(context, terms, solver, round.start(), shard)))
                .thenCompose(training -> context.network()
                        .network()
                        .thenComposeAsync(
                                network -> {
                                    long halfTime = (network.nowMillis() + job.deadlineMillis()) / 2;
                                    return training.replayInBackground(wanted, () -> network.nowMillis() >= halfTime);
                                },
                                context.executor()))
                .thenApply(
                        digest -> Optional.of(digest.secret()).filter(secret -> job.matches(digest.update(), secret)));
    }

    /** WORK-07: a vote is saved before its commitment is sent, because there is no time to replay before the reveal. */
    private CompletionStage<Optional<Hash>> vote(CheckJob job, BooleanSupplier wanted) {
        String key = "check-" + Hash.digest(job.task() + "/" + job.update().solver()) + "-" + context.me();
        Optional<byte[]> saved = context.store().load(key);
        if (saved.isPresent()) {
            return CompletableFuture.completedFuture(
                    saved.filter(bytes -> bytes.length > 0).map(Hash::of));
        }
        return find(job, wanted)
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
