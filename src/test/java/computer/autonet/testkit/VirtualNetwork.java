package computer.autonet.testkit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.pekko.stream.Materializer;

/**
 * A deterministic network for engine tests, on the test's thread and on virtual time. The gateway answers at once. Tasks, timers and
 * watches run only while the test waits, in the order in which they fall due. Computation takes no time.
 */
public final class VirtualNetwork {
    /** Ends a wait that timers would keep alive for ever. */
    private static final long MAX_WAIT_MILLIS = Duration.ofHours(1).toMillis();

    /** The timer and executor of all clients, engines and trainers. */
    public final MachineClock clock;

    private final Thread owner = Thread.currentThread();
    private final ManualLedger ledger;
    private final FaultyGateway gateway;
    private final Map<Hash, byte[]> blobs = new HashMap<>();
    private final Set<Hash> keptBack = new HashSet<>();
    private final Map<Kind, Code> refusedWatches = new HashMap<>();
    private Predicate<Hash> full = blob -> false;
    private Consumer<Hash> onUpload = blob -> {};
    private Runnable onEntry = () -> {};
    private long entries;
    private long sent;

    public VirtualNetwork(Genesis genesis) {
        ledger = new ManualLedger(genesis);
        clock = new MachineClock(ledger) {
            @Override
            protected long schedule(long millis, Runnable task) {
                if (!Thread.currentThread().equals(owner)) {
                    throw new IllegalStateException("virtual time has one thread; use the clock as the executor");
                }
                return super.schedule(millis, task);
            }
        };
        gateway = new FaultyGateway();
        ledger.onEntry(entry -> {
            entries++;
            clock.execute(gateway::deliver);
            onEntry.run();
        });
    }

    public GatewayApi gateway() {
        return gateway.api();
    }

    public void serveStates(StateServer server) {
        gateway.serveStates(server::answer);
    }

    public NetworkClient client() {
        return new NetworkClient(gateway(), Witness.NONE, clock);
    }

    /** Stops this network, and hands its logs and blobs to one that serves real threads. */
    public InMemoryNetwork toThreaded(Materializer materializer) {
        clock.stop();
        blobs.forEach((id, content) -> ledger.blobs.put(new BlobId(id), content));
        return new InMemoryNetwork(ledger, materializer);
    }

    /** Runs tasks, timers and deadlines until the condition holds. It is tested after each of them. */
    public void run(String what, BooleanSupplier reached) {
        advance(what + " within an hour", reached, ledger::step);
    }

    /** Like {@link #run}, but fails if any process would have to reach a deadline first. */
    public void await(String what, BooleanSupplier reached) {
        advance(what + " before the next deadline", reached, ledger::stepBeforeDeadline);
    }

    /** Awaits a stage that depends on the clock's tasks. */
    public <T> T result(CompletionStage<T> stage) {
        var future = stage.toCompletableFuture();
        await("a result", future::isDone);
        return future.join();
    }

    /** Runs tasks until none is due. No time passes. */
    public void runDue() {
        advance("no due task", () -> !ledger.stepBeforeDeadline(clock.millis()), end -> true);
    }

    /** Runs everything that falls due in this time. */
    public void elapse(long millis) {
        long end = clock.millis() + millis;
        clock.after(millis).execute(() -> {});
        run(millis + " ms to pass", () -> clock.millis() >= end);
        runDue();
    }

    private void advance(String what, BooleanSupplier reached, LongPredicate step) {
        long end = clock.millis() + MAX_WAIT_MILLIS;
        while (!reached.getAsBoolean()) {
            // JUnit's timeout interrupts tasks that keep scheduling each other.
            if (Thread.interrupted()) {
                throw new AssertionError("interrupted while waiting for " + what);
            }
            if (!step.test(end)) {
                throw new AssertionError("expected " + what);
            }
        }
    }

    /** Moves the clock and runs nothing. */
    public void pass(long millis) {
        ledger.skip(millis);
    }

    /** Sets the action that runs after each entry, before its receipt is sent. */
    public void onEntry(Runnable action) {
        onEntry = action;
    }

    /** The number of entries in all logs. */
    public long entries() {
        return entries;
    }

    public List<SealedEntry> log(ProcessId id) {
        return ledger.log(id);
    }

    public Object state(ProcessId id) {
        return ledger.process(id).domain();
    }

    public List<ProcessId> processes() {
        return ledger.processes();
    }

    /** The number of open watches. */
    public int watches() {
        return gateway.openWatches();
    }

    /** Refuses new watches of such processes with this code. */
    public void refuseWatches(Kind kind, Code code) {
        refusedWatches.put(kind, code);
    }

    public byte[] blob(Hash id) {
        return Tables.at(blobs, id);
    }

    /** A blob that a program's host has stored. The gateway does not serve it. */
    public byte[] computedBlob(BlobId id) {
        return Tables.at(ledger.blobs, id);
    }

    public void forget(Hash blob) {
        blobs.remove(blob);
    }

    /** Fails downloads of the blob as if its only node did not answer. */
    public void keepBack(Hash blob) {
        keptBack.add(blob);
    }

    /** Refuses downloads of these blobs with {@code FULL}. */
    public void fullFor(Predicate<Hash> these) {
        full = these;
    }

    /** The number of blob bytes downloaded. */
    public long sent() {
        return sent;
    }

    public void onUpload(Consumer<Hash> listener) {
        onUpload = listener;
    }

    private final class FaultyGateway extends SettlingGateway {
        FaultyGateway() {
            super(ledger, blobs);
        }

        @Override
        protected <T extends Message> Flow.Publisher<T> stream(
                Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
            Optional<Code> refusal = watched.map(process -> refusedWatches.get(process.kind()));
            if (refusal.isPresent()) {
                Flow.Publisher<T> failing = super.stream(Optional.empty(), index -> {
                    throw Problem.of(new Refusal(refusal.get(), "it cannot be watched", "ask instead"));
                });
                return subscriber -> clock.execute(() -> failing.subscribe(subscriber));
            }
            Flow.Publisher<T> stream = super.stream(watched, items);
            return subscriber -> {
                stream.subscribe(subscriber);
                watched.ifPresent(process -> clock.execute(this::deliver));
            };
        }

        @Override
        protected Hash store(ByteString blob) {
            Hash id = super.store(blob);
            onUpload.accept(id);
            return id;
        }

        @Override
        protected Optional<GetBlobResponse> chunk(GetBlobRequest request, int index) {
            Hash id = Ids.hash(request.getId());
            if (full.test(id)) {
                throw Problem.of(new Refusal(Code.FULL, "too much is being sent", "repeat later"));
            }
            if (keptBack.contains(id)) {
                throw Problem.unavailable("not all other nodes answer", "ask again in some seconds");
            }
            Optional<GetBlobResponse> chunk = super.chunk(request, index);
            chunk.ifPresent(part -> sent += part.getChunk().size());
            return chunk;
        }
    }
}
