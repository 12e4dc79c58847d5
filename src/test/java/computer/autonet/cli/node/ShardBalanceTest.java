package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.v1.ClusterMember;
import computer.autonet.v1.GetClusterResponse;
import computer.autonet.v1.HostedShard;
import org.junit.jupiter.api.Test;

/** NODE-13: what {@code cluster rebalance} waits for. */
class ShardBalanceTest {
    private final ShardBalance balance = new ShardBalance();
    private final GetClusterResponse.Builder cluster = GetClusterResponse.newBuilder();

    private ClusterMember.Builder member(String name, String status) {
        return cluster.addMembersBuilder()
                .setName(name)
                .setAddress(name)
                .setStatus(status)
                .setReachable(true)
                .setHosts(true);
    }

    private void host(String kind, String node, int shards) {
        for (int shard = 0; shard < shards; shard++) {
            cluster.addShards(HostedShard.newBuilder().setKind(kind).setAddress(node));
        }
    }

    @Test
    void withinOneIsEvenAndGatewaysTakeNone() {
        member("a", "up");
        member("b", "up");
        member("g", "up").setHosts(false);
        host("account", "a", 8);
        host("account", "b", 8);
        host("project", "b", 1);
        assertThat(balance.missing(cluster.build())).isEmpty();
    }

    @Test
    void aMemberThatCameGetsItsShareAndWhatIsOnItsWayStillCounts() {
        member("a", "up");
        member("b", "up");
        member("c", "up");
        host("account", "a", 8);
        host("account", "b", 8);
        assertThat(balance.missing(cluster.build())).containsExactly("5 shards yet to move (account 5)");
        cluster.clearShards();
        host("account", "a", 5);
        host("account", "b", 5);
        host("account", "c", 5);
        assertThat(balance.missing(cluster.build())).containsExactly("1 shard yet to move (account 1)");
        cluster.clearShards();
        assertThat(balance.missing(cluster.build()))
                .as("nobody told where they are")
                .hasSize(1);
    }

    @Test
    void whoLeavesGivesAllAwayAndWhoDoesNotAnswerOrComesIsWaitedFor() {
        member("a", "up");
        member("b", "leaving");
        member("c", "weaklyup");
        member("d", "up").setReachable(false);
        host("task", "a", 1);
        host("task", "b", 1);
        assertThat(balance.missing(cluster.build()))
                .containsExactly(
                        "c has not joined yet", "d does not answer the others", "1 shard yet to move (task 1)");
    }
}
