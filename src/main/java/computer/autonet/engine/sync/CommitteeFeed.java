package computer.autonet.engine.sync;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.genesis.Genesis;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A program's one replica of the committee's log (SYNC-07). The work engine watches the log; the certifier and the light client
 * take its entries from here at their own pace, and ask the gateway only if they are far behind or nothing is watched.
 */
public final class CommitteeFeed {
    /** More than one checkpoint of the largest committee. */
    private static final int ENTRIES_KEPT = 256;

    private final Deque<SealedEntry> recent = new ArrayDeque<>();
    private @Nullable Replica replica;
    private @Nullable Replica live;
    private volatile CompletableFuture<Void> caughtUp = CompletableFuture.completedFuture(null);

    /** The replica to continue: the previous one or a certified one, whichever is further. */
    public CompletionStage<Replica> open(NetworkClient network, Genesis genesis) {
        return CommitteeStart.fetch(network, genesis, Optional.empty())
                .thenApply(start -> further(start.map(found -> found.replica(genesis))
                        .orElseGet(() -> Replica.of(ProcessId.committee(genesis.networkId()), genesis))));
    }

    private synchronized Replica further(Replica other) {
        if (replica == null || replica.nextSlot() < other.nextSlot()) {
            replica = other;
            recent.clear();
        }
        return replica;
    }

    /** Applies an entry to a replica from {@link #open}. */
    public synchronized void take(Replica opened, SealedEntry entry) {
        if (opened.take(entry) && opened == replica) {
            recent.add(entry);
            if (recent.size() > ENTRIES_KEPT) {
                recent.remove();
            }
        }
    }

    /** Names the replica to which a watch currently delivers new entries, if any. */
    public synchronized void setLive(@Nullable Replica watched) {
        live = watched;
    }

    /** The entries from a slot on; empty if the caller has to ask the gateway. */
    public synchronized Optional<List<SealedEntry>> from(long slot) {
        return live != replica || replica == null || slot < replica.nextSlot() - recent.size()
                ? Optional.empty()
                : Optional.of(recent.stream()
                        .filter(entry -> entry.draft().slot() >= slot)
                        .toList());
    }

    /** SYNC-08: this program's validators take no seat before the future completes. */
    public void holdSeatsUntil(CompletableFuture<Void> ready) {
        caughtUp = ready;
    }

    public CompletableFuture<Void> caughtUp() {
        return caughtUp;
    }
}
