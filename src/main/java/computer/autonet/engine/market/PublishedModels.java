package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketMembers;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Downloads and runs the models that markets sell. Only models that batch get several requests at a time. */
public final class PublishedModels implements AutoCloseable {
    /** A provider's new round, and the one that pending requests still name. */
    private static final int MAX_OPEN = 2;

    private record ModelKey(ProcessId market, int round) {}

    private final MarketModel.Loader loader;
    private final Optional<SigningKey> reader;

    /** Answers share it, and loading or closing a model waits for them. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    /** The least recently used first. Even a lookup changes that order. */
    private final Map<ModelKey, MarketModel> open = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true));

    private final Object turn = new Object();

    public PublishedModels(MarketModel.Loader loader) {
        this(loader, Optional.empty());
    }

    /** @param reader opens the models of the confidential projects of which it is a member */
    public PublishedModels(MarketModel.Loader loader, Optional<SigningKey> reader) {
        this.reader = reader;
        this.loader = loader;
    }

    /** As {@link MarketModel#answer}. A round that was never published has no valid request. */
    public MarketModel.Output answer(
            MarketClient market, int round, Bytes request, int maxUnits, BooleanSupplier cancelled) {
        return use(market, round, model -> model.answer(request, maxUnits, cancelled));
    }

    /** MARKET-19: a piece is invalid in a request without blob payloads. Verdicts on such requests depend on that, so it cannot change. */
    static void requireKnownFormat(MarketRequest request, Bytes input) {
        if (!request.acceptsBlob() && Pieces.isPiece(input)) {
            throw new MarketModel.InvalidRequestException(
                    "INPUT_INVALID", "a piece needs a request with blob payloads", "send JSON");
        }
    }

    /** Loads a model if necessary, and keeps it open during {@code action}. */
    <R> R use(MarketClient market, int round, Function<MarketModel, R> action) {
        return use(market, round, () -> false, action);
    }

    /** The same, but throws {@link CancellationException} if it is {@code late} before a function is loaded. */
    <R> R use(MarketClient market, int round, BooleanSupplier late, Function<MarketModel, R> action) {
        MarketModel model = lockOpen(market, round, late);
        try {
            if (model.batches()) {
                return action.apply(model);
            }
            synchronized (turn) {
                return action.apply(model);
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Returns with the read lock held. */
    @SuppressWarnings("LockNotBeforeTry")
    private MarketModel lockOpen(MarketClient market, int round, BooleanSupplier late) {
        var key = new ModelKey(market.id(), round);
        acquire(lock.readLock(), late);
        MarketModel model = open.get(key);
        if (model != null) {
            return model;
        }
        lock.readLock().unlock();
        acquire(lock.writeLock(), late);
        try {
            model = open.get(key);
            if (model == null) {
                if (open.size() == MAX_OPEN) {
                    var eldest = open.values().iterator();
                    eldest.next().close();
                    eldest.remove();
                }
                model = load(market, round, late);
                open.put(key, model);
            }
            lock.readLock().lock();
            return model;
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Another thread may hold the lock for a whole download. */
    private static void acquire(Lock wanted, BooleanSupplier late) {
        try {
            while (!wanted.tryLock(1, TimeUnit.SECONDS)) {
                requireTime(late);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    private static void requireTime(BooleanSupplier late) {
        if (late.getAsBoolean()) {
            throw new CancellationException("the model was not loaded in time");
        }
    }

    private MarketModel load(MarketClient market, int round, BooleanSupplier late) {
        NetworkClient client = market.client();
        Optional<SoldFunction> function = market.terms().function();
        if (function.isEmpty()) {
            return download(loader, market, round, reader);
        }
        if (round != SoldFunction.ROUND) {
            throw unpublished(round);
        }
        byte[] description = market.await(client.getBlob(function.get().description(), MarketFunction.MAX_BYTES));
        MarketFunction sold = MarketFunction.parse(description);
        BlobSource network = files(client, market::await);
        return FunctionLoader.load(
                sold,
                loader,
                sold.cached(blob -> {
                    requireTime(late);
                    return network.read(blob);
                }),
                client);
    }

    private static BlobSource files(NetworkClient client, Function<CompletionStage<byte[]>, byte[]> await) {
        return blob -> CompletableFuture.completedFuture(await.apply(client.getBlob(blob.id(), blob.size())));
    }

    private static MarketModel.InvalidRequestException unpublished(int round) {
        return new MarketModel.InvalidRequestException(
                "NO_SUCH_MODEL", "round " + round + " is not published", "ask for another round");
    }

    /** Downloads and opens the model of a round, which the caller must close. */
    public static MarketModel download(
            MarketModel.Loader loader, NetworkClient client, ProjectState.Founded project, int round) {
        return download(
                loader,
                client,
                project,
                round,
                BlobCipher.PLAIN,
                blob -> client.timer().await(blob.toCompletableFuture()));
    }

    /** The same for a market's project, which may be confidential. */
    public static MarketModel download(
            MarketModel.Loader loader, MarketClient market, int round, Optional<SigningKey> reader) {
        ProjectState.Founded project = market.project();
        if (RoundPolicies.access(project).isConfidential()) {
            // A provider reads without proofs, and its gateway must not choose which model it decrypts.
            project = new MarketClient(market.client().at(Freshness.NEXT), market.id()).project();
        }
        return download(
                loader, market.client(), project, round, MarketMembers.cipher(market, project, reader), market::await);
    }

    private static MarketModel download(
            MarketModel.Loader loader,
            NetworkClient client,
            ProjectState.Founded project,
            int round,
            BlobCipher cipher,
            Function<CompletionStage<byte[]>, byte[]> await) {
        if (RoundPolicies.access(project).isConfidential() && !cipher.encrypts()) {
            RefusedException refusal = ProjectCiphers.notServed();
            throw new MarketModel.InvalidRequestException(refusal.code(), refusal.detail(), refusal.remedy());
        }
        if (round < 1 || round > project.models().size()) {
            throw unpublished(round);
        }
        byte[] parameters = await.apply(
                cipher.download(client, project.models().get(round - 1), Parameters.size(Parameters.MAX_COUNT)));
        ModelDefinition definition = ModelDefinition.of(project.terms().recipe());
        if (!cipher.encrypts() || !(definition instanceof ModelManifest manifest)) {
            return loader.load(
                    definition,
                    Parameters.decode(parameters),
                    files(client, await).cached());
        }
        // Open models share weights by their ids, so a stranger's function could otherwise name the decrypted ones.
        Map<BlobRef, BlobRef> stored = new HashMap<>();
        Map<String, BlobRef> renamed = new TreeMap<>();
        manifest.frozen().forEach((name, blob) -> {
            var secret = new BlobRef(cipher.secretName(blob.id()), Math.max(0, blob.size() - cipher.overhead()));
            stored.put(secret, blob);
            renamed.put(name, secret);
        });
        BlobSource uncached = blob -> CompletableFuture.completedFuture(await.apply(
                cipher.download(client, stored.getOrDefault(blob, blob).id(), blob.size())));
        return loader.load(
                manifest.withFiles(renamed, manifest.preprocessing()), Parameters.decode(parameters), uncached);
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            open.values().forEach(MarketModel::close);
            open.clear();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
