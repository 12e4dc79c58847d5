package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.client.Trust;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Namespaces;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.TlsFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a database that asks who calls, over TLS (NODE-08). */
@Tag("cassandra")
@Tag("alone")
class GuardedDatabaseTest {
    /** Whom Cassandra makes at its first start. */
    private static final String FIRST = "cassandra";

    private static final String STORE_PASSWORD = "store";

    @TempDir
    private static Path folder;

    private static Process database;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        var authority = TlsAuthority.create(folder.resolve("authority"), "databases");
        Path own = folder.resolve("database.tls");
        authority.issue(own, "database", List.of("127.0.0.1"), Duration.ofDays(1));
        Path store = folder.resolve("database.p12");
        try (OutputStream out = Files.newOutputStream(store)) {
            TlsFiles.store(own, STORE_PASSWORD.toCharArray()).store(out, STORE_PASSWORD.toCharArray());
        }
        port = Local.freePort();
        Path data = Files.createDirectory(folder.resolve("database"));
        List<String> line = CassandraServer.command(
                TestCassandra.library().toAbsolutePath(), data, port, List.of(Local.freePort()));
        line.add(1, "-Dcassandra.config.allow_system_properties=true");
        Map.of(
                        "authenticator",
                        "PasswordAuthenticator",
                        "authorizer",
                        "CassandraAuthorizer",
                        "client_encryption_options.enabled",
                        "true",
                        "client_encryption_options.keystore",
                        store + "",
                        "client_encryption_options.keystore_password",
                        STORE_PASSWORD)
                .forEach((key, value) -> line.add(1, "-Dcassandra.settings." + key + "=" + value));
        database = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("log.txt").toFile())
                .start();
        long deadline = Patience.until(120);
        while (!Files.readString(data.resolve("log.txt")).contains("Created default superuser role")) {
            assertThat(database.isAlive() && System.nanoTime() < deadline)
                    .as(Files.readString(data.resolve("log.txt")))
                    .isTrue();
            Thread.sleep(200);
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (database != null) {
            database.destroyForcibly().waitFor();
        }
    }

    private static String[] node(String user, String password, Path authorities) throws IOException {
        Path config = SingleNode.config(folder, "one", 0, 0);
        Path file = Files.writeString(folder.resolve("database.password"), password + "\n");
        Files.writeString(config, """

                autonet {
                  journal = cassandra
                  cluster.seeds = []
                  cassandra {
                    contact-points = ["127.0.0.1:%d"]
                    username = "%s"
                    password-file = "%s"
                    ca = "%s"
                  }
                }
                """.formatted(port, user, file, authorities), StandardOpenOption.APPEND);
        return new String[] {"node", "--config", config + ""};
    }

    /** Somebody on the same network who has the genesis file and the authority's certificate, but no password. */
    @Test
    void node08AStrangerOnTheSameNetworkStaysOut() throws Exception {
        assumeTrue(Namespaces.permitted(), "left out: this machine does not permit network namespaces (ip netns add)");
        try (Namespaces lan = Namespaces.make()) {
            String[] stranger = node("", "", folder.resolve("authority/ca.crt"));
            Files.writeString(
                    Path.of(stranger[2]),
                    "autonet.cassandra { contact-points = [\"" + lan.relay(port) + "\"], verify-hosts = false }\n",
                    StandardOpenOption.APPEND);
            try (Forked node = Forked.start(folder.resolve("stranger.txt"), lan.stranger(), stranger)) {
                assertThat(node.status(60)).as(node.text()).isEqualTo(2);
                assertThat(node.text()).contains("DATABASE_REFUSED: ", "autonet.cassandra.username is empty");
            }
        }
    }

    @Test
    void node08ANodeLogsInAndIsToldWhyItCannot() throws Exception {
        Path authorities = folder.resolve("authority/ca.crt");
        assertThat(SingleNode.refused(node("", "", authorities)))
                .contains("DATABASE_REFUSED: ", "autonet.cassandra.username is empty");
        assertThat(SingleNode.refused(node(FIRST, "wrong", authorities)))
                .contains("DATABASE_REFUSED: ", "password are incorrect");
        TlsAuthority.create(folder.resolve("other"), "other");
        assertThat(SingleNode.refused(node(FIRST, FIRST, folder.resolve("other/ca.crt"))))
                .contains("DATABASE_REFUSED: ", "unable to find valid certification path");
        // All that the guide has an administrator do.
        try (CqlSession first = CqlSession.builder()
                .addContactPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .withLocalDatacenter(CassandraServer.DATACENTER)
                .withAuthCredentials(FIRST, FIRST)
                .withSslContext(Trust.in(authorities))
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                        .build())
                .build()) {
            first.execute("CREATE ROLE autonet WITH LOGIN = true AND PASSWORD = 'secret'");
            first.execute("GRANT CREATE ON ALL KEYSPACES TO autonet");
        }
        try (Forked node =
                Forked.start(folder.resolve("node.txt"), List.of(), node("autonet", "secret", authorities))) {
            node.awaitWords("joined", 60);
            node.terminate();
            assertThat(node.status(60)).as(node.text()).isZero();
        }
    }
}
