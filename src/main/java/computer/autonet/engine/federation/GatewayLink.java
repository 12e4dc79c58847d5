package computer.autonet.engine.federation;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.UnreachableException;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reaches a federation through a gateway, by outgoing calls only. It waits for as long as the gateway is away. */
final class GatewayLink implements FederationLink {
    /** Hides the latency of a distant node, and bounds the memory. */
    private static final int PARALLEL_BLOBS = 4;

    private static final String UNREACHABLE = "the gateway does not answer; trying again";

    private final NetworkClient client;
    private final SigningKey key;
    private final ProcessId federation;
    private final FederationListener listener;
    private final List<Draft> arrived = new ArrayList<>();
    private final AtomicLong nextSlot = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private @Nullable Subscription watch;
    private @Nullable Throwable watchFailure;

    GatewayLink(NetworkClient client, SigningKey key, ProcessId federation, FederationListener listener) {
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.key = key;
        this.federation = federation;
        this.listener = listener;
    }

    @Override
    public List<Draft> newEntries() throws InterruptedException {
        if (watch == null) {
            start(() -> client.entries(federation, nextSlot::get, this::take)).await();
            Subscription started =
                    client.watch(federation, nextSlot.get(), this::take, () -> listener.status(UNREACHABLE));
            watch = started;
            var unused = started.ended().whenComplete((over, failure) -> watchEnded(failure));
        }
        synchronized (this) {
            List<Draft> entries = List.copyOf(arrived);
            arrived.clear();
            return entries;
        }
    }

    private synchronized void take(SealedEntry entry) {
        long slot = entry.draft().slot();
        if (nextSlot.compareAndSet(slot, slot + 1)) {
            Draft draft = entry.draft();
            received.addAndGet(entry.stored().size());
            if (draft.input() instanceof Input.Signed own && own.sender().equals(key.identity())) {
                sent.addAndGet(own.raw().size());
            }
            arrived.add(draft);
            notifyAll();
        }
    }

    private synchronized void watchEnded(@Nullable Throwable failure) {
        watchFailure = failure;
        notifyAll();
    }

    @Override
    public synchronized void awaitEntry() throws InterruptedException {
        while (arrived.isEmpty()) {
            Throwable failure = watchFailure;
            if (failure != null) {
                Throwable cause = Causes.of(failure);
                throw cause instanceof RefusedException refused
                        ? refused
                        : FederationException.invalidLog("the log cannot be followed: " + cause.getMessage());
            }
            wait();
        }
    }

    @Override
    public void submit(FederationCommand command) throws InterruptedException {
        try {
            start(() -> client.submit(key, federation, command)).await();
        } catch (RefusedException e) {
            if (e.is(Code.NOT_A_MEMBER) && command instanceof FederationCommand.Join) {
                throw new FederationException(
                        "STUDY_DIFFERS",
                        "the members that have joined a study of this name do not list you",
                        "compare members in your study files; if it is a stranger's study, choose another name");
            }
            if (!e.is(Code.WRONG_PHASE) && !e.is(Code.ALREADY_DONE)) {
                throw e;
            }
        }
    }

    @Override
    public void upload(List<byte[]> blobs) throws InterruptedException {
        inTurn(blobs, blob -> client.putBlob(key, blob), (id, index) -> sent.addAndGet(blobs.get(index).length));
    }

    @Override
    public void download(List<BlobId> blobs, long maxBytes, ObjIntConsumer<byte[]> reader) throws InterruptedException {
        try {
            inTurn(blobs, id -> client.getBlob(id, maxBytes), (blob, index) -> {
                received.addAndGet(blob.length);
                reader.accept(blob, index);
            });
        } catch (RefusedException e) {
            throw new FederationException(
                    "BLOB_UNAVAILABLE",
                    "the node cannot supply what a member uploaded (" + e.detail() + ")",
                    "run the same command again, perhaps through another gateway");
        }
    }

    private <T, R> void inTurn(List<T> items, Function<T, CompletionStage<R>> call, ObjIntConsumer<R> results)
            throws InterruptedException {
        Queue<RetriedCall<R>> running = new ArrayDeque<>();
        for (int index = 0; index < items.size(); index++) {
            while (running.size() < PARALLEL_BLOBS && index + running.size() < items.size()) {
                T item = items.get(index + running.size());
                running.add(start(() -> call.apply(item)));
            }
            results.accept(running.remove().await(), index);
        }
    }

    private <T> RetriedCall<T> start(Supplier<CompletionStage<T>> call) {
        return new RetriedCall<>(call);
    }

    /** A call that is safe to repeat. The client pauses between its own tries. */
    private final class RetriedCall<T> {
        private final Supplier<CompletionStage<T>> call;
        private CompletionStage<T> attempt;

        RetriedCall(Supplier<CompletionStage<T>> call) {
            this.call = call;
            this.attempt = call.get();
        }

        T await() throws InterruptedException {
            while (true) {
                try {
                    return attempt.toCompletableFuture().get();
                } catch (ExecutionException e) {
                    Throwable cause = Causes.of(e);
                    if (!(cause instanceof UnreachableException)) {
                        throw cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
                    }
                    listener.status(UNREACHABLE);
                    attempt = call.get();
                }
            }
        }
    }

    @Override
    public long bytesSent() {
        return sent.get();
    }

    @Override
    public long bytesReceived() {
        return received.get();
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}
