package computer.autonet.engine.market;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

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
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicBoolean jurorLacksRoom = new AtomicBoolean();
    private final Map<ProcessId, Lease> open = new HashMap<>();

    /** One market's models. Close it once for each time that it was opened. */
    public final class Lease implements AutoCloseable {
        private final ProcessId market;
        private final long bytes;
        private final PublishedModels models;
        private int users;

        private Lease(ProcessId market, long bytes, Optional<SigningKey> reader) {
            this.models = new PublishedModels(loader, reader);
            this.market = market;
            this.bytes = bytes;
            usedBytes.addAndGet(bytes);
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
                    usedBytes.addAndGet(-bytes);
                }
            });
        }
    }

    /** @param closer closes a model, which waits for its running answers */
    public ModelPool(MarketModel.Loader loader, long heapBytes, Executor closer) {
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
                return examine(subject, challenge, limit);
            }

            @Override
            public Optional<Examination> examine(ProcessId subject, Challenge challenge, Duration time) {
                if (!(challenge instanceof MarketCommand.ChallengeAnswer)) {
                    return Optional.empty();
                }
                try (Lease lease =
                        open(subject, size(new MarketClient(client, subject)), heapBytes / 4 * 3, Optional.of(juror))) {
                    return new AnswerExaminer(client, lease.models(), limit).examine(subject, challenge, time);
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

    private synchronized Lease open(ProcessId market, long bytes, long limit, Optional<SigningKey> reader) {
        long free = limit - usedBytes.get();
        if (bytes > limit || (bytes > free && !open.containsKey(market))) {
            throw new RefusedException(
                    (bytes > limit ? Code.TOO_LARGE : Code.FULL).name(),
                    "the model needs about " + (bytes >> 20) + " MiB of memory, and " + (Math.max(0, free) >> 20)
                            + " are free for markets",
                    "raise AUTONET_HEAP");
        }
        Lease lease = open.computeIfAbsent(market, id -> new Lease(id, bytes, reader));
        lease.users++;
        return lease;
    }

    private static long size(MarketClient market) {
        Optional<SoldFunction> function = market.terms().function();
        if (function.isPresent()) {
            return MarketFunction.parse(market.await(
                            market.client().getBlob(function.get().description(), MarketFunction.MAX_BYTES)))
                    .heapBytes();
        }
        ProjectState.Founded project = market.project();
        long one = ModelDefinition.of(project.terms().recipe()) instanceof ModelManifest manifest
                ? new MarketFunction.Model(manifest).heapBytes()
                : BUILT_IN_BYTES;
        // A provider that follows a running project has two rounds open.
        return project.stage() instanceof Stage.Complete ? one : 2 * one;
    }
}
