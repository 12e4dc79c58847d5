package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * The models that one program has open for strangers' markets. Its provider and its jurors share each, and a model's declared size
 * is checked before its weights are fetched (SELL-04).
 */
public final class ModelPool {
    /** A built-in network declares no size. This holds its largest parameters, encoded and decoded. */
    private static final long BUILT_IN_BYTES = 512L << 20;

    private final MarketModel.Loader loader;
    private volatile long heapBytes;
    private final Executor closer;
    private final LongPredicate diskHolds;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong mappedBytes = new AtomicLong();
    private final AtomicBoolean jurorLacksRoom = new AtomicBoolean();
    private final Map<ProcessId, Lease> open = new HashMap<>();

    private record Size(long heap, long mapped) {}

    /** One market's models. Close it once for each time that it was opened. */
    public final class Lease implements AutoCloseable {
        private final ProcessId market;
        private final Size size;
        private final PublishedModels models;
        private int users;

        private Lease(ProcessId market, Size size, Optional<SigningKey> reader) {
            this.models = new PublishedModels(loader, reader);
            this.market = market;
            this.size = size;
            usedBytes.addAndGet(size.heap);
            mappedBytes.addAndGet(size.mapped);
        }

        public PublishedModels models() {
            return models;
        }

        @Override
        public void close() {
            synchronized (ModelPool.this) {
                if (--users > 0) {
                    return;
                }
                open.remove(market);
            }
            closer.execute(() -> {
                try {
                    models.close();
                } finally {
                    usedBytes.addAndGet(-size.heap);
                    mappedBytes.addAndGet(-size.mapped);
                }
            });
        }
    }

    /** @param closer closes a model, which waits for its running answers */
    public ModelPool(MarketModel.Loader loader, long heapBytes, Executor closer) {
        this(loader, heapBytes, closer, bytes -> {
            ModelCache cache = ModelCache.ofUser();
            return cache.couldHold(bytes, cache.folder(), 0);
        });
    }

    /** @param diskHolds whether the user's cache can keep weights of a total size */
    public ModelPool(MarketModel.Loader loader, long heapBytes, Executor closer, LongPredicate diskHolds) {
        this.diskHolds = diskHolds;
        this.closer = closer;
        this.loader = loader;
        this.heapBytes = heapBytes;
    }

    /** Treats the heap as smaller from now on, because a model outside this pool stays in it. */
    public synchronized void leaveRoomFor(long bytes) {
        heapBytes -= bytes;
    }

    /**
     * For a provider, which leaves half of the heap to training.
     *
     * @throws RefusedException FULL if the model fits only after another is closed, TOO_LARGE if it never does
     */
    public Lease open(MarketClient market) {
        return open(market.id(), size(market), heapBytes / 2, Optional.empty());
    }

    /** Judges answers, and closes each model afterwards. It may use more of the heap than sales. */
    public ChallengeExaminer examiner(NetworkClient client, SigningKey juror, Duration limit) {
        return new ChallengeExaminer() {
            @Override
            public Optional<Examination> examine(ProcessId subject, Challenge challenge) {
                return examine(subject, challenge, List.of(), limit);
            }

            @Override
            public Optional<Examination> examine(
                    ProcessId subject, Challenge challenge, List<Bytes> evidence, Duration time) {
                if (!(challenge instanceof MarketCommand.ChallengeAnswer)) {
                    return Optional.empty();
                }
                try (Lease lease =
                        open(subject, size(new MarketClient(client, subject)), heapBytes / 4 * 3, Optional.of(juror))) {
                    return new AnswerExaminer(client, lease.models(), limit)
                            .examine(subject, challenge, evidence, time);
                } catch (RefusedException e) {
                    if (e.is(Code.FULL)) {
                        jurorLacksRoom.set(true);
                    }
                    throw e;
                }
            }
        };
    }

    /** Whether served models have kept a juror from opening one since the last call. It tries once more, a minute later. */
    public boolean takeJurorsRequest() {
        return jurorLacksRoom.getAndSet(false);
    }

    /** The system can drop and read again what is mapped, so that may fill the memory. Weights without room on disk count as heap. */
    private synchronized Lease open(ProcessId market, Size declared, long limit, Optional<SigningKey> reader) {
        Lease shared = open.get(market);
        boolean maps = declared.mapped == 0 || diskHolds.test(mappedBytes.get() + declared.mapped);
        Size size = shared != null ? shared.size : maps ? declared : new Size(declared.heap + declared.mapped, 0);
        long used = shared == null ? usedBytes.get() : 0;
        long mapped = shared == null ? mappedBytes.get() : 0;
        String remedy = "raise AUTONET_HEAP";
        String ofDisk = maps
                ? ""
                : ", or make room for " + (declared.mapped >> 20) + " MiB on disk and in AUTONET_MODEL_CACHE_GIB";
        requireRoom(size.heap, used, limit, remedy + ofDisk);
        requireRoom(size.heap + size.mapped, used + mapped, PackedForm.memoryLimit(heapBytes), remedy);
        Lease lease = open.computeIfAbsent(market, id -> new Lease(id, size, reader));
        lease.users++;
        return lease;
    }

    private static void requireRoom(long bytes, long used, long limit, String remedy) {
        if (bytes > limit - used) {
            throw new RefusedException(
                    (bytes > limit ? Code.TOO_LARGE : Code.FULL).name(),
                    "the model needs about " + (bytes >> 20) + " MiB of memory, and "
                            + (Math.max(0, limit - used) >> 20) + " are free for markets",
                    remedy);
        }
    }

    private static Size size(MarketClient market) {
        Optional<SoldFunction> function = market.terms().function();
        if (function.isPresent()) {
            MarketFunction sold = MarketFunction.parse(
                    market.await(market.client().getBlob(function.get().description(), MarketFunction.MAX_BYTES)));
            return new Size(sold.heapBytes(), sold.mappedBytes());
        }
        ProjectState.Founded project = market.project();
        long one = ModelDefinition.of(project.terms().recipe()) instanceof ModelManifest manifest
                ? new MarketFunction.Model(manifest).heapBytes()
                : BUILT_IN_BYTES;
        // A provider that follows a running project has two rounds open.
        return new Size(project.stage() instanceof Stage.Complete ? one : 2 * one, 0);
    }
}
