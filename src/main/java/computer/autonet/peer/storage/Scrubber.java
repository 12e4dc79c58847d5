package computer.autonet.peer.storage;

import computer.autonet.base.BlobId;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.ShardIndex.Item;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks this node's fragments for corruption, deletes unclaimed ones, and starts repairs of the blobs whose key it is
 * nearest to (STOR-09).
 */
final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

    private final ShardIndex shelf;
    private final ShardKeeper keeper;
    private final Directory directory;
    private final Dispersal dispersal;
    private final ZoneMonitor zones;
    private final Overlay overlay;
    private final long scrubRate;
    private final Executor executor;

    Scrubber(
            ShardIndex shelf,
            ShardKeeper keeper,
            Directory directory,
            Dispersal dispersal,
            ZoneMonitor zones,
            Overlay overlay,
            long scrubRate,
            Executor executor) {
        this.shelf = shelf;
        this.keeper = keeper;
        this.directory = directory;
        this.dispersal = dispersal;
        this.zones = zones;
        this.overlay = overlay;
        this.scrubRate = scrubRate;
        this.executor = executor;
    }

    /** One blob after the other, so that a sweep never takes more than one of them needs. */
    CompletionStage<Void> run() {
        CompletionStage<Void> swept = keeper.clear();
        for (Item item : shelf.all()) {
            swept = swept.thenComposeAsync(done -> look(item), executor)
                    .thenCompose(done -> zones.check(item.manifest()))
                    .thenCompose(done -> rest(item))
                    .exceptionally(failure -> {
                        LOG.info(
                                "blob {} is looked after again in the next sweep",
                                item.manifest().blob(),
                                failure);
                        return null;
                    });
        }
        return swept;
    }

    /** So long that the disk has time for others. */
    private CompletionStage<Void> rest(Item item) {
        long bytes = item.shards().size() * item.manifest().layout().shardSize();
        return CompletableFuture.runAsync(
                () -> {},
                CompletableFuture.delayedExecutor(restMillis(bytes, scrubRate), TimeUnit.MILLISECONDS, executor));
    }

    static long restMillis(long bytes, long rate) {
        return bytes / Math.max(1, rate / 1_000);
    }

    private CompletionStage<Void> look(Item item) {
        item.shards().forEach((number, shard) -> {
            try {
                if (!keeper.isWhole(item, shard)) {
                    keeper.lost(item, number);
                }
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
        BlobId blob = item.manifest().blob();
        return directory.knowing(blob).thenCompose(near -> {
            if (!near.isEmpty() && near.get(0).id().equals(overlay.card().id())) {
                return dispersal.repair(blob).thenAccept(repaired -> {});
            }
            return directory.tell(near, item);
        });
    }
}
