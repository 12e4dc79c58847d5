package computer.autonet.service.node;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.peer.blob.PeerBlobs;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.PeerStorage;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Keeps a node's whole blobs and fragments replicated as other nodes come and go, and hands them over when it stops. */
final class NodeRedundancy implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final PeerBlobs blobs;
    private final PeerStorage fragments;
    private final RedundancyMonitor ofBlobs;
    private final RedundancyMonitor ofFragments;

    NodeRedundancy(PeerBlobs blobs, PeerStorage fragments, Overlay overlay) {
        this.blobs = blobs;
        this.fragments = fragments;
        this.ofBlobs = new RedundancyMonitor(blobs::membership, membership -> blobs.replicate());
        // An empty replacement with the same key and address is the same node to the overlay, but not to the cluster.
        this.ofFragments = new RedundancyMonitor(
                () -> List.of(
                        blobs.membership(),
                        overlay.surroundings().all().stream().map(Card::id).collect(Collectors.toSet())),
                fragments::replicate);
    }

    void start(Metrics metrics) {
        metrics.gauge(
                "autonet.blobs.at.risk",
                "Blobs that would be lost with this node's disk; NaN until checked after a change of membership",
                () -> ofBlobs.atRisk()
                        .flatMap(whole -> ofFragments.atRisk().map(coded -> (double) (whole + coded)))
                        .orElse(Double.NaN));
        metrics.gauge(
                "autonet.blobs.confined.degraded",
                "Confined blobs with a fragment here that lack redundancy in their zones, or whose zones exclude this node",
                () -> (double) fragments.degradedConfinedBlobs());
        ofBlobs.start(INTERVAL);
        ofFragments.start(INTERVAL);
    }

    /** BLOB-15, STOR-12: both kinds are handed over side by side, so that neither uses up the other's time. */
    void handOver(Duration atMost) {
        close();
        CompletableFuture<Boolean> whole = CompletableFuture.supplyAsync(
                () -> blobs.handOver(atMost), work -> DaemonThreads.start("autonet-hand-over", work));
        fragments.handOver(atMost);
        whole.join();
    }

    @Override
    public void close() {
        ofBlobs.close();
        ofFragments.close();
    }
}
