package computer.autonet.peer.storage;

import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.ShardIndex.Item;
import computer.autonet.peer.storage.ShardLocations.Spread;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Manifest;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the confined blobs of this node whose zones do not hold their full redundancy, and moves fragments back into their
 * zones after this node has changed its own (STOR-24).
 */
final class ZoneMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneMonitor.class);

    private final ShardIndex index;
    private final ShardKeeper keeper;
    private final Directory directory;
    private final Dispersal dispersal;
    private final Overlay overlay;
    private final InstantSource clock;
    private final Set<Manifest> degraded = ConcurrentHashMap.newKeySet();

    ZoneMonitor(
            ShardIndex index,
            ShardKeeper keeper,
            Directory directory,
            Dispersal dispersal,
            Overlay overlay,
            InstantSource clock) {
        this.index = index;
        this.keeper = keeper;
        this.directory = directory;
        this.dispersal = dispersal;
        this.overlay = overlay;
        this.clock = clock;
        for (Item item : index.all()) {
            if (isWatched(item) && isMisplaced(item)) {
                LOG.warn(
                        "blob {} is confined to {}, and this node is now in zone '{}': its fragments will be moved",
                        item.manifest().blob(),
                        item.manifest().zones(),
                        overlay.card().zone());
                degraded.add(item.manifest());
            }
        }
    }

    int degraded() {
        return degraded.size();
    }

    private boolean isWatched(Item item) {
        return item.manifest().zones().isConfined()
                && !item.shards().isEmpty()
                && item.liveClaim(clock.millis()).isPresent();
    }

    private boolean isMisplaced(Item item) {
        return !item.manifest().zones().allows(overlay.card().zone());
    }

    /** Checks the degraded blobs again, one at a time. */
    CompletionStage<Void> retry() {
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        for (Manifest manifest : List.copyOf(degraded)) {
            all = all.thenCompose(done -> check(manifest)).exceptionally(failure -> {
                LOG.info("the zones of blob {} are checked again later", manifest.blob(), failure);
                return null;
            });
        }
        return all;
    }

    /** Does nothing for a blob that is not confined. */
    CompletionStage<Void> check(Manifest manifest) {
        Optional<Item> held = index.find(manifest).filter(this::isWatched);
        if (held.isEmpty()) {
            degraded.remove(manifest);
            return CompletableFuture.completedFuture(null);
        }
        boolean misplaced = isMisplaced(held.get());
        // The first attempt is left to the node that STOR-09 or STOR-20 names, so that holders do not race.
        boolean rebuilds = misplaced || degraded.contains(manifest);
        return directory
                .locate(manifest)
                .thenCompose(spread -> rebuilds ? rebuilt(spread) : CompletableFuture.completedFuture(spread))
                .thenCompose(spread -> misplaced ? evict(held.get(), spread) : hasFullRedundancy(spread))
                .thenAccept(sound -> report(manifest, sound));
    }

    private CompletionStage<Spread> rebuilt(Spread spread) {
        Optional<Claim> claim = spread.item().liveClaim(clock.millis());
        return claim.isEmpty() || !spread.canBeRead() || spread.missing().isEmpty()
                ? CompletableFuture.completedFuture(spread)
                : dispersal
                        .give(spread, claim.get(), spread.missing(), Set.of())
                        .thenCompose(given -> directory.locate(spread.manifest()));
    }

    /** Deletes the fragments that a node in the zones has. The others stay, or a mistyped zone would destroy the blob. */
    private CompletionStage<Boolean> evict(Item item, Spread spread) {
        boolean released = !spread.item().isClaimed(clock.millis());
        List<Integer> replaced = item.shards().keySet().stream()
                .filter(shard -> released || !spread.missing().contains(shard))
                .toList();
        return keeper.evict(item.manifest(), replaced)
                .thenApply(done -> replaced.size() == item.shards().size());
    }

    private CompletionStage<Boolean> hasFullRedundancy(Spread spread) {
        Manifest manifest = spread.manifest();
        if (spread.item().liveClaim(clock.millis()).isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        Set<OverlayId> holders = spread.nodes().stream().map(Card::id).collect(Collectors.toSet());
        return overlay.census().thenApply(all -> {
            long usable = all.stream()
                    .filter(node -> manifest.zones().allows(node.zone()))
                    .filter(node -> holders.contains(node.id()) || ZoneNodes.hasRoom(node))
                    .count();
            return spread.missing().isEmpty() && usable >= manifest.shards().size();
        });
    }

    private void report(Manifest manifest, boolean sound) {
        if (sound) {
            degraded.remove(manifest);
        } else if (degraded.add(manifest)) {
            LOG.warn(
                    "blob {} lacks the redundancy of policy {} in {}; repair does not leave them, so add nodes or room there if this persists",
                    manifest.blob(),
                    manifest.layout().policy(),
                    manifest.zones());
        }
    }
}
