package computer.autonet.peer.storage;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.port.storage.Quotas;
import computer.autonet.port.storage.Records;
import computer.autonet.port.storage.ShardFiles;
import computer.autonet.port.storage.Storage;
import computer.autonet.protocol.overlay.Announcement;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node does for blobs that are spread over nodes: it keeps shards, spreads and gives blobs, and looks after them. */
public final class PeerStorage {
    private static final Logger LOG = LoggerFactory.getLogger(PeerStorage.class);

    /** Between checks of the confined blobs that lack redundancy (STOR-24). */
    private static final Duration ZONE_RETRY = Duration.ofMinutes(1);

    private final Dispersal dispersal;
    private final ZoneMonitor zones;
    private final Scrubber sweep;
    private final FragmentReplicator replicator;
    private final ShardIndex shelf;
    private final Overlay overlay;
    private final ShardKeeper keeper;
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private final AtomicBoolean retrying = new AtomicBoolean();

    private final Offer offer;

    private PeerStorage(
            Dispersal dispersal,
            ZoneMonitor zones,
            Scrubber sweep,
            FragmentReplicator replicator,
            ShardIndex shelf,
            ShardKeeper keeper,
            Overlay overlay,
            Offer offer) {
        this.replicator = replicator;
        this.offer = offer;
        this.dispersal = dispersal;
        this.zones = zones;
        this.sweep = sweep;
        this.shelf = shelf;
        this.keeper = keeper;
        this.overlay = overlay;
    }

    /**
     * What a node offers to others.
     *
     * @param records for shards alone
     * @param capacityBytes of shards that it keeps
     * @param price for a GiB and a day
     * @param scrubRate how many bytes of its shards it reads a second, to see whether they are what they were
     * @param sweepEvery how often it looks after all that it knows
     */
    public record Offer(
            ShardFiles disk,
            Records records,
            Quotas quotas,
            long capacityBytes,
            Amount price,
            long scrubRate,
            Duration sweepEvery) {}

    /** Serves other nodes from now on. */
    public static PeerStorage start(
            ActorSystem<?> system,
            Overlay overlay,
            Hash network,
            Offer offer,
            Compression compression,
            InstantSource clock)
            throws IOException {
        Executor executor = system.dispatchers().lookup(DispatcherSelector.blocking());
        ShardIndex shelf = ShardIndex.open(offer.records(), network);
        var directory = new Directory(overlay, network);
        var dispersal = new Dispersal(system, overlay, directory, network, compression, executor, clock);
        var keeper = new ShardKeeper(
                overlay.card().identity(),
                overlay.card().zone(),
                network,
                shelf,
                offer.disk(),
                offer.quotas(),
                offer.capacityBytes(),
                executor,
                clock,
                blob -> executor.execute(() -> dispersal.repair(blob)));
        overlay.serve(keeper);
        var zones = new ZoneMonitor(shelf, keeper, directory, dispersal, overlay, clock);
        var storage = new PeerStorage(
                dispersal,
                zones,
                new Scrubber(shelf, keeper, directory, dispersal, zones, overlay, offer.scrubRate(), executor),
                new FragmentReplicator(shelf, directory, dispersal, zones, overlay, clock),
                shelf,
                keeper,
                overlay,
                offer);
        storage.announce();
        system.scheduler()
                .scheduleWithFixedDelay(
                        offer.sweepEvery(), offer.sweepEvery(), storage::sweep, system.executionContext());
        system.scheduler()
                .scheduleWithFixedDelay(ZONE_RETRY, ZONE_RETRY, storage::retryZones, system.executionContext());
        return storage;
    }

    public Storage storage() {
        return dispersal;
    }

    /** What can be shown of the shards here. */
    public KeptShards shards() {
        return keeper;
    }

    /** STOR-24: the confined blobs with a fragment here that lack redundancy in their zones, or that this node must not hold. */
    public int degradedConfinedBlobs() {
        return zones.degraded();
    }

    private void retryZones() {
        if (retrying.compareAndSet(false, true)) {
            var unused = zones.retry().whenComplete((done, failure) -> retrying.set(false));
        }
    }

    /**
     * STOR-20: rebuilds and copies fragments until no blob depends on this node. It blocks, and is for one thread at a time.
     *
     * @param membership a value that differs whenever the set of nodes does; under the same one, safe blobs are skipped
     * @return the number of blobs that still cannot be read without this node
     */
    public long replicate(Object membership) throws InterruptedException {
        return replicator.run(membership);
    }

    /**
     * STOR-12: gives all shards that nobody else has to other nodes, before this one leaves, and logs how many are left.
     *
     * @return how many are here alone when the time is over
     */
    public int handOver(Duration atMost) {
        int left = given(atMost);
        if (left > 0) {
            LOG.warn(
                    "shards of blobs that have no other keeper yet: {}; start this node again, or others make them anew",
                    left);
        }
        return left;
    }

    private int given(Duration atMost) {
        long deadline = System.nanoTime() + atMost.toNanos();
        int left = 0;
        for (ShardIndex.Item item : shelf.all()) {
            if (item.shards().isEmpty() || overlay.surroundings().all().size() == 1) {
                continue;
            }
            try {
                left += dispersal
                        .handOver(item)
                        .toCompletableFuture()
                        .get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return left;
            } catch (ExecutionException | TimeoutException e) {
                left += item.shards().size();
            }
        }
        return left;
    }

    /** OVER-14. */
    private void announce() {
        long free = Math.max(0, offer.capacityBytes() - shelf.usedBytes());
        overlay.offer(List.of(new Announcement(Announcement.STORAGE, free, offer.price())));
    }

    private void sweep() {
        announce();
        if (sweeping.compareAndSet(false, true)) {
            var unused = sweepNow().whenComplete((done, failure) -> sweeping.set(false));
        }
    }

    /** Completes when each blob that this node knows was looked after. */
    CompletionStage<Void> sweepNow() {
        return sweep.run();
    }
}
