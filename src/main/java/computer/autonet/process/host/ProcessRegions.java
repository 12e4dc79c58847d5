package computer.autonet.process.host;

import com.typesafe.config.Config;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.Blobs;
import computer.autonet.port.journal.Fencing;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Guard;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.wire.KryoSerializer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.pattern.Patterns;
import scala.concurrent.duration.FiniteDuration;

/**
 * The shard regions of all kinds on one node. They host processes if the node has that role, and reach those of other nodes.
 */
public final class ProcessRegions implements Routes {
    private final Map<Kind, ActorRef<ShardingEnvelope<Request>>> regions = new ConcurrentHashMap<>();

    private final Map<Kind, EntityTypeKey<Request>> keys = new ConcurrentHashMap<>();

    private final Host host;

    private ProcessRegions(
            Genesis genesis,
            Supplier<LawSchedule> laws,
            Supplier<Horizon> horizon,
            Guard guard,
            InstantSource clock,
            Fencing fencing,
            Supplier<Blobs> blobs,
            SignatureChecks verifier,
            HostSettings settings) {
        this.host = new Host(
                genesis,
                laws,
                horizon,
                guard,
                clock,
                fencing,
                blobs,
                verifier,
                this,
                settings,
                new Outages(),
                new HostMonitor(clock));
    }

    /** HOST-14. */
    static void requireListed(ActorSystem<?> system) {
        KryoSerializer.requireListed(system, Request.class, Answer.class, Live.class);
    }

    /** Starts the regions of these kinds; remembered processes with pending work restart by themselves. */
    public static ProcessRegions start(
            ActorSystem<?> system,
            Collection<HostedKind> kinds,
            Genesis genesis,
            Supplier<LawSchedule> laws,
            Supplier<Horizon> horizon,
            Guard guard,
            InstantSource clock,
            Fencing fencing,
            Supplier<Blobs> blobs) {
        return start(system, kinds, genesis, laws, horizon, guard, clock, process -> clock, fencing, blobs);
    }

    /** @param stamps by which each process is stamped: the node's own clock, unless the host cheats */
    public static ProcessRegions start(
            ActorSystem<?> system,
            Collection<HostedKind> kinds,
            Genesis genesis,
            Supplier<LawSchedule> laws,
            Supplier<Horizon> horizon,
            Guard guard,
            InstantSource clock,
            Function<ProcessId, InstantSource> stamps,
            Fencing fencing,
            Supplier<Blobs> blobs) {
        requireListed(system);
        HostSettings settings = HostSettings.from(system.settings().config());
        var threads = system.dispatchers().lookup(DispatcherSelector.fromConfig("autonet.process.verifier-dispatcher"));
        threads.execute(SignatureScheme::hasten);
        var verifier = new SignatureChecks(genesis, threads, settings.maxVerifying());
        var regions = new ProcessRegions(genesis, laws, horizon, guard, clock, fencing, blobs, verifier, settings);
        var shards = new Shards(settings.shards());
        ClusterSharding sharding = ClusterSharding.get(system);
        var plans = new EvenShards.Plans();
        for (HostedKind kind : kinds) {
            var entity = Entity.of(kind.key(), place -> {
                        var process = new ProcessId(kind.kind(), Hash.ofHex(place.getEntityId()));
                        return ProcessPlacement.of(
                                process,
                                shards.leaseName(system.name(), kind.kind(), place.getEntityId()),
                                place.getShard(),
                                regions.host.stampedBy(stamps.apply(process)),
                                kind);
                    })
                    .withEntityProps(
                            DispatcherSelector.fromConfig(kind.hosting().dispatcher()))
                    .withMessageExtractor(shards)
                    .withRole(settings.role())
                    .withAllocationStrategy(new EvenShards(
                            kind.kind().label(),
                            plans,
                            Cluster.get(system).selfMember().address(),
                            EndedRegions.of(system, kind.kind().label())))
                    .withStopMessage(new Local.Stop());
            regions.keys.put(kind.kind(), kind.key());
            regions.regions.put(kind.kind(), sharding.init(entity));
        }
        PlacementRetries.start(system, settings.role());
        WakingMembers.start(system);
        RegionWatch.start(system, regions.regions.values());
        EmptyRegions.endWhenLeaving(
                system.classicSystem(),
                regions.regions.values().stream().map(Adapter::toClassic).toList(),
                settings.askFirst());
        regions.host.outages().watch(system, clock, fencing);
        return regions;
    }

    /**
     * Asks a process in each shard that this node hosts, and the coordinator of each kind.
     *
     * @return fails with the kinds of which the coordinator, all shards here, or all the processes that were asked did not answer in time
     */
    public CompletionStage<Void> answer(ActorSystem<?> system, Duration patience) {
        if (!hosts(system)) {
            return CompletableFuture.completedFuture(null);
        }
        Map<Kind, CompletableFuture<Boolean>> answers = new TreeMap<>();
        keys.forEach((kind, key) ->
                answers.put(kind, answers(system, kind, key, patience).toCompletableFuture()));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenAccept(all -> {
                    List<String> silent = answers.entrySet().stream()
                            .filter(answer -> !answer.getValue().join())
                            .map(answer -> answer.getKey().label())
                            .toList();
                    if (!silent.isEmpty()) {
                        throw new IllegalStateException("no answer of kind " + String.join(", ", silent));
                    }
                });
    }

    /** Whether this node hosts processes; one that does not reaches those of others. */
    public boolean hosts(ActorSystem<?> system) {
        return hosts(Cluster.get(system).selfMember());
    }

    /** Whether this member does (NODE-16). */
    public boolean hosts(Member member) {
        return member.hasRole(host.settings().role());
    }

    private CompletionStage<Boolean> answers(
            ActorSystem<?> system, Kind kind, EntityTypeKey<Request> key, Duration patience) {
        CompletionStage<Boolean> placed = placement(system, key, patience)
                .thenApply(stats -> !stats.getRegions().isEmpty());
        CompletionStage<Boolean> hosted = state(system, key, patience).thenCompose(state -> {
            if (state.getShards().isEmpty()) {
                // Shards that wait for the database name no process.
                return CompletableFuture.completedFuture(state.getFailed().isEmpty());
            }
            List<CompletableFuture<Boolean>> asked = state.getShards().stream()
                    .flatMap(shard -> shard.getEntityIds().stream().limit(1))
                    .map(id -> AskPattern.<ShardingEnvelope<Request>, Answer>ask(
                                    region(kind),
                                    replyTo ->
                                            new ShardingEnvelope<>(id, Request.Query.of(Question.rows(0, 0), replyTo)),
                                    patience,
                                    system.scheduler())
                            .thenApply(answer -> true)
                            .exceptionally(late -> false)
                            .toCompletableFuture())
                    .toList();
            return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                    .thenApply(all -> asked.isEmpty() || asked.stream().anyMatch(CompletableFuture::join));
        });
        return placed.thenCombine(hosted, Boolean::logicalAnd).exceptionally(late -> false);
    }

    private static CompletionStage<ShardRegion.CurrentShardRegionState> state(
            ActorSystem<?> system, EntityTypeKey<Request> key, Duration patience) {
        return AskPattern.ask(
                ClusterSharding.get(system).shardState(),
                replyTo -> new GetShardRegionState(key, replyTo),
                patience,
                system.scheduler());
    }

    /** The shards of this node; those of a region that does not answer in time are missing. */
    public List<HostedShard> hosted(ActorSystem<?> system, Duration patience) {
        Address self = Cluster.get(system).selfMember().address();
        return keys.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(kind -> state(system, kind.getValue(), patience)
                        .thenApply(state -> state.getShards().stream()
                                .map(shard -> new HostedShard(
                                        kind.getKey(),
                                        Integer.parseInt(shard.shardId()),
                                        self,
                                        shard.getEntityIds().size()))
                                .toList())
                        .exceptionally(late -> List.of())
                        .toCompletableFuture())
                .toList()
                .stream()
                .flatMap(shards -> shards.join().stream())
                .toList();
    }

    /**
     * A shard on the node that hosts it.
     *
     * @param processes in memory
     */
    public record HostedShard(Kind kind, int shard, Address node, int processes) {}

    /**
     * The shards of the cluster, as far as they have answered.
     *
     * @param unanswered kinds of which some or all are missing
     */
    public record Census(List<HostedShard> shards, List<Kind> unanswered) {}

    /** Asks all nodes, also from one that hosts nothing. */
    public CompletionStage<Census> census(Duration patience) {
        List<CompletableFuture<Census>> kinds = keys.keySet().stream()
                .sorted()
                .map(kind -> census(kind, patience).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(kinds.toArray(CompletableFuture[]::new))
                .thenApply(all -> new Census(
                        kinds.stream()
                                .flatMap(kind -> kind.join().shards().stream())
                                .toList(),
                        kinds.stream()
                                .flatMap(kind -> kind.join().unanswered().stream())
                                .toList()));
    }

    private CompletionStage<Census> census(Kind kind, Duration patience) {
        var question = new ShardRegion.GetClusterShardingStats(
                FiniteDuration.create(patience.toMillis(), TimeUnit.MILLISECONDS));
        return Patterns.ask(Adapter.toClassic(region(kind)), question, patience)
                .thenApply(ShardRegion.ClusterShardingStats.class::cast)
                .thenApply(stats -> new Census(shards(kind, stats), isComplete(stats) ? List.of() : List.of(kind)))
                .exceptionally(late -> new Census(List.of(), List.of(kind)));
    }

    /** A coordinator that gets no answer from a node names none. */
    private static boolean isComplete(ShardRegion.ClusterShardingStats stats) {
        return !stats.getRegions().isEmpty()
                && stats.getRegions().values().stream()
                        .allMatch(region -> region.getFailed().isEmpty());
    }

    private static List<HostedShard> shards(Kind kind, ShardRegion.ClusterShardingStats stats) {
        List<HostedShard> shards = new ArrayList<>();
        stats.getRegions()
                .forEach((node, region) -> region.getStats()
                        .forEach((shard, processes) -> shards.add(new HostedShard(
                                kind, Integer.parseInt(shard), node, ((Number) processes).intValue()))));
        shards.sort(Comparator.comparingInt(HostedShard::shard));
        return shards;
    }

    private static CompletionStage<ShardRegion.ClusterShardingStats> placement(
            ActorSystem<?> system, EntityTypeKey<Request> key, Duration patience) {
        return AskPattern.<ClusterShardingQuery, ShardRegion.ClusterShardingStats>ask(
                ClusterSharding.get(system).shardState(),
                replyTo -> new GetClusterShardingStats(key, patience, replyTo),
                patience,
                system.scheduler());
    }

    /** A request to a process that is hosted while the regions still start is lost like one on the wire. */
    @Override
    public void send(ProcessId receiver, Request.Wire request) {
        ActorRef<ShardingEnvelope<Request>> region = regions.get(receiver.kind());
        if (region != null) {
            region.tell(envelope(receiver, request));
        }
    }

    /** The leases of all shards of these kinds. */
    public static List<String> leases(String system, List<HostedKind> kinds, Config config) {
        int shards = HostSettings.from(config).shards();
        return kinds.stream()
                .flatMap(kind ->
                        IntStream.range(0, shards).mapToObj(shard -> Shards.leaseName(system, kind.kind(), shard)))
                .toList();
    }

    /** What the processes of this node share. */
    public Host host() {
        return host;
    }

    public ActorRef<ShardingEnvelope<Request>> region(Kind kind) {
        ActorRef<ShardingEnvelope<Request>> region = regions.get(kind);
        if (region == null) {
            throw new IllegalStateException("no region of kind " + kind + " is started here");
        }
        return region;
    }

    public static ShardingEnvelope<Request> envelope(ProcessId receiver, Request.Wire request) {
        return new ShardingEnvelope<>(receiver.hash().toHex(), request);
    }
}
