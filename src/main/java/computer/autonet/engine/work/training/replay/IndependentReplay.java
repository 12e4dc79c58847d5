package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.work.training.DecryptingTrainer;
import computer.autonet.engine.work.training.OwnerDataset;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.RoundStart;
import computer.autonet.engine.work.training.ShardCodec;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.policy.RoundPolicies;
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
        return replay(work, data, BlobCipher.PLAIN, watcher);
    }

    /**
     * OWNED-18: the same on the shard that the task assigned, which is fetched from the network. Fails with NO_DATA, DATA_ENCRYPTED
     * or MODEL_CONFIDENTIAL.
     *
     * @param member needed if the data is encrypted
     */
    public CompletionStage<Result> onOwnerData(
            RevealedWork work, Optional<SigningKey> member, Trainer.Watcher watcher) {
        BlobId shard = work.terms().shardOf(work.update().solver());
        ModelDefinition model = Recipes.model(work.terms().recipe());
        return ProjectCiphers.unlock(network, RoundPolicies.access(work.terms()), () -> member, executor)
                .thenCompose(ciphers -> ownersBlob(shard)
                        .thenApplyAsync(
                                bytes -> ShardCodec.of(ciphers)
                                        .decode(bytes, model)
                                        .orElseThrow(() -> OwnerDataset.malformed(shard)),
                                executor)
                        .thenCompose(examples -> replay(work, examples, ciphers.models(), watcher)));
    }

    private CompletionStage<byte[]> ownersBlob(BlobId id) {
        return network.findBlob(id).thenApply(found -> found.orElseThrow(() -> OwnerDataset.missing(id)));
    }

    private CompletionStage<Result> replay(
            RevealedWork work, Examples data, BlobCipher cipher, Trainer.Watcher watcher) {
        TaskTerms terms = work.terms();
        Trainer runner = DecryptingTrainer.of(
                trainer, Recipes.model(terms.recipe()), cipher, blob -> network.getBlob(blob.id(), blob.size()));
        return RoundStart.load(terms, cipher, id -> model(terms, id, cipher))
                .thenApply(RoundStart::start)
                .thenCompose(base -> runner.warmUp(Recipes.model(terms.recipe()))
                        .thenComposeAsync(
                                ready -> TrainingReplay.whole(
                                        runner, terms, work.update().solver(), base, data, watcher),
                                executor)
                        .thenApplyAsync(
                                trained -> result(work, trained.map(made -> TrainingDigest.of(terms, base, made))),
                                executor));
    }

    private CompletionStage<Parameters> model(TaskTerms terms, BlobId id, BlobCipher cipher) {
        return ParticipantContext.model(network, trainer, executor, id, terms.recipe(), cipher)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Causes.of(failure) instanceof RefusedException refused
                                        && refused.code().equals("NO_SUCH_BLOB")
                                ? new RefusedException(
                                        "BASE_GONE",
                                        "the training's base model " + id + " is missing",
                                        "ask another node with --gateway, or store a copy of it with blob put --public")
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
