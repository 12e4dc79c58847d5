package computer.autonet.cli.node;

import static computer.autonet.cli.node.NodeCommandTest.awaitPattern;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestCassandra;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What two nodes say of each other on the command line. */
@Tag("cassandra")
@Tag("alone")
class TwoNodesTest {
    private static final long LIMIT_SECONDS = 90;

    @TempDir
    private Path folder;

    private Path config() throws Exception {
        int port = Local.freePort();
        return Files.writeString(
                SingleNode.config(folder, "one", port, port),
                "autonet { journal = cassandra, cassandra { keyspace = two_%d, contact-points = [\"127.0.0.1:%d\"] } }"
                        .formatted(port, TestCassandra.shared().port()),
                StandardOpenOption.APPEND);
    }

    private Forked fork(Path config) throws IOException {
        return Forked.start(folder.resolve("first.txt"), List.of(), "node", "--config", config.toString());
    }

    /** Longer away than the others wait, as a machine that sleeps. */
    @Test
    void node02_aNodeThatTheOthersGaveUpSaysSoInALineAndJoinsThemAgain() throws Exception {
        Path config = config();
        try (Forked founder = fork(config)) {
            founder.await("joined", LIMIT_SECONDS);
            try (Forked second = second(config)) {
                second.awaitWords("\"event\":\"joined\",\"up\":2}", LIMIT_SECONDS);
                second.suspend();
                awaitPattern(founder, "(?m)^cluster    node second \\(127.0.0.1:\\d+\\) is gone, 1 up$");
                second.resume();
                awaitPattern(second, "(?s)\"event\":\"cut off\".*\"event\":\"joined\",\"up\":2");
                awaitPattern(founder, "(?s) is gone, 1 up\n.* has joined, 2 up\n");
                second.terminate();
                assertThat(second.status(LIMIT_SECONDS)).as(second.text()).isZero();
                assertThat(second.text()).contains("\"event\":\"stopped\"").doesNotContain("INTERNAL", "\tat ");
            }
        }
    }

    @Test
    void node09_membersAreToldInALineEachAndLibrariesWarnInTheLogFile() throws Exception {
        Path config = config();
        try (Forked founder = fork(config)) {
            founder.await("joined", LIMIT_SECONDS);
            try (Forked second = second(config)) {
                second.awaitWords("\"event\":\"joined\",\"up\":2}", LIMIT_SECONDS);
                assertThat(founder.await("cluster    node second (", LIMIT_SECONDS))
                        .endsWith("has joined, 2 up");
                second.kill();
            }
            awaitPattern(founder, "(?m)^cluster    node second \\(127.0.0.1:\\d+\\) is gone, 1 up$");
            assertThat(founder.text())
                    .containsPattern("node second \\(127.0.0.1:\\d+\\) does not answer, 1 of 2 within reach")
                    .doesNotContain("ERROR", "pekko", "Exception");
            // Only that it cannot answer for processes which the other node hosted, until it hosts them itself.
            assertThat(founder.text()
                            .lines()
                            .dropWhile(line -> !line.startsWith("joined"))
                            .filter(line -> line.contains("WARN")))
                    .allSatisfy(line -> assertThat(line).containsAnyOf("this node does not serve", "this node serves"));
            assertThat(Files.readString(folder.resolve("data-one").resolve("node.log")))
                    .contains("WARN", "SplitBrainResolver");
        }
    }

    /** A second node of the first one's network, which tells in JSON. */
    private Forked second(Path config) throws IOException {
        return Forked.start(
                folder.resolve("second-" + System.nanoTime() + ".txt"),
                List.of(),
                "node",
                "--config",
                config + "",
                "--name",
                "second",
                "--cluster-port",
                "0",
                "--data-dir",
                folder.resolve("data-second") + "",
                "--json");
    }

    @Test
    void node02_aNodeThatIsToldToStopLeavesItsClusterInsteadOfBeingMissed() throws Exception {
        Path config = config();
        try (Forked founder = fork(config)) {
            founder.await("joined", LIMIT_SECONDS);
            try (Forked second = second(config)) {
                second.awaitWords("\"event\":\"joined\",\"up\":2}", LIMIT_SECONDS);
                second.terminate();
                assertThat(second.status(LIMIT_SECONDS)).isZero();
                assertThat(second.text()).contains("\"event\":\"stopped\"}").doesNotContain("is gone", "has left");
            }
            awaitPattern(founder, "(?m)^cluster    node second \\(127.0.0.1:\\d+\\) has left, 1 up$");
        }
    }
}
