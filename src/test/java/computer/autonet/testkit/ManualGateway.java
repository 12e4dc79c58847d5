package computer.autonet.testkit;

import com.google.protobuf.Message;
import computer.autonet.app.bench.sim.SimulatedGateway;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.Problem;
import computer.autonet.service.local.IndexedFeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The gateway of a {@link ManualLedger}. It answers on the caller's thread, and a watch receives nothing until {@link #deliver}. */
public class ManualGateway extends SimulatedGateway {
    private final ManualLedger ledger;
    private final List<IndexedFeed<?>> watches = new CopyOnWriteArrayList<>();
    private final List<Runnable> pending = new ArrayList<>();

    public ManualGateway(ManualLedger ledger, Map<Hash, byte[]> blobs) {
        this(ledger, blobs, Integer.MAX_VALUE);
    }

    ManualGateway(ManualLedger ledger, Map<Hash, byte[]> blobs, int chunkBytes) {
        super(ledger, blobs, chunkBytes);
        this.ledger = ledger;
    }

    /** Called with each answer, and each item of a stream. */
    protected void answered(Message answer) {}

    int openWatches() {
        return watches.size();
    }

    /** Sends new entries to the open watches, which must all belong to the caller's thread. */
    public void deliver() {
        watches.forEach(IndexedFeed::wake);
        List<Runnable> due = List.copyOf(pending);
        pending.clear();
        due.forEach(Runnable::run);
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        try {
            return CompletableFuture.completedFuture(atLedger(act).orElseThrow());
        } catch (Problem refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        boolean live = watched.isPresent();
        return subscriber -> {
            var feed = new IndexedFeed<T>(
                    subscriber, index -> atLedger(() -> items.apply(index)), live, live ? pending::add : Runnable::run);
            if (live) {
                watches.add(feed);
            }
            subscriber.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long count) {
                    feed.request(count);
                }

                @Override
                public void cancel() {
                    feed.cancel();
                    watches.remove(feed);
                }
            });
        };
    }

    private <T extends Message> Optional<T> atLedger(Supplier<Optional<T>> act) {
        synchronized (ledger) {
            Optional<T> answer = act.get();
            answer.ifPresent(this::answered);
            return answer;
        }
    }
}
