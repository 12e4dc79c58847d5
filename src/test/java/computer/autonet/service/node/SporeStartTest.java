package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.audit.Spore;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Local;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new node takes from a spore, and what it asks of its operator. */
class SporeStartTest {
    private static final Config OWN = ConfigFactory.parseString("""
            autonet { gateway.port = 0, operator.port = -1 }
            pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes = 0s
            """);

    @TempDir
    private Path folder;

    private ServerSocket member;
    private SporeNote.Cluster cluster;

    @BeforeEach
    void describeACluster() throws IOException {
        member = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        TlsAuthority authority = TlsAuthority.create(folder.resolve("authority"), "network");
        authority.issue(folder.resolve("d.tls"), "d", List.of("d"), Duration.ofDays(1));
        Path withKey = Files.writeString(
                folder.resolve("both.pem"),
                Files.readString(folder.resolve("authority/ca.key"))
                        + Files.readString(folder.resolve("authority/ca.crt")));
        Config running = Settings.load(
                null,
                Map.of(
                        "journal", "cassandra",
                        "cassandra.contact-points", List.of("127.0.0.1:1"),
                        "cassandra.keyspace", "ours",
                        "cassandra.username", "nodes",
                        "cassandra.password-file", "secret-place",
                        "cassandra.ca", withKey.toString(),
                        "cluster.tls", folder.resolve("d.tls").toString(),
                        "gateway.tls", folder.resolve("d.tls").toString(),
                        "gateway.client-ca", withKey.toString()),
                Map.of());
        cluster = SharedSettings.describe(running, List.of("127.0.0.1:" + member.getLocalPort()));
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
    }

    private Map<String, Object> admitted() {
        return new HashMap<>(
                Map.of("cluster.tls", folder.resolve("d.tls").toString(), "cassandra.password-file", "password"));
    }

    private Config start(Map<String, Object> given) throws IOException {
        Path export = Files.createDirectories(folder.resolve("export"));
        Files.writeString(export.resolve("genesis.json"), "{}");
        Files.writeString(export.resolve("manifest.json"), "{}");
        Path spore = folder.resolve("network.spore");
        Spore.write(export, spore, SporeNote.newBuilder().setCluster(cluster).build(), true, bytes -> {});
        Map<String, Object> flags = new HashMap<>(given);
        flags.putAll(Map.of("from-spore", spore.toString(), "name", "d", "data-dir", folder + "/data"));
        return new SporeStart(
                        Settings.load(OWN, flags, Map.of()),
                        shared -> Settings.load(OWN.withFallback(shared), flags, Map.of()))
                .prepare(line -> {});
    }

    @Test
    void node23ASporeHasNoSecretAndSetsOnlyTheSharedSettings() throws IOException {
        assertThat(cluster.toString()).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE", "secret-place");
        cluster = cluster.toBuilder().putSettings("keystore.file", "elsewhere").build();
        Map<String, Object> flags = admitted();
        flags.put("cassandra.consistency", "QUORUM");
        Config config = start(flags).getConfig("autonet");

        assertThat(config.getString("cassandra.keyspace")).isEqualTo("ours");
        assertThat(config.getString("cassandra.consistency")).isEqualTo("QUORUM");
        assertThat(config.getString("keystore.file")).isEmpty();
        assertThat(config.getString("gateway.tls")).isEqualTo(config.getString("cluster.tls"));
        assertThat(Path.of(config.getString("gateway.client-ca"))).content().contains("BEGIN CERTIFICATE");
        Path genesis = Path.of(config.getString("genesis"));
        assertThat(genesis).hasContent("{}");
        assertThat(Settings.load(Settings.parseFile(genesis.resolveSibling("shared.conf")), Map.of(), Map.of())
                        .getStringList("autonet.cluster.seeds"))
                .isEqualTo(cluster.getMembersList());
    }

    @Test
    void node23BeforeAdmissionItNamesEveryStepAndWritesNothing() throws IOException {
        assertThatThrownBy(() -> start(Map.of()))
                .hasMessageContainingAll(
                        "NOT_ADMITTED: ",
                        "network certify --network NETWORK --node d --host 127.0.0.1",
                        "--cluster-tls",
                        "database user nodes",
                        "--cassandra-password-file");
        TlsAuthority.create(folder.resolve("other"), "other")
                .issue(folder.resolve("d.tls"), "d", List.of("d"), Duration.ofDays(1));
        assertThatThrownBy(() -> start(admitted())).hasMessageContaining("is not signed by the spore's CA");
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void node23ItServesNoPlaintextGatewayInANetworkThatHasTlsOnlyOnGateways() {
        cluster = cluster.toBuilder()
                .removeAuthorities(SharedSettings.CLUSTER_TLS)
                .build();
        assertThatThrownBy(() -> start(Map.of("cassandra.password-file", "password")))
                .hasMessageContainingAll("NOT_ADMITTED: ", "--gateway-tls");
    }

    @Test
    void node23ItIsNeverItsOwnSeedAndRefusesIfNoMemberAnswers() throws IOException {
        int own = Local.freePort();
        Map<String, Object> flags = admitted();
        flags.put("cluster.port", own);
        flags.put("cluster.seeds", List.of("127.0.0.1:" + own, cluster.getMembers(0)));
        assertThat(start(flags).getStringList("autonet.cluster.seeds")).containsExactly(cluster.getMembers(0));
        flags.put("cluster.seeds", List.of("127.0.0.1:" + own));
        assertThatThrownBy(() -> start(flags)).hasMessageContainingAll("NO_CLUSTER: ", "spore grow");

        member.close();
        assertThatThrownBy(() -> start(admitted())).hasMessageContainingAll("SEEDS_UNREACHABLE: ", "spore grow");
        cluster = SporeNote.Cluster.getDefaultInstance();
        assertThatThrownBy(() -> start(admitted())).hasMessageContainingAll("NO_CLUSTER: ", "spore make");
    }
}
