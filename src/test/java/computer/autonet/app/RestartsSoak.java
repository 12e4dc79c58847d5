package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database of three nodes whose operator restarts one after the other, with a project and payments under way. The seed says which
 * node is first.
 */
@Tag("soak")
class RestartsSoak {
    private static final PhaseTimes PHASES = PhaseTimes.each(40_000);

    /** The nodes' data have fresh truth for two attempts more. */
    private static final int ROUNDS = 8;

    @TempDir
    private Path trials;

    @Test
    void jrn18NobodyIsChargedAndNothingIsLostWhileTheNodesOfTheDatabaseRestartOneByOne() throws Exception {
        Campaign.run("restarts", seed -> restart(trials.resolve(seed + ""), (int) seed));
    }

    private static String restart(Path folder, int seed) throws Exception {
        List<CassandraServer> ring = TestCassandra.ring(folder.resolve("database"));
        List<Long> answeredMillis = new ArrayList<>();
        String places =
                ring.stream().map(server -> "127.0.0.1:" + server.port()).collect(Collectors.joining(","));
        var here = ThreeNodes.Place.LENIENT;
        try (ThreeNodes cluster = ThreeNodes.start(folder, places, "ring", List.of(here, here, here), true);
                var stranger = new Local()) {
            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get(0));
            NetworkClient client = stranger.client(gateway);
            ProcessId project =
                    new TinyProject(ROUNDS, 4, 3, PHASES).found(client, TinyProject.owner(cluster.network("")));
            var payments = new Payments(client, cluster.keys(0).signer("proposer"));
            try (var course = new Course(client, project)) {
                course.await(course.training, 60, cluster::report);
                for (int turn = 0; turn < ring.size(); turn++) {
                    CassandraServer server = ring.get(Math.floorMod(seed + turn, ring.size()));
                    payments.await(payments.count() + 20, 60);
                    server.stop();
                    payments.await(payments.count() + 20, 60);
                    server.startAgain();
                    Duration answered = cluster.answerAgain(stranger, -1, System.nanoTime(), Payments::payees);
                    answeredMillis.add(answered.toMillis());
                }
                assertThat(course.await(course.over, 240, cluster::report)).isEmpty();
                assertThat(course.published).hasSize(ROUNDS);
            }
            payments.stop();
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    List.of(payments));
            TinyProject.requireChargedNoneBut(client, project, Set.of());
            for (Forked node : cluster.nodes) {
                assertThat(node.text()).doesNotContain("has left", "is gone", "cut off");
            }
            return "all answered " + answeredMillis + " ms after a node was back";
        } finally {
            for (CassandraServer server : ring) {
                server.kill();
            }
        }
    }
}
