package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LEASE-10 with real nodes. */
@Tag("cassandra")
@Tag("alone")
class OwnIdentitiesTest {
    private static final long START_SECONDS = 90;

    @TempDir
    private Path folder;

    @Test
    void lease10ASecondNodeWithTheSameKeystoreIsRefusedAndToldWhereTheFirstRunsAndTheFirstStartsAgainAfterAKill()
            throws Exception {
        int port = Local.freePort();
        String config = SingleNode.config(folder, "one", port, port) + "";
        String[] first = arguments(config, "data-one", port);
        try (Forked node = Forked.start(folder.resolve("first.txt"), List.of(), first)) {
            node.await("joined", START_SECONDS);
            assertThat(SingleNode.refused(arguments(config, "data-two", 0)))
                    .startsWith("IDENTITY_IN_USE: the node at 127.0.0.1:" + port + " acts as '")
                    .hasLineCount(1);
            assertThat(node.text()).doesNotContain("has joined");
            node.kill();
        }
        try (Forked again = Forked.start(folder.resolve("again.txt"), List.of(), first)) {
            again.await("joined", START_SECONDS);
        }
    }

    private String[] arguments(String config, String data, int port) throws Exception {
        return new String[] {
            "node",
            "--config",
            config,
            "--data-dir",
            folder.resolve(data) + "",
            "--cluster-port",
            port + "",
            "--journal",
            "cassandra",
            "--cassandra-contact-points",
            "127.0.0.1:" + TestCassandra.shared().port(),
            "--cassandra-keyspace",
            "own_identities",
            "--keystore-file",
            folder.resolve("one/a.p12") + "",
            "--keystore-password-file",
            folder.resolve("one/a.password") + ""
        };
    }
}
