package computer.autonet.gateway;

import computer.autonet.process.host.ProcessRegions;
import computer.autonet.process.host.ProcessRegions.HostedShard;
import computer.autonet.v1.ListMembersResponse;
import computer.autonet.v1.NodeMember;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** The nodes of the cluster as everybody may see them: what each of them hosts, but not where it is reached (GATE-27). */
public final class ClusterMembers {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** Each look asks every node once for each kind of process. */
    private static final Duration KEPT = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final ProcessRegions regions;
    private final Function<Member, String> names;
    private final Supplier<Optional<NodeMember.Disk>> disk;
    private Optional<Look> last = Optional.empty();

    private record Look(long atNanos, CompletionStage<ListMembersResponse> found) {}

    /**
     * @param names as the settings of the nodes call them
     * @param disk of this node, as far as it is known
     */
    public ClusterMembers(
            ActorSystem<?> system,
            ProcessRegions regions,
            Function<Member, String> names,
            Supplier<Optional<NodeMember.Disk>> disk) {
        this.system = system;
        this.regions = regions;
        this.names = names;
        this.disk = disk;
    }

    /** What the last look found; all who ask meanwhile wait for the same one. */
    public synchronized CompletionStage<ListMembersResponse> list() {
        long now = System.nanoTime();
        Look look =
                last.filter(before -> now - before.atNanos() < KEPT.toNanos()).orElseGet(() -> new Look(now, look()));
        last = Optional.of(look);
        return look.found();
    }

    private CompletionStage<ListMembersResponse> look() {
        return regions.census(PATIENCE)
                .thenApply(census -> Optional.of(census.shards())
                        .filter(all -> census.unanswered().isEmpty()))
                .thenApply(this::told);
    }

    private ListMembersResponse told(Optional<List<HostedShard>> shards) {
        Cluster cluster = Cluster.get(system);
        CurrentClusterState state = cluster.state();
        Set<Member> silent = state.getUnreachable();
        var response = ListMembersResponse.newBuilder();
        StreamSupport.stream(state.getMembers().spliterator(), false)
                .sorted(Comparator.comparing(Member::upNumber))
                .forEach(member -> {
                    var one = response.addMembersBuilder()
                            .setName(names.apply(member))
                            .setStatus(member.status().toString().toLowerCase(Locale.ROOT))
                            .setReachable(!silent.contains(member))
                            .setVersion(member.appVersion().version());
                    shards.ifPresent(all -> one.setHosting(hosting(member, all)));
                    if (member.equals(cluster.selfMember())) {
                        disk.get().ifPresent(one::setDisk);
                    }
                });
        return response.build();
    }

    private static NodeMember.Hosting hosting(Member member, List<HostedShard> all) {
        List<HostedShard> own = all.stream()
                .filter(shard -> shard.node().equals(member.address()))
                .toList();
        return NodeMember.Hosting.newBuilder()
                .setShards(own.size())
                .setProcesses(own.stream().mapToInt(HostedShard::processes).sum())
                .build();
    }
}
