package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.port.Blobs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * One pass over this node's whole blobs, which copies each blob that no staying host has (BLOB-13). It holds one page of
 * ids in memory, and works on a few blobs at a time.
 */
final class BlobReplicator {
    private static final int PAGE = 1_024;

    /** Half of a disk's default threads, so that rounds keep the rest. */
    private static final int PARALLEL = 2;

    private static final Duration POLL = Duration.ofMillis(100);

    /** The requests to other nodes. A failed stage means that the node did not answer. */
    interface Peers {
        CompletionStage<Boolean> has(ActorRef<KeeperRequest> peer, BlobId id);

        CompletionStage<Boolean> copyTo(ActorRef<KeeperRequest> peer, BlobId id);
    }

    private final Blobs local;
    private final Peers peers;
    private final Function<BlobId, List<ActorRef<KeeperRequest>>> hosts;
    private final BooleanSupplier outdated;

    /** Not asked again in this pass, or each blob would wait for them. */
    private final Set<ActorRef<KeeperRequest>> silent = ConcurrentHashMap.newKeySet();

    /**
     * @param hosts the nodes that may take a blob, the preferred one first
     * @param outdated whether the cluster has changed since the pass began
     */
    BlobReplicator(
            Blobs local, Peers peers, Function<BlobId, List<ActorRef<KeeperRequest>>> hosts, BooleanSupplier outdated) {
        this.local = local;
        this.peers = peers;
        this.hosts = hosts;
        this.outdated = outdated;
    }

    /** Returns the number of blobs that are still only on this disk, or nothing if the pass became outdated. */
    Optional<Long> run() throws InterruptedException, ExecutionException {
        long atRisk = 0;
        List<BlobId> page = page(Optional.empty());
        while (!page.isEmpty()) {
            for (int from = 0; from < page.size(); from += PARALLEL) {
                List<CompletableFuture<Boolean>> batch =
                        page.subList(from, Math.min(page.size(), from + PARALLEL)).stream()
                                .map(id -> secure(id).toCompletableFuture())
                                .toList();
                for (CompletableFuture<Boolean> secured : batch) {
                    if (!awaitUnlessOutdated(secured)) {
                        return Optional.empty();
                    }
                    atRisk += secured.get() ? 0 : 1;
                }
            }
            page = page(Optional.of(page.get(page.size() - 1)));
        }
        return outdated.getAsBoolean() ? Optional.empty() : Optional.of(atRisk);
    }

    private List<BlobId> page(Optional<BlobId> after) throws InterruptedException, ExecutionException {
        return local.list(after, PAGE).toCompletableFuture().get();
    }

    /** A node that has died is not waited for as long as the largest copy may take. */
    private boolean awaitUnlessOutdated(CompletableFuture<Boolean> secured)
            throws InterruptedException, ExecutionException {
        while (!outdated.getAsBoolean()) {
            try {
                secured.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException stillRunning) {
                // Membership is checked again.
            }
        }
        return false;
    }

    /** A blob that was deleted meanwhile needs no copy. */
    private CompletionStage<Boolean> secure(BlobId id) {
        List<ActorRef<KeeperRequest>> candidates = hosts.apply(id);
        CompletionStage<Boolean> secured = CompletableFuture.completedFuture(false);
        for (ActorRef<KeeperRequest> peer : candidates) {
            secured = orAsk(secured, peer, asked -> peers.has(asked, id));
        }
        for (ActorRef<KeeperRequest> peer : candidates) {
            secured = orAsk(secured, peer, asked -> peers.copyTo(asked, id));
        }
        return secured.thenCompose(done ->
                done ? CompletableFuture.completedFuture(true) : local.has(id).thenApply(here -> !here));
    }

    private CompletionStage<Boolean> orAsk(
            CompletionStage<Boolean> before,
            ActorRef<KeeperRequest> peer,
            Function<ActorRef<KeeperRequest>, CompletionStage<Boolean>> request) {
        return before.thenCompose(done -> done || silent.contains(peer)
                ? CompletableFuture.completedFuture(done)
                : request.apply(peer).exceptionally(unanswered -> {
                    silent.add(peer);
                    return false;
                }));
    }
}
