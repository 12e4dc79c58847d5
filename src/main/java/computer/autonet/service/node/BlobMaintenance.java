package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.retention.BlobPruner;
import computer.autonet.peer.blob.BlobScrubber;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.PeriodicTasks;
import computer.autonet.support.UserError;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node's scrubbing and pruning of whole blobs, and reports them as metrics. */
final class BlobMaintenance implements BlobScrubber.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BlobMaintenance.class);
    private static final String EVENTS = "autonet.blobs.maintenance";

    /** At the default interval, a year's three million checkpoint batches are read in five days. */
    private static final int SLICE = 4_096;

    /** A fast job's payloads fill a disk in minutes, so they are swept at least this often. */
    private static final Duration PAYLOAD_INTERVAL = Duration.ofMinutes(1);

    private final Config config;
    private final NodeStorage storage;
    private final Metrics metrics;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(3, DaemonThreads.named("autonet-blob-maintenance"));
    private volatile double lost = Double.NaN;
    private volatile boolean pruningFails;

    BlobMaintenance(Config config, NodeStorage storage, Metrics metrics) {
        this.config = config;
        this.storage = storage;
        this.metrics = metrics;
    }

    /** @param fresh whether the node is a member within reach of a majority */
    void start(NetworkClient client, BooleanSupplier fresh) {
        metrics.expect(
                EVENTS,
                "Whole blobs that were pruned, repaired or found lost",
                "outcome",
                "pruned",
                "repaired",
                "lost");
        metrics.gauge(
                "autonet.blobs.lost",
                "Whole blobs that are missing here and could not be repaired; NaN before the first scrub",
                () -> lost);
        metrics.gauge(
                "autonet.blobs.pruning.failed",
                "1 if the last sweep for expired blobs failed",
                () -> pruningFails ? 1 : 0);
        var scrubber =
                new BlobScrubber(storage.catalog().inventory(), storage.blobs(), storage.replicated()::isPruned, this);
        Duration interval = config.getDuration("autonet.overlay.sweep-every");
        repeat("scrubbing", interval, fresh, () -> scrub(scrubber));
        try {
            if (config.getBoolean("autonet.cluster.hosts")) {
                BlobPruner pruner = storage.catalog().pruner(client, storage.replicated());
                repeat("pruning", interval, fresh, () -> prune(pruner));
                if (interval.compareTo(PAYLOAD_INTERVAL) > 0) {
                    repeat("pruning", PAYLOAD_INTERVAL, fresh, () -> {
                        if (pruner.hasPayloads()) {
                            prune(pruner);
                        }
                    });
                }
            } else {
                storage.catalog().recordRetention(client.timer().millis());
            }
        } catch (UncheckedIOException e) {
            throw new UserError("BLOB_INDEX_UNUSABLE", String.valueOf(e.getMessage()), "then start the node again", e);
        }
    }

    private void repeat(String name, Duration interval, BooleanSupplier fresh, Runnable task) {
        PeriodicTasks.repeat(
                threads,
                interval,
                interval,
                () -> {
                    if (fresh.getAsBoolean()) {
                        task.run();
                    }
                },
                failure -> LOG.warn(
                        "{} blobs failed, and is retried: {}",
                        name,
                        Causes.of(failure).getMessage()));
    }

    private void scrub(BlobScrubber scrubber) {
        try {
            lost = scrubber.scrub(SLICE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void prune(BlobPruner pruner) {
        boolean failed = true;
        try {
            metrics.add(EVENTS, "outcome", "pruned", (double) pruner.sweep());
            failed = false;
        } finally {
            pruningFails = failed;
        }
    }

    @Override
    public void read(long bytes) throws InterruptedException {
        Thread.sleep(1_000 * bytes / Math.max(1, config.getBytes("autonet.overlay.scrub-rate")));
    }

    @Override
    public void repaired(BlobId id) {
        storage.recount(id);
        metrics.count(EVENTS, "outcome", "repaired");
        LOG.warn("blob {} was missing or damaged, and is repaired; check this node's disk", id);
    }

    @Override
    public void lost(BlobId id) {
        storage.recount(id);
        metrics.count(EVENTS, "outcome", "lost");
        LOG.warn(
                "BLOB_LOST: blob {} is missing or damaged, and no reachable node has it; restore it from a backup", id);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
