package computer.autonet.peer.storage;

import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.storage.ShardIndex.Item;
import computer.autonet.peer.storage.ShardLocations.Spread;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.storage.Claim;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes each erasure-coded blob of this node survive the node's loss (STOR-20). It works on one blob at a time, and checks
 * each blob once per membership. Not thread-safe.
 */
final class FragmentReplicator {
    private static final Logger LOG = LoggerFactory.getLogger(FragmentReplicator.class);

    private final ShardIndex index;
    private final Directory directory;
    private final Dispersal dispersal;
    private final ZoneMonitor zones;
    private final Overlay overlay;
    private final InstantSource clock;

    /** A blob and its fragments on this node. A repair can add one while the membership stays the same. */
    private record Holding(String name, Set<Integer> shards) {}

    /** The holdings that were found safe under {@link #checkedFor}. */
    private final Set<Holding> safe = new HashSet<>();

    private Object checkedFor = List.of();

    FragmentReplicator(
            ShardIndex index,
            Directory directory,
            Dispersal dispersal,
            ZoneMonitor zones,
            Overlay overlay,
            InstantSource clock) {
        this.zones = zones;
        this.index = index;
        this.directory = directory;
        this.dispersal = dispersal;
        this.overlay = overlay;
        this.clock = clock;
    }

    /** Returns the number of blobs that still cannot be read without this node. */
    long run(Object membership) throws InterruptedException {
        if (!membership.equals(checkedFor)) {
            safe.clear();
            checkedFor = membership;
        }
        boolean alone = overlay.surroundings().all().size() == 1;
        Set<Holding> held = new HashSet<>();
        long atRisk = 0;
        for (Item item : index.all()) {
            if (item.shards().isEmpty() || item.liveClaim(clock.millis()).isEmpty()) {
                continue;
            }
            var holding = new Holding(
                    ShardIndex.name(item.manifest()), Set.copyOf(item.shards().keySet()));
            held.add(holding);
            if (safe.contains(holding)) {
                continue;
            }
            if (!alone && secure(item)) {
                safe.add(holding);
            } else {
                atRisk++;
            }
            checkZones(item);
        }
        safe.retainAll(held);
        return atRisk;
    }

    private void checkZones(Item item) throws InterruptedException {
        try {
            zones.check(item.manifest()).toCompletableFuture().get();
        } catch (ExecutionException e) {
            LOG.info(
                    "the zones of blob {} are checked again in the next sweep",
                    item.manifest().blob(),
                    e);
        }
    }

    private boolean secure(Item item) throws InterruptedException {
        try {
            Spread spread = locate(item);
            Optional<Claim> claim = spread.item().liveClaim(clock.millis());
            if (spread.item().claims().isEmpty()) {
                // STOR-10: this node was offline when the blob was released, or confined to other zones.
                directory
                        .tell(List.of(overlay.card()), spread.item())
                        .toCompletableFuture()
                        .get();
            }
            if (claim.isEmpty()) {
                return true;
            }
            Card self = overlay.card();
            if (!spread.canBeRead()) {
                return false;
            }
            if (!spread.missing().isEmpty() && (shortfall(spread) > 0 || isFirstKeeper(spread, self))) {
                spread = give(spread, claim.get(), spread.missing(), Set.of());
            }
            if (shortfall(spread) > 0) {
                List<Integer> own = spread.onlyAt(self);
                // A blob that was restored here, or put while this node was alone, gets its full spread.
                int count = own.size() == spread.keepers().size() ? own.size() : shortfall(spread);
                spread = give(spread, claim.get(), own.subList(0, count), Set.of(self));
            }
            if (spread.item().claims().size() > 1) {
                // A fragment travels with one claim, and its new keeper would delete it when that claim ends.
                directory
                        .tell(List.copyOf(spread.nodes()), spread.item())
                        .toCompletableFuture()
                        .get();
            }
            return shortfall(spread) <= 0;
        } catch (ExecutionException e) {
            LOG.info(
                    "the fragments of blob {} are checked again later",
                    item.manifest().blob(),
                    e);
            return false;
        }
    }

    /** How many more fragments the other nodes need to reconstruct the blob. */
    private int shortfall(Spread spread) {
        int elsewhere = spread.keepers().size() - spread.onlyAt(overlay.card()).size();
        return spread.manifest().layout().policy().data() - elsewhere;
    }

    /** While a blob is not in danger, one keeper rebuilds for all. */
    private static boolean isFirstKeeper(Spread spread, Card self) {
        return spread.nodes().stream()
                .map(Card::id)
                .min(Comparator.naturalOrder())
                .filter(self.id()::equals)
                .isPresent();
    }

    private Spread give(Spread spread, Claim claim, List<Integer> shards, Set<Card> without)
            throws InterruptedException, ExecutionException {
        dispersal.give(spread, claim, shards, without).toCompletableFuture().get();
        return locate(spread.item());
    }

    private Spread locate(Item item) throws InterruptedException, ExecutionException {
        return directory.locate(item.manifest()).toCompletableFuture().get();
    }
}
