package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.PenguinProject;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "Restore after a total loss" of docs/operate/backup.md, with three nodes and a database. */
@Tag("cassandra")
@Tag("alone")
class DisasterTest {
    /** They go on when the first node is up, and the others have yet to start, and to train again what they have lost. */
    private static final PhaseTimes PHASES = PhaseTimes.each(300_000);

    /** As in a network of some age: entries name certificates, and those of the backup are too old to go on with (PROC-30). */
    private static final String SHORT_LEAD = "stamp-lead=30s";

    private static final long SECONDS = 240;

    /** More than can be published while a backup is written. */
    private static final int TRAIN_ROUNDS = 8;

    @TempDir
    private Path folder;

    @Test
    void audit11AProjectGoesOnAfterAllNodesAndTheirDatabaseAreLost() throws Exception {

        try (ThreeNodes cluster = ThreeNodes.lenient(folder, TestCassandra.shared(), "lost", true, SHORT_LEAD);
                var stranger = new Local()) {
            SigningKey owner = TinyProject.owner(cluster.network(""));
            String gateway = "127.0.0.1:" + cluster.gateways.get(0);
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            var before = new Payments(client, owner, 1);
            before.await(50, SECONDS);
            before.stop();
            ProcessId project = new TinyProject(2, 3, 3, PHASES).found(client, owner);
            try (var course = new Course(client, project)) {
                course.await(course.replay, SECONDS, cluster::report);
            }
            backUp(gateway);
            loseAndRestore(cluster, "found");

            var again = stranger.gateway("127.0.0.1", cluster.gateways.get(1));
            NetworkClient after = stranger.client(again);
            try (var course = new Course(after, project)) {
                assertThat(course.await(course.over, SECONDS, cluster::report)).isEmpty();
            }
            TinyProject.requireChargedNoneBut(after, project, Set.of());
            var since = new Payments(after, owner, 1);
            since.await(50, SECONDS);
            since.stop();
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(again, stranger.materializer())),
                    folder.resolve("export"),
                    List.of(before, since));
        }
    }

    @Test
    void audit11AProjectOfTrainGoesOnWithItsOwnersDataFromTheBackup() throws Exception {
        try (ThreeNodes cluster = ThreeNodes.lenient(folder, TestCassandra.shared(), "lost_train", true, SHORT_LEAD);
                var stranger = new Local()) {
            String gateway = "127.0.0.1:" + cluster.gateways.get(0);
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            var project = PenguinProject.create(
                    folder, cluster.network(""), gateway, TRAIN_ROUNDS, PHASES.commitMillis() / 1_000);
            try (var course = new Course(client, project.id())) {
                course.await(course.firstRound, SECONDS, cluster::report);
                backUp(gateway);
                assertThat(course.published)
                        .as("the backup is of a running project")
                        .hasSizeLessThan(TRAIN_ROUNDS);
            }
            loseAndRestore(cluster, "found_train");

            NetworkClient after = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(1)));
            try (var course = new Course(after, project.id())) {
                assertThat(course.await(course.over, SECONDS, cluster::report)).isEmpty();
            }
            TinyProject.requireChargedNoneBut(after, project.id(), Set.of());
            project.requireDelivered(after, gateway);
        }
    }

    private void backUp(String gateway) {
        assertThat(Main.run("backup", "--gateway=" + gateway, "--out=" + folder.resolve("backup")))
                .isZero();
    }

    private void loseAndRestore(ThreeNodes cluster, String keyspace) throws Exception {
        cluster.lose(keyspace);
        assertThat(Main.run("restore", folder.resolve("backup").toString(), "--config=" + cluster.settings(0)))
                .isZero();
        for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
            cluster.start(node);
        }
        cluster.whole();
    }
}
