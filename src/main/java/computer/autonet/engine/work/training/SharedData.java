package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.encryption.Readers;
import computer.autonet.engine.work.training.SharedResults.SealedSet;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.RegisteredKey;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Encrypts a solver's training data to the round committee, and decrypts it there (WORK-17). */
public final class SharedData {
    /** As many as a round can have solvers. */
    private static final int SALTS_KEPT = 64;

    /** Shares of a salt, and the hash of each holder's key. */
    private record Shares(BlobId id, List<Hash> holders) {}

    /** A salt, and the hash of the key of each who is to have it. */
    private record Sharing(Salt salt, List<Hash> holders) {}

    private final ParticipantContext context;

    /** Making or checking shares takes a key exchange for each seat, and the same seats get the same shares in every round. */
    private final Map<Shares, Optional<Salt>> salts = Collections.synchronizedMap(new LruMap<>(SALTS_KEPT));

    private final Memoizer<Sharing, Bytes> made = new Memoizer<>(1, shares -> 1);
    private final Memoizer<Hash, HybridKey> own = new Memoizer<>(1, key -> 1);

    public SharedData(ParticipantContext context) {
        this.context = context;
    }

    /** WORK-17: honest work with other data than a solver joined with would count as forged. */
    public static IllegalStateException changed(Hash joined, Hash now) {
        return new IllegalStateException(
                "this solver joined with the data " + joined.brief() + " and has " + now.brief()
                        + " now, so that its work would count as forged: start it with the data that it joined with,"
                        + " or run project leave for it and start it again");
    }

    /** What a solver shares, and the salt that sealed it. */
    public record Read(Examples examples, Salt salt) {}

    /**
     * Stores the sealed set, and a share of its salt for each seat.
     *
     * @param run of the training, where the committee repeats only a sample of it (TRAIN-12)
     */
    CompletionStage<DataShare> store(Examples data, TaskState.Evidence evidence, Optional<byte[]> run) {
        Salt salt = context.key().salt(context.project(), 0, "data/" + data.root());
        Optional<Hash> published = RoundPolicies.verification(evidence.terms()).publishedKey(Hash.of(salt.toArray()));
        // All at once: the time to share is short, and a node that does not answer costs each blob much of it.
        var shares = shares(salt, evidence).thenComposeAsync(bytes -> put(bytes.toArray()), context.executor());
        var sealed = sealed(() -> Sealing.seal(salt, data.toBytes()));
        CompletionStage<Optional<BlobId>> shown = run.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : sealed(() -> Sealing.seal(ofRun(salt, evidence, context.me()), run.get()))
                        .thenApply(Optional::of);
        return sealed.thenCombine(shares, DataShare::new)
                .thenCombine(
                        shown,
                        (share, id) ->
                                new DataShare(share.ciphertext(), share.keys(), id, Optional.empty(), published));
    }

    private CompletionStage<Bytes> shares(Salt salt, TaskState.Evidence evidence) {
        return made.get(
                new Sharing(salt, List.copyOf(evidence.keys().values())),
                () -> Sequentially.each(List.copyOf(evidence.keys().entrySet()), this::key)
                        .thenApplyAsync(keys -> Bytes.of(SaltShares.of(salt, keys)), context.executor()));
    }

    private CompletionStage<BlobId> sealed(Supplier<byte[]> bytes) {
        return CompletableFuture.supplyAsync(bytes, context.executor()).thenCompose(this::put);
    }

    private CompletionStage<BlobId> put(byte[] bytes) {
        return context.network().putBlob(context.key(), bytes);
    }

    /** One salt seals one plaintext, and each committee sees other points. */
    static Salt ofRun(Salt salt, TaskState.Evidence evidence, Identity solver) {
        return salt.bound(evidence.sample(solver).orElseThrow().seed());
    }

    /** The run that a solver shared; nothing if not all seats can read it. */
    public CompletionStage<Optional<byte[]>> run(TaskState.Evidence evidence, Identity solver, Salt salt, long size) {
        return context.fetch(
                Tables.at(evidence.data(), solver).run().orElseThrow(),
                size,
                ciphertext -> Sealing.open(ofRun(salt, evidence, solver), ciphertext)
                                instanceof Sealing.Opened.Plaintext plaintext
                        ? Optional.of(plaintext.bytes())
                        : Optional.empty());
    }

    /** A seat's encryption key, as it was when it joined. */
    private CompletionStage<Bytes> key(Map.Entry<Identity, Hash> seat) {
        return Readers.key(context.network(), seat.getKey().address(), seat.getValue())
                .thenApply(key -> key.orElseThrow(() -> new IllegalStateException(
                        "the account of " + seat.getKey().brief() + " does not have the key of its seat")));
    }

    /**
     * WORK-09: the data that a solver shared with this seat; nothing if not all seats can read it. What it has read before it
     * fetches again, so that it finds what other seats find and has it for them.
     */
    public CompletionStage<Optional<Read>> read(TaskState.Evidence evidence, DataShare share) {
        Recipe form = evidence.terms().recipe();
        var shares = new Shares(share.keys(), List.copyOf(evidence.keys().values()));
        Hash registered = Tables.at(evidence.keys(), context.me());
        return own.get(registered, () -> derived(registered))
                .thenCompose(key -> context.fetch(
                        shares.id(),
                        SaltShares.size(shares.holders().size()),
                        bytes -> salts.computeIfAbsent(shares, first -> SaltShares.open(key, first.holders(), bytes))))
                // CHAL-03: if the published key were false, nobody could challenge the update.
                .thenApply(salt ->
                        salt.filter(opened -> share.dataKey().stream().allMatch(Hash.of(opened.toArray())::equals)))
                .thenCompose(salt -> salt.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : examples(new SealedSet(share.ciphertext(), salt.get()), form)
                                .thenApply(read -> read.map(examples -> new Read(examples, salt.get()))));
    }

    private CompletionStage<Optional<Examples>> examples(SealedSet set, Recipe form) {
        return context.fetch(
                        set.ciphertext(),
                        Recipes.model(form).maxBytes(Integer.MAX_VALUE),
                        ciphertext -> Optional.of(context.outcomes()
                                .sets
                                .get(set, () -> CompletableFuture.completedFuture(opened(set.salt(), ciphertext)))))
                .thenCompose(fetched -> fetched.orElse(CompletableFuture.completedFuture(Optional.empty())));
    }

    private static Optional<Examples> opened(Salt salt, byte[] ciphertext) {
        return Sealing.open(salt, ciphertext) instanceof Sealing.Opened.Plaintext plaintext
                ? ParticipantContext.examples(plaintext.bytes())
                : Optional.empty();
    }

    /** KEY-06: the key that this seat joined with, also if it has registered another one since. */
    private CompletionStage<HybridKey> derived(Hash registered) {
        return context.network().network().thenCompose(info -> {
            ProcessId account = info.owned(Kind.ACCOUNT, context.me().address());
            return context.network()
                    .account(context.me().address())
                    .thenApplyAsync(
                            told -> {
                                List<RegisteredKey> changes = new ArrayList<>(
                                        told.state().keys(KeyUse.ENCRYPTION).changes());
                                for (int i = changes.size() - 1; i >= 0; i--) {
                                    HybridKey key = DerivedKeys.encryption(context.key(), account, i);
                                    if (Hash.digest(key.publicKey().toArray()).equals(registered)) {
                                        return key;
                                    }
                                }
                                throw new IllegalStateException("the encryption key that "
                                        + context.me().brief()
                                        + " joined with does not follow from its identity: leave the project, register"
                                        + " one with key register, and join again");
                            },
                            context.executor());
        });
    }
}
