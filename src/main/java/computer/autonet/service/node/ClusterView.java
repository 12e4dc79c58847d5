package computer.autonet.service.node;

import computer.autonet.adapter.lease.CassandraLease;
import computer.autonet.adapter.lease.LeaseHolding;
import computer.autonet.adapter.lease.Leases;
import computer.autonet.client.NetworkClient;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.grpc.OperatorEndpoint;
import computer.autonet.process.access.FollowedLaws;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.service.settings.Settings;
import computer.autonet.v1.ClusterMember;
import computer.autonet.v1.GetClusterResponse;
import computer.autonet.v1.HeldLease;
import computer.autonet.v1.HostedShard;
import io.grpc.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;

/** A node's cluster as its operator sees it: who is in it, who hosts and holds what, and how far readers are behind (NODE-13). */
record ClusterView(ActorSystem<?> system, ProcessRegions regions, FollowedLaws laws, NetworkClient client)
        implements OperatorEndpoint.ClusterNode {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Override
    public CompletionStage<GetClusterResponse> cluster() {
        if (!regions.hosts(system)) {
            throw Problem.of(
                    Status.Code.FAILED_PRECONDITION,
                    "HOSTS_NOTHING",
                    "this node is a gateway and does not know where processes are",
                    "ask a node with autonet.cluster.hosts = true");
        }
        CurrentClusterState state = Cluster.get(system).state();
        Set<Member> silent = state.getUnreachable();
        List<ClusterMember> members = StreamSupport.stream(state.getMembers().spliterator(), false)
                .sorted(Comparator.comparing(Member::upNumber))
                .map(member -> ClusterMember.newBuilder()
                        .setName(name(member))
                        .setAddress(place(member.address()))
                        .setStatus(member.status().toString().toLowerCase(Locale.ROOT))
                        .setReachable(!silent.contains(member))
                        .setVersion(member.appVersion().version())
                        .setHosts(regions.hosts(member))
                        .build())
                .toList();
        var answer = GetClusterResponse.newBuilder()
                .addAllMembers(members)
                .setLawLagMillis(laws.lag().toMillis());
        return regions.census(PATIENCE)
                .thenAccept(census -> {
                    census.shards().forEach(shard -> answer.addShards(shard(shard)));
                    census.unanswered().forEach(kind -> answer.addUnansweredKinds(kind.label()));
                })
                .thenCompose(done -> leases())
                .thenAccept(leases -> answer.addAllLeases(
                        leases.stream().map(ClusterView::lease).toList()))
                .thenCompose(done -> certifiedMillis())
                .thenApply(certified -> certified
                        .map(millis -> answer.setCertifiedLagMillis(Math.max(1, System.currentTimeMillis() - millis)))
                        .orElse(answer)
                        .build());
    }

    /** On an embedded journal there is no other node that could hold any. */
    private CompletionStage<List<LeaseHolding>> leases() {
        return system.settings().config().getString("autonet.journal").equals("embedded")
                ? CompletableFuture.completedFuture(Leases.get(system).holdings())
                : CassandraLease.holdings((ExtendedActorSystem) Adapter.toClassic(system));
    }

    /** Whoever asks where processes are may do so because some do not answer, and the committee is one. */
    private CompletionStage<Optional<Long>> certifiedMillis() {
        return client.committee()
                .thenApply(seen -> seen.state().certification().last().map(SignedCertificate::atMillis))
                .toCompletableFuture()
                .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(unanswered -> Optional.empty());
    }

    private static HeldLease lease(LeaseHolding holding) {
        return HeldLease.newBuilder()
                .setName(holding.lease())
                .setAddress(place(holding.owner()))
                .setEpoch(holding.epoch())
                .setRenewedMillis(holding.renewed().toMillis())
                .build();
    }

    private static HostedShard shard(ProcessRegions.HostedShard shard) {
        return HostedShard.newBuilder()
                .setKind(shard.kind().label())
                .setShard(shard.shard())
                .setAddress(place(shard.node()))
                .setProcesses(shard.processes())
                .build();
    }

    /** As its settings call it; empty where they do not. */
    static String name(Member member) {
        return member.getRoles().stream()
                .filter(role -> role.startsWith(Settings.NAME_ROLE))
                .findFirst()
                .map(role -> role.substring(Settings.NAME_ROLE.length()))
                .orElse("");
    }

    /** RETAIN-08: the longest retention time of this node and the members, because a deletion waits for all of them. */
    static Duration longestRetention(Duration own, Set<String> memberRoles) {
        return Duration.ofMillis(memberRoles.stream()
                .filter(role -> role.startsWith(Settings.RETENTION_ROLE))
                .mapToLong(role -> Long.parseLong(role.substring(Settings.RETENTION_ROLE.length())))
                .reduce(own.toMillis(), Math::max));
    }

    static String place(Address address) {
        return place(address.hostPort());
    }

    private static String place(String hostPort) {
        return hostPort.replaceFirst("^.*@", "");
    }

    /** Ends the program by the way that a signal takes, whose hook does what the participants owe first. */
    @Override
    public void leave() {
        new Thread(() -> System.exit(0), "autonet-drain").start();
    }
}
