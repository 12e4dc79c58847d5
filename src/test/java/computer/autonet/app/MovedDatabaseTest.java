package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.service.node.Node;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network goes on with another Cassandra, to which its keyspace was copied as docs/operate/backup.md says. */
@Tag("cassandra")
@Tag("alone")
class MovedDatabaseTest {
    private static final String KEYSPACE = "moved";

    @TempDir
    private Path folder;

    private Node node(CassandraServer database) throws Exception {
        return OneOnCassandra.node(OneOnCassandra.settings(folder, KEYSPACE, database.port()));
    }

    /** What {@code sstableloader} does, in a JVM with the flags of Cassandra's own. */
    private void load(Path table, int port, int nodePort) throws Exception {
        String name = table.getFileName().toString().replaceFirst("-.*", "");
        List<String> cassandra = CassandraServer.command(TestCassandra.library(), folder, port, List.of(nodePort));
        List<String> line = new ArrayList<>(cassandra.subList(0, cassandra.indexOf("-cp") + 2));
        line.addAll(List.of(
                "org.apache.cassandra.tools.BulkLoader",
                "--nodes=127.0.0.1",
                "--port=" + port,
                "--storage-port=" + nodePort,
                "--target-keyspace=" + KEYSPACE,
                "--target-table=" + name,
                table + ""));
        Path log = folder.resolve("loader.txt");
        Process loader = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(loader.waitFor(Patience.seconds(60), TimeUnit.SECONDS) && loader.exitValue() == 0)
                .as(name + ": " + Files.readString(log))
                .isTrue();
    }

    @Test
    void nothingIsLostWithAKeyspaceThatWasCopiedWhileNoNodeRan() throws Exception {
        Payments before;
        List<String> schema;
        Path was = folder.resolve("old");
        try (CassandraServer old = CassandraServer.start(TestCassandra.library(), was, 0)) {
            try (Node node = node(old)) {
                before = new Payments(node.client(), OneOnCassandra.ALICE, 1);
                before.await(200, 120);
                before.stop();
            }
            try (CqlSession session = old.session()) {
                schema = session.execute("DESCRIBE KEYSPACE " + KEYSPACE)
                        .map(row -> row.getString("create_statement"))
                        .all();
            }
        }
        int nodePort = Local.freePort();
        try (CassandraServer other = CassandraServer.start(
                TestCassandra.library(), folder.resolve("other"), Local.freePort(), List.of(nodePort))) {
            try (CqlSession session = other.session()) {
                schema.forEach(session::execute);
            }
            try (Stream<Path> tables = Files.list(was.resolve("data").resolve(KEYSPACE))) {
                for (Path table : tables.toList()) {
                    try (Stream<Path> files = Files.list(table)) {
                        if (files.anyMatch(file -> file.toString().endsWith("-Data.db"))) {
                            load(table, other.port(), nodePort);
                        }
                    }
                }
            }
            try (Node node = node(other)) {
                var after = new Payments(node.client(), OneOnCassandra.ALICE, 1);
                after.await(5, 120);
                after.stop();
                Payments.check(GatewayLogSource.of(node.api()), folder.resolve("whole"), List.of(before, after));
            }
        }
    }
}
