package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import computer.autonet.testkit.TlsFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** NODE-13 to NODE-16: who is in a cluster, who cannot come in, who only passes calls on, and how one leaves. */
@Tag("cassandra")
@Tag("alone")
class MembersTest {
    private static final Pattern SERIES = Pattern.compile("\\b(?:autonet|jvm|process)_[a-z_]+");
    private static final long STAY_OUT_SECONDS = 60;

    @TempDir
    private Path folder;

    @Test
    void strangersStayOutCertificatesAreReplacedAndANodeIsDrained() throws Exception {
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), "members", false)) {
            cluster.whole();
            assertThat(members(cluster, 0)).containsExactlyInAnyOrder("a", "b", "c");

            leases(cluster);
            supervised(cluster);
            passedOn(cluster);

            // Same genesis, same database, same seeds; but a certificate of somebody else, or none.
            TlsAuthority.create(folder.resolve("other"), "other")
                    .issue(folder.resolve("other-node"), "d", List.of("d"), Duration.ofDays(1));
            try (Forked foreign =
                            stranger(cluster, "d", folder.resolve("other-node").toString());
                    Forked plain = stranger(cluster, "e", "")) {
                staysOut(foreign);
                staysOut(plain);
            }
            assertThat(members(cluster, 1)).containsExactlyInAnyOrder("a", "b", "c");

            BigInteger before = shown(cluster, 0);
            assertThat(Main.run("network", "certify", "--network", cluster.network("") + "", "--node", "a"))
                    .isZero();
            long deadline = Patience.until(120);
            while (shown(cluster, 0).equals(before)) {
                Patience.pauseBefore(deadline, "the new certificate");
            }
            // Those who meet anew meet with it.
            cluster.nodes.get(1).kill();
            assertThat(Printed.by("cluster", "show", "--config", cluster.settings(0) + ""))
                    .as("it answers while a member does not")
                    .satisfiesAnyOf(
                            shown -> assertThat(shown).containsPattern("kinds not fully counted.*account"),
                            shown -> assertThat(shown)
                                    .as("removed before it was asked")
                                    .doesNotContainPattern("(?m)^ +b .* true "));
            // LEASE-08: it finds them by their leases where no seed is left.
            Files.writeString(
                    cluster.settings(1),
                    "autonet.cluster.seeds = [\"127.0.0.1:" + Local.freePort() + "\"]\n",
                    StandardOpenOption.APPEND);
            cluster.again(1);
            even(cluster);

            assertThat(Main.run("cluster", "drain", "--config", cluster.settings(2) + ""))
                    .isZero();
            assertThat(cluster.nodes.get(2).status(1)).isZero();
            assertThat(cluster.nodes.get(2).text()).containsSubsequence("hands off blob fragments", "stopped");
            awaitGone(cluster, "c");
        }
    }

    private static void awaitGone(ThreeNodes cluster, String name) throws IOException {
        long deadline = Patience.until(60);
        while (members(cluster, 0).contains(name)) {
            Patience.pauseBefore(deadline, name + " has gone");
        }
    }

    private static List<String> members(ThreeNodes cluster, int asked) throws IOException {
        String printed = Printed.by("cluster", "show", "--json", "--config", cluster.settings(asked) + "");
        JsonNode report = new ObjectMapper().readTree(printed);
        return report.findValuesAsText("name");
    }

    /** NODE-13: a node knows the leases of all, and how old they are. */
    private static void leases(ThreeNodes cluster) throws IOException {
        String settings = cluster.settings(1) + "";
        JsonNode leases = new ObjectMapper()
                .readTree(Printed.by("cluster", "leases", "--json", "--config", settings))
                .get("leases");
        assertThat(leases).isNotEmpty().allSatisfy(lease -> {
            assertThat(lease.get("node").asText()).isIn(ThreeNodes.NAMES);
            assertThat(lease.get("epoch").asLong()).isPositive();
            assertThat(lease.get("renewedMillis").asLong()).isLessThan(10_000);
        });
    }

    /** NODE-13: the one that came back has its share again, and it is told from where. */
    private static void even(ThreeNodes cluster) throws IOException {
        JsonNode report = withShards(
                shards -> shards.findValuesAsText("kind").contains("account"),
                "cluster",
                "rebalance",
                "--json",
                "--config",
                cluster.settings(0) + "");
        Map<String, List<Integer>> kinds = new TreeMap<>();
        report.get("shards")
                .forEach(row -> kinds.computeIfAbsent(row.get("kind").asText(), kind -> new ArrayList<>())
                        .add(row.get("after").asInt()));
        assertThat(kinds).as("%s", report).containsKey("account").allSatisfy((kind, shards) -> {
            int all = shards.stream().mapToInt(i -> i).sum();
            assertThat(shards).allMatch(count -> count <= (all + 2) / 3);
        });
        JsonNode accounts = withShards(
                shards -> !shards.isEmpty(),
                "cluster",
                "shards",
                "--kind",
                "account",
                "--json",
                "--config",
                cluster.settings(1) + "");
        assertThat(accounts.findValuesAsText("node")).isNotEmpty().isSubsetOf(ThreeNodes.NAMES);
        assertThat(accounts.findValuesAsText("shard")).doesNotHaveDuplicates();
    }

    /** Asks again while the shards looked for are on their way, and so nowhere: they still move for nodes to be even over all kinds. */
    private static JsonNode withShards(Predicate<JsonNode> placed, String... command) throws IOException {
        long deadline = Patience.until(60);
        while (true) {
            JsonNode report = new ObjectMapper().readTree(Printed.by(command));
            if (placed.test(report.get("shards"))) {
                return report;
            }
            Patience.pauseBefore(deadline, "shards of accounts in " + report);
        }
    }

    /** NODE-15: what Kubernetes and Prometheus ask for. */
    private static void supervised(ThreeNodes cluster) throws Exception {
        String at = cluster.nodes.get(0).await("metrics", 10).strip().replace("/metrics", "");
        assertThat(get(at + "/alive").statusCode()).isEqualTo(200);
        // It tells what the last look found, and the first may have come too early.
        long deadline = Patience.until(60);
        while (!get(at + "/ready").body().equals("ready\n")) {
            Patience.pauseBefore(deadline, "it is ready");
        }
        assertThat(get(at + "/elsewhere").statusCode()).isEqualTo(404);
        String offered = cluster.metrics(0);
        for (String file : List.of("alerts.yaml", "dashboard.json")) {
            String asked = Files.readString(Path.of("deploy", "monitoring", file));
            assertThat(SERIES.matcher(asked).results().map(MatchResult::group))
                    // Only a node with a bridge has these: see BridgeNodeTest.
                    .filteredOn(series -> !series.startsWith("autonet_bridge_"))
                    .as("series in %s", file)
                    .isNotEmpty()
                    .allSatisfy(series -> assertThat(offered).contains("\n" + series));
        }
    }

    private static HttpResponse<String> get(String uri) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** NODE-16: a node that hosts nothing answers for those that do. */
    private void passedOn(ThreeNodes cluster) throws Exception {
        int port = Local.freePort();
        int http = Local.freePort();
        Path settings = settings(
                cluster,
                "g",
                "gateway.port = " + port + ", http.port = " + http + ", cluster.hosts = false, operator.port = "
                        + Local.freePort());
        try (Forked gateway = start(settings);
                var stranger = new Local()) {
            gateway.await("joined", 60);
            var owner = TinyProject.owner(cluster.network(""));
            var client = stranger.client(stranger.gateway("127.0.0.1", port));
            var account = ProcessId.owned(
                    Kind.ACCOUNT,
                    Local.await(client.network(), 60).id(),
                    owner.identity().address());
            var gift = new AccountCommand.Transfer(Hash.digest("somebody"), Amount.ofTokens(1));
            assertThat(Local.await(client.submit(owner, account, gift), 60)).isNotNull();
            assertThat(members(cluster, 0)).containsExactlyInAnyOrder("a", "b", "c", "g");
            assertThat(Printed.by("cluster", "show", "--config", cluster.settings(0) + ""))
                    .containsPattern("g +127\\.0\\.0\\.1:\\d+ +gateway +up");
            assertThat(Main.run("cluster", "show", "--config", settings.toString()))
                    .as("a gateway does not know who hosts what")
                    .isEqualTo(2);
            countedByKindAndShard(cluster);
            shownToAll("http://127.0.0.1:" + http + "/v1/ListMembers");
            gateway.terminate();
            assertThat(gateway.status(60)).isZero();
        }
        awaitGone(cluster, "g");
    }

    private static void countedByKindAndShard(ThreeNodes cluster) throws Exception {
        var counted = Pattern.compile("autonet_shard_entities\\{kind=\"account\",shard=\"\\d+\"} [1-9]");
        long deadline = Patience.until(60);
        while (!counted.matcher(cluster.metrics(0) + cluster.metrics(1) + cluster.metrics(2))
                .find()) {
            Patience.pauseBefore(deadline, "a node counts an account");
        }
    }

    /** GATE-27, at a node that hosts nothing. */
    private static void shownToAll(String uri) throws Exception {
        long deadline = Patience.until(60);
        JsonNode members;
        do {
            Patience.pauseBefore(deadline, "somebody hosts a shard");
            members = new ObjectMapper().readTree(get(uri).body()).get("members");
        } while (members.findValues("shards").stream().mapToInt(JsonNode::asInt).sum() == 0);
        assertThat(members.findValuesAsText("name")).containsExactlyInAnyOrder("a", "b", "c", "g");
        assertThat(members.findValues("hosting")).hasSize(4);
        assertThat(members)
                .filteredOn(member -> member.get("name").asText().equals("g"))
                .allMatch(member -> member.at("/hosting/shards").asInt() == 0);
    }

    /** Those of a fourth node, like the third's. */
    private Path settings(ThreeNodes cluster, String name, String more) throws IOException {
        Path settings = folder.resolve(name + ".conf");
        Files.writeString(
                settings,
                Files.readString(cluster.settings(2))
                                .replace("name = \"c\"", "name = \"" + name + "\"")
                                .replace("data-c", "data-" + name)
                                .replace("port = " + cluster.clusterPorts.get(2), "port = 0")
                                .replace("port = " + cluster.gateways.get(2), "port = 0")
                                .replaceAll("operator.port = .*", "operator.port = 0")
                                .replace("/c.p12", "/" + name + ".p12")
                                .replace("/c.password", "/" + name + ".password")
                        + "\nautonet { " + more + " }\n");
        return settings;
    }

    private Forked start(Path settings) throws IOException {
        return Forked.start(
                folder.resolve(settings.getFileName() + "-" + System.nanoTime() + ".txt"),
                List.of(),
                "node",
                "--config",
                settings.toString());
    }

    private Forked stranger(ThreeNodes cluster, String name, String tls) throws IOException {
        Path settings = settings(cluster, name, "cluster.tls = \"" + tls + "\"");
        Files.writeString(
                settings,
                "pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes = 10s\n",
                StandardOpenOption.APPEND);
        return start(settings);
    }

    /** NODE-14. */
    private static void staysOut(Forked stranger) throws Exception {
        assertThat(stranger.status(STAY_OUT_SECONDS)).as(stranger.text()).isEqualTo(2);
        assertThat(stranger.text()).contains("SEEDS_UNREACHABLE").doesNotContain("joined");
    }

    /** The number of the certificate that a member shows to another. */
    private static BigInteger shown(ThreeNodes cluster, int node) throws IOException {
        var context = TlsFiles.of(cluster.network("c.tls"));
        try (var socket =
                (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", cluster.clusterPorts.get(node))) {
            socket.setSoTimeout(10_000);
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }
}
