package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.service.node.Node;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network whose database is lost goes on in a new one, also when the restore itself was killed (JRN-16). */
@Tag("cassandra")
@Tag("alone")
class CassandraRestoreTest {
    @TempDir
    private Path folder;

    private Path settings(String keyspace) throws Exception {
        return OneOnCassandra.settings(folder, keyspace, TestCassandra.shared().port());
    }

    @Test
    void jrn16ADatabaseInUseIsRefusedAndAKilledRestoreIsRepeated() throws Exception {
        String backup = folder.resolve("backup") + "";
        Payments before;
        Path lost = settings("restore_lost");
        try (Node node = OneOnCassandra.node(lost)) {
            before = new Payments(node.client(), OneOnCassandra.ALICE, 1);
            before.await(200, 120);
            before.stop();
            Printed.by(
                    "backup",
                    "--out",
                    backup,
                    "--gateway",
                    "127.0.0.1:" + node.gateway().orElseThrow().getPort());
            Path second = Files.writeString(
                    folder.resolve("second.conf"),
                    Files.readString(lost) + "\nautonet.data-dir = \"" + folder.resolve("other") + "\"");
            assertThat(SingleNode.refused("restore", backup, "--config", second + ""))
                    .contains("\nJOURNAL_IN_USE: ");
        }
        Path found = settings("restore_found");
        try (Forked killed =
                Forked.start(folder.resolve("killed.txt"), List.of(), "restore", backup, "--config", found + "")) {
            killed.awaitWords("writing", 120);
            killed.kill();
        }
        assertThat(Main.run("restore", backup, "--config", found + "")).isZero();
        try (Node node = OneOnCassandra.node(found)) {
            var after = new Payments(node.client(), OneOnCassandra.ALICE, 1);
            after.await(5, 120);
            after.stop();
            Payments.check(GatewayLogSource.of(node.api()), folder.resolve("whole"), List.of(before, after));
        }
    }
}
