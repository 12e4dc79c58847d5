package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Replays a solver's whole training for an outsider who has the data (WORK-24). It signs and sends nothing. */
public final class IndependentReplay {
    /**
     * What came of it.
     *
     * @param made nothing if this data with this recipe gives no update, as when the training diverges
     * @param repeats whether that is what the solver committed to
     */
    public record Result(Optional<Made> made, boolean repeats) {
        /** Whether the task came to the same; nothing if it has no verdict on this work. */
        public Optional<Boolean> agreesWith(RevealedWork work) {
            return work.verdict().map(verdict -> repeats == (verdict == RevealedWork.Verdict.STANDS));
        }
    }

    /** The update and the trace root that this machine got. */
    public record Made(BlobId update, Hash trace) {}

    private final NetworkClient network;
    private final Trainer trainer;
    private final Executor executor;

    public IndependentReplay(NetworkClient network, Trainer trainer, Executor executor) {
        this.network = network;
        this.trainer = trainer.withBlobs(blob -> network.getBlob(blob.id(), blob.size()));
        this.executor = executor;
    }

    /**
     * Trains all steps, also where committees repeated samples. Fails with DATA_NOT_PLEDGED or BASE_GONE, or with
     * NOT_REPRODUCIBLE on a machine whose word would be worth nothing (TRAIN-08).
     */
    public CompletionStage<Result> of(RevealedWork work, Examples data, Trainer.Watcher watcher) {
        Hash pledged = work.pledge();
        if (!data.root().equals(pledged)) {
            return CompletableFuture.failedFuture(new RefusedException(
                    "DATA_NOT_PLEDGED",
                    "this data has the root " + data.root().brief() + ", and "
                            + work.update().solver().brief() + " joined with " + pledged.brief(),
                    "ask the solver for the --data, --seed, --share and --split that it worked with"));
        }
        return replay(work, data, watcher);
    }

    /**
     * OWNED-18: the same on the shard that the task assigned, which is fetched from the network. Fails with NO_DATA or DATA_ENCRYPTED.
     *
     * @param member needed if the data is encrypted
     */
    public CompletionStage<Result> onOwnerData(
            RevealedWork work, Optional<SigningKey> member, Trainer.Watcher watcher) {
        BlobId shard = work.terms().shardOf(work.update().solver());
        ModelDefinition model = Recipes.model(work.terms().recipe());
        return codec(OwnerDataset.keys(work.terms()), member)
                .thenCompose(codec -> ownersBlob(shard).thenApplyAsync(bytes -> codec.decode(bytes, model), executor))
                .thenCompose(
                        examples -> replay(work, examples.orElseThrow(() -> OwnerDataset.malformed(shard)), watcher));
    }

    private CompletionStage<ShardCodec> codec(Optional<BlobId> keys, Optional<SigningKey> member) {
        if (keys.isEmpty()) {
            return CompletableFuture.completedFuture(ShardCodec.PUBLIC);
        }
        CompletionStage<Optional<ShardCodec>> unlocked = member.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : ownersBlob(keys.get())
                        .thenCompose(shares -> ShardCodec.unlock(network, member.get(), shares, executor));
        return unlocked.thenApply(codec -> codec.orElseThrow(() -> new RefusedException(
                "DATA_ENCRYPTED",
                "the project's data is encrypted to its members",
                "name a member's identity with --as")));
    }

    private CompletionStage<byte[]> ownersBlob(BlobId id) {
        return network.findBlob(id).thenApply(found -> found.orElseThrow(() -> OwnerDataset.missing(id)));
    }

    private CompletionStage<Result> replay(RevealedWork work, Examples data, Trainer.Watcher watcher) {
        TaskTerms terms = work.terms();
        return RoundStart.load(terms, id -> model(terms, id))
                .thenApply(RoundStart::start)
                .thenCompose(base -> trainer.warmUp(Recipes.model(terms.recipe()))
                        .thenComposeAsync(
                                ready -> TrainingReplay.whole(
                                        trainer, terms, work.update().solver(), base, data, watcher),
                                executor)
                        .thenApplyAsync(
                                trained -> result(work, trained.map(made -> TrainingDigest.of(terms, base, made))),
                                executor));
    }

    private CompletionStage<Parameters> model(TaskTerms terms, BlobId id) {
        return ParticipantContext.model(network, trainer, executor, id, terms.recipe())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Causes.of(failure) instanceof RefusedException refused
                                        && refused.code().equals("NO_SUCH_BLOB")
                                ? new RefusedException(
                                        "BASE_GONE",
                                        "the training's base model " + id + " is missing",
                                        "ask another node with --gateway, or store a copy of it with blob put")
                                : failure));
    }

    private static Result result(RevealedWork work, Optional<TrainingDigest> trained) {
        var claim = new TrainingReplay.Claim(work.task(), work.update(), work.commitment());
        return new Result(
                trained.map(made -> new Made(
                        made.update(),
                        made.committedTrace(
                                work.task(), work.terms(), work.update().solver()))),
                trained.filter(made -> claim.isOf(work.terms(), made)).isPresent());
    }
}
