package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.PenguinProject;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The database or a node stands still for a while and goes on, with a project under way. What the database kept people from
 * costs nobody; a node that stood still cannot be told from a silent one, and its participants pay what silence costs.
 */
@Tag("cassandra")
@Tag("alone")
class StallTest {
    private static final PhaseTimes PHASES = PhaseTimes.each(40_000);

    /** The node that this test asks is not stopped. It is the youngest: the oldest places the shards, and has most to lose. */
    static final int ASKED = 2;

    static final int DATABASE = -1;

    /** The nodes' data have fresh truth for two attempts more; rounds are short beside stalls. */
    private static final int ROUNDS = 8;

    /** The round in which a node falls silent, and the one in which it is not yet back. */
    private static final int ROUNDS_MISSED = 2;

    /** One in so many parts of a stake is what silence costs once (PROJ-12). */
    private static final long SILENCE_PARTS = 100;

    @TempDir
    private Path folder;

    /** @param who a node, or {@link #DATABASE} */
    record Stall(int who, long seconds) {}

    @Test
    void aNodeThatStoodStillWorksAgainAndNobodyElsePaysForIt() throws Exception {
        run(folder, "stall_node", List.of(new Stall(1, 5), new Stall(0, 20)));
    }

    @Test
    void aProjectOfTrainOutlivesStallsOfTheDatabaseAndOfANode() throws Exception {
        CassandraServer cassandra = TestCassandra.shared();
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, cassandra, "stall_train", true);
                var stranger = new Local()) {
            String gateway = "127.0.0.1:" + cluster.gateways.get(ASKED);
            var project =
                    PenguinProject.create(folder, cluster.network(""), gateway, ROUNDS, PHASES.commitMillis() / 1_000);
            String made = outlive(
                    cluster, cassandra, stranger, project.id(), List.of(new Stall(DATABASE, 5), new Stall(0, 20)));
            assertThat(made).as("the stalls hit a running project").doesNotContain("after " + ROUNDS + " rounds");
            project.requireDelivered(client(cluster, stranger), gateway);
        }
    }

    /** @return what stood still, for how long, and after how many rounds */
    static String run(Path folder, String keyspace, List<Stall> stalls) throws Exception {
        CassandraServer cassandra = TestCassandra.shared();
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, cassandra, keyspace, true);
                var stranger = new Local()) {
            ProcessId project = new TinyProject(ROUNDS, 4, 3, PHASES)
                    .found(client(cluster, stranger), TinyProject.owner(cluster.network("")));
            return outlive(cluster, cassandra, stranger, project, stalls);
        }
    }

    private static NetworkClient client(ThreeNodes cluster, Local stranger) {
        return stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(ASKED)));
    }

    private static String outlive(
            ThreeNodes cluster, CassandraServer cassandra, Local stranger, ProcessId project, List<Stall> stalls)
            throws Exception {
        NetworkClient client = client(cluster, stranger);
        Map<Identity, Integer> stopped = new HashMap<>();
        List<String> made = new ArrayList<>();
        try (var course = new Course(client, project)) {
            course.await(course.training, 60, cluster::report);
            for (Stall stall : stalls) {
                made.add(stall.seconds() + " s after " + course.published.size() + " rounds");
                if (stall.who() == DATABASE) {
                    stop(cassandra.pid(), stall.seconds());
                    // So that the next stall does not just make this one longer.
                    cluster.answerAgain(stranger, -1, System.nanoTime(), asked -> List.of(asked.project(project)));
                } else {
                    stop(cluster.nodes.get(stall.who()).pid(), stall.seconds());
                    var keys = cluster.keys(stall.who());
                    keys.names().forEach(name -> stopped.merge(keys.signer(name).identity(), 1, Integer::sum));
                }
                cluster.wholeAgain();
            }
            assertThat(course.await(course.over, 600, cluster::report)).isEmpty();
            assertThat(course.published).hasSize(ROUNDS);
        }
        var state =
                (ProjectState.Founded) Local.await(client.project(project), 60).state();
        state.roster().forEach((key, member) -> {
            int times = ROUNDS_MISSED * stopped.getOrDefault(key.identity(), 0);
            Amount most = member.stake().plus(member.charged()).share(times, SILENCE_PARTS);
            assertThat(member.charged())
                    .as("charged of %s, which was to miss %s rounds at most", key, times)
                    .isLessThanOrEqualTo(most);
        });
        TinyProject.requireCommitteeChargedNoneBut(client, stopped.keySet());
        var logs = new StringBuilder();
        for (String name : ThreeNodes.NAMES) {
            logs.append(cluster.log(name));
        }
        assertThat(cluster.nodes.get(ASKED).said("rejoining"))
                .as("removals of the node that never paused:%n%s", logs)
                .isZero();
        assertThat(cluster.metrics(ASKED))
                .containsPattern("(?m)^autonet_atn_total\\{flow=\"staked\"} [1-9]")
                .containsPattern("(?m)^autonet_atn_total\\{flow=\"earned\"} [1-9]");
        return String.join(", ", made);
    }

    private static void stop(long pid, long seconds) throws Exception {
        Forked.signal(pid, "STOP");
        try {
            new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
        } finally {
            Forked.signal(pid, "CONT");
        }
    }
}
