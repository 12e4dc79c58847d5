package computer.autonet.engine.work;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.protocol.process.Receipt;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The logs that an engine's participants follow, and the states that follow from them: one replica and one watch each, however
 * many follow it (WORK-13, WORK-14). Only the committee's replica starts from a state, which is verified (SYNC-06).
 */
final class SharedLogs {
    private final NetworkClient network;
    private final Map<ProcessId, Shared> open = new HashMap<>();
    private final CommitteeFeed committee = new CommitteeFeed();

    SharedLogs(NetworkClient network) {
        this.network = network;
    }

    CommitteeFeed committee() {
        return committee;
    }

    /** The events of a followed log: a new entry, or the end of the watch. */
    interface Follower {
        void wake();

        void lost();
    }

    private static final class Shared {
        final ProcessId id;
        final Set<Follower> followers = new LinkedHashSet<>();

        @Nullable
        Replica replica;

        @Nullable
        Subscription watch;

        /** Reads what is missing; all who ask meanwhile wait for it together. */
        @Nullable
        CompletableFuture<Replica> reading;

        /** Entries may have been recorded that the watch has not brought: at the beginning, and while it is broken. */
        boolean blind = true;

        /** So many entries there are at least, since an act of ours is among them. */
        long recorded;

        Shared(ProcessId id) {
            this.id = id;
        }
    }

    /**
     * The state of a process with all that was recorded when this was asked, or since by those who follow it here. From then on the
     * follower is woken at every entry.
     */
    CompletionStage<Replica> follow(ProcessId id, Follower follower) {
        CompletableFuture<Replica> reading;
        Shared shared;
        synchronized (this) {
            shared = open.computeIfAbsent(id, Shared::new);
            shared.followers.add(follower);
            Replica known = shared.replica;
            if (known != null && !shared.blind && known.nextSlot() >= shared.recorded) {
                return CompletableFuture.completedFuture(known);
            }
            if (shared.reading != null) {
                return shared.reading.copy();
            }
            reading = new CompletableFuture<>();
            shared.reading = reading;
        }
        read(shared).whenComplete((replica, failure) -> {
            @Nullable Subscription begun = null;
            synchronized (this) {
                shared.reading = null;
                if (failure == null) {
                    shared.replica = replica;
                    setBlind(shared, false);
                    if (shared.watch == null && open.get(id) == shared) {
                        begun = network.watch(
                                id, replica.nextSlot(), entry -> heard(shared, replica, entry), () -> blind(shared));
                        shared.watch = begun;
                    }
                }
            }
            if (begun != null) {
                begun.ended().whenComplete((done, broken) -> {
                    if (broken != null) {
                        lost(shared);
                    }
                });
            }
            if (failure == null) {
                reading.complete(replica);
            } else {
                reading.completeExceptionally(failure);
            }
        });
        return reading.copy();
    }

    private CompletionStage<Replica> read(Shared shared) {
        Replica known = shared.replica;
        CompletionStage<Replica> begun = known == null
                ? network.genesis()
                        .thenCompose(genesis -> shared.id.kind() == Kind.COMMITTEE
                                ? committee.open(network, genesis)
                                : CompletableFuture.completedFuture(Replica.of(shared.id, genesis)))
                : CompletableFuture.completedFuture(known);
        return begun.thenCompose(replica -> network.entries(shared.id, replica::nextSlot, entry -> take(replica, entry))
                .thenApply(done -> replica));
    }

    /** The next look at this process sees an act of ours, also if the watch is slower than the receipt was. */
    synchronized void recorded(Receipt receipt) {
        Shared shared = open.get(receipt.process());
        if (shared != null) {
            shared.recorded = Math.max(shared.recorded, receipt.slot() + 1);
        }
    }

    /** The last one closes the watch and forgets the state. */
    void unfollow(ProcessId id, Follower follower) {
        @Nullable Subscription unused;
        synchronized (this) {
            Shared shared = open.get(id);
            if (shared == null || !shared.followers.remove(follower) || !shared.followers.isEmpty()) {
                return;
            }
            setBlind(shared, true);
            open.remove(id);
            unused = shared.watch;
        }
        if (unused != null) {
            unused.close();
        }
    }

    private void setBlind(Shared shared, boolean blind) {
        shared.blind = blind;
        if (shared.id.kind() == Kind.COMMITTEE && open.get(shared.id) == shared) {
            committee.setLive(blind ? null : shared.replica);
        }
    }

    private void take(Replica replica, SealedEntry entry) {
        if (entry.process().kind() == Kind.COMMITTEE) {
            committee.take(replica, entry);
        } else {
            replica.take(entry);
        }
    }

    private void heard(Shared shared, Replica replica, SealedEntry entry) {
        take(replica, entry);
        followers(shared).forEach(Follower::wake);
    }

    /** While the watch is refused or broken, its followers read instead, at the pace of its attempts. */
    private void blind(Shared shared) {
        synchronized (this) {
            setBlind(shared, true);
        }
        followers(shared).forEach(Follower::wake);
    }

    private synchronized List<Follower> followers(Shared shared) {
        return List.copyOf(shared.followers);
    }

    /** What was taken stays: the next look goes on from there, and says why if the log does not. */
    private void lost(Shared shared) {
        synchronized (this) {
            shared.watch = null;
            setBlind(shared, true);
        }
        followers(shared).forEach(Follower::lost);
    }
}
