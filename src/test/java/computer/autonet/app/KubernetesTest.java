package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Guide;
import computer.autonet.testkit.Kubernetes;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.MetricsAdapter;
import computer.autonet.testkit.PacedRounds;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.PenguinProject;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** k8s/chart on a real Kubernetes: what a network outlives there (docs/operate). Each test goes on with the network of the one before. */
@Tag("kubernetes")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesTest {
    private static final String SPACE = "live";
    private static final int NODES = 3;
    private static final int MOST_NODES = 5;

    /** All that the digits have fresh truth for. */
    private static final int ROUNDS = 10;

    private static final int SENDERS = 64;

    /** Between a sender's payments. Three nodes then take most of two cores. */
    private static final long PAUSE_MILLIS = 1_000;

    /** The same while all nodes are replaced, and while there are more than three (docs/measurements.md). */
    private static final long LONG_PAUSE_MILLIS = Long.getLong("autonet.senders.pause-millis", 2_000);

    /** For 99 of 100 payments during a change; docs/measurements.md compares. */
    private static final Duration WRITE_BOUND = Duration.ofSeconds(5);

    /** So that two cores have time left for nodes that start. */
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(20);

    private static final long BETWEEN_LOOKS_SECONDS = 2;

    /** For so long after a kill shards may move. */
    private static final long SETTLING_SECONDS = 60;

    private static final long API_AWAY_SECONDS = 120;
    private static final long CUT_SECONDS = 40;

    private static final int GATEWAY = 9090;
    private static final int MEMBERS = 25520;
    /** Another name of the same image. */
    private static final String NEXT = "next";

    private static final String KILLED = "autonet-1";
    private static final String CUT = "autonet-2";

    /** Of the mean, between whoever hosts most and least; a single shard more cannot be avoided. */
    private static final double UNEVEN = 0.1;

    private static final int LOG_LINES = 300;
    private static final PhaseTimes PHASES = PhaseTimes.each(120_000);

    @TempDir
    private static Path folder;

    private static Kubernetes kubernetes;
    private static Guide guide;
    private static Process forward;
    private static Process image;

    /** What the first test leaves: the state of a sender's account, and the version of the image. */
    private record Trained(AccountState account, String version) {}

    private static Optional<Trained> trained = Optional.empty();

    private static Path network(String file) {
        return folder.resolve("network").resolve(file);
    }

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Kubernetes.canRun(),
                "no Kubernetes: src/test/kubernetes/build " + Kubernetes.programs() + " makes one, as root");
        image = new ProcessBuilder("deploy/image/build").inheritIO().start();
        CassandraServer cassandra = TestCassandra.shared();
        kubernetes = Kubernetes.start(folder.resolve("state"));
        forward = new ProcessBuilder(
                        "socat",
                        "TCP-LISTEN:9042,reuseaddr,fork,bind=" + Kubernetes.HERE,
                        "TCP:127.0.0.1:" + cassandra.port())
                .start();
        String database = Kubernetes.HERE + ":9042";
        guide = new Guide(
                kubernetes,
                SPACE,
                Map.of(
                        "--from-file=",
                        "--from-file=" + folder + "/",
                        "cassandra:9042",
                        database,
                        "other:9042",
                        database,
                        "image.tag=VERSION",
                        "image.tag=" + NEXT,
                        "values.yaml",
                        folder.resolve("kept.yaml").toString()));
        kubernetes.does("kubectl", "create", "namespace", SPACE);
        kubernetes.does("kubectl", "label", "namespace", SPACE, "pod-security.kubernetes.io/enforce=restricted");
    }

    @AfterAll
    static void stop() throws Exception {
        if (kubernetes != null) {
            forward.destroy();
            long begun = System.nanoTime();
            kubernetes.close();
            step("nothing left running", begun);
        }
    }

    private static void secrets() throws Exception {
        List<String> names =
                IntStream.range(0, NODES).mapToObj(i -> "autonet-" + i).toList();
        List<String> create = new ArrayList<>(
                List.of("network", "create", "--out", network("") + "", "--nodes", String.join(",", names)));
        for (int i = 0; i < SENDERS; i++) {
            create.add("--allocate");
            create.add(sender(i).identity() + ":ATN:100");
        }
        assertThat(Main.run(create.toArray(String[]::new))).isZero();
        assertThat(Main.run("network", "certify", "--network", network("") + "", "--node", "cluster"))
                .isZero();
        guide.does(
                "secret generic autonet-network",
                names.stream()
                        .flatMap(name -> Stream.of(name + ".p12", name + ".password"))
                        .map(file -> "--from-file=" + network(file))
                        .toArray(String[]::new));
        guide.does("secret generic autonet-tls");
    }

    /** Each node takes part in projects, with its share of the digits. */
    private static Path values(SigningKey owner) throws IOException {
        Path values = folder.resolve("values.yaml");
        Files.writeString(values, """
                network: {sponsors: [%s]}
                cassandra: {replicationFactor: 1, keyspace: kubernetes}
                nodes:
                  keystores: true
                  # Two cores for all of this have no time for thorough compilation, and large pages save a quarter of a start.
                  environment: &quick {JDK_JAVA_OPTIONS: "-XX:TieredStopAtLevel=1 -XX:+UseTransparentHugePages"}
                  resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1500Mi}}
                  settings: |
                    # Five nodes on two cores hear one another seconds late.
                    cluster.stable-after = 8s
                    work = [
                      { role = proposer, identity = proposer, data { set = digits, seed = 1, share = ${POD_INDEX}, shares = %d } }
                      { role = aggregator, identity = aggregator }
                      { role = solver, identity = solver-1, data { set = digits, seed = 1, share = ${POD_INDEX}, shares = %d } }
                      { role = coordinator, identity = coordinator-1 }
                      { role = coordinator, identity = coordinator-2 }
                    ]
                gateways: {environment: *quick}
                """.formatted(owner.identity(), MOST_NODES, MOST_NODES));
        return values;
    }

    private static void step(String name, long begunNanos) {
        System.out.println(name + " after " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos) + " s");
    }

    /** What happens to a cluster at work. */
    @FunctionalInterface
    private interface Change {
        void make() throws Exception;
    }

    /** A change is over when the rounds that began with it are published, too. Says how long it took, and how long payments waited for their receipts. */
    private static void during(String what, List<Payments> senders, PacedRounds rounds, int trained, Change change)
            throws Exception {
        long begun = System.nanoTime();
        int before = rounds.published();
        rounds.begin(trained);
        change.make();
        rounds.await(KubernetesTest::nodeOutput);
        long took = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun);
        long waited = Payments.almostAll(senders, begun).toMillis();
        System.out.println(what + " after " + took + " s, rounds " + before + " to " + rounds.published()
                + ", 99 of 100 payments within " + waited + " ms, all within "
                + Payments.longest(senders, begun).toMillis() + " ms, "
                + Payments.slowerThan(WRITE_BOUND, senders, begun) + " took over " + WRITE_BOUND.toSeconds() + " s");
        assertThat(senders).as("payments given up until %s", what).allMatch(sender -> sender.failed() == 0);
    }

    private static void rolledOut() throws Exception {
        guide.does("kubectl rollout status", "--timeout=600s");
    }

    private static void ready(String pod) throws Exception {
        for (String awaited : List.of("create", "condition=Ready")) {
            kubernetes.does("kubectl", "-n", SPACE, "wait", "--for=" + awaited, "pod/" + pod, "--timeout=600s");
        }
    }

    /** Nodes go one after the other, and each has up to 150 s to finish what it owes. */
    private static void gone() throws Exception {
        for (int gone = NODES; gone < MOST_NODES; gone++) {
            kubernetes.does("kubectl", "-n", SPACE, "wait", "--for=delete", "pod/autonet-" + gone, "--timeout=600s");
        }
    }

    /** Waits until nobody may take this node away, because another one is missing. */
    private static void refusesEviction(int node) throws Exception {
        Path eviction = folder.resolve("eviction.json");
        Files.writeString(
                eviction,
                "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"autonet-" + node
                        + "\"},\"deleteOptions\":{\"dryRun\":[\"All\"]}}");
        long deadline = Patience.until(60);
        String answer;
        do {
            assertThat(System.nanoTime()).as("autonet-%s may be evicted", node).isLessThan(deadline);
            answer = kubernetes
                    .tryTo(
                            "kubectl",
                            "create",
                            "--raw",
                            "/api/v1/namespaces/" + SPACE + "/pods/autonet-" + node + "/eviction",
                            "-f",
                            eviction.toString())
                    .text();
        } while (!answer.contains("disruption budget"));
        assertThat(answer).as("status 429").contains("TooManyRequests");
    }

    /** What an end that nobody expected needs: the last lines of all nodes, and what their libraries warned of. */
    private static void logs() throws Exception {
        kubernetes.signal("apiserver", "CONT");
        System.out.println(kubernetes.does("kubectl", "-n", SPACE, "get", "pods,events"));
        System.out.println(
                kubernetes.tryTo("kubectl", "-n", SPACE, "logs", "autonet-test").text());
        System.out.println(nodeOutput());
        for (int disk = 0; disk < MOST_NODES; disk++) {
            Path log = folder.resolve("state/disks/" + disk + "/node.log");
            if (Files.exists(log)) {
                List<String> lines = Files.readAllLines(log);
                System.out.println(log);
                lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
                        .forEach(System.out::println);
            }
        }
    }

    private static String nodeOutput() throws Exception {
        var all = new StringBuilder();
        for (int node = 0; node < MOST_NODES; node++) {
            all.append(kubernetes
                            .tryTo("kubectl", "-n", SPACE, "logs", "autonet-" + node, "--tail=40")
                            .text())
                    .append('\n');
        }
        return all.toString();
    }

    private static void withLogs(Change change) throws Exception {
        try {
            change.make();
        } catch (Exception | AssertionError e) {
            logs();
            throw e;
        }
    }

    private static Trained assumeTrained() {
        assumeTrue(
                trained.isPresent(),
                "what goes on with the network on Kubernetes, because no project was trained there");
        return trained.orElseThrow();
    }

    @Test
    @Order(1)
    void aProjectTrainsWhileNodesAreReplacedAddedRemovedAndKilled() throws Exception {
        withLogs(KubernetesTest::outlive);
    }

    @Test
    @Order(2)
    void aProjectOfTrainOutlivesAKilledNode() throws Exception {
        assumeTrained();
        withLogs(KubernetesTest::trainWhileANodeIsKilled);
    }

    @Test
    @Order(3)
    void onlyMembersReachThePortForMembersAndAllReachTheGateway() throws Exception {
        assumeTrained();
        assumeTrue(kubernetes.enforcePolicies(), "left out: network policies, which nobody enforces here");
        withLogs(KubernetesTest::strangersStayOut);
    }

    @Test
    @Order(4)
    void theNetworkGoesOnAfterItsChartWasRemovedAndAllOfTheGuideHasRun() throws Exception {
        Trained before = assumeTrained();
        withLogs(() -> {
            again(before.account(), before.version());
            restOfTheGuide();
        });
    }

    private static void outlive() throws Exception {
        long begun = System.nanoTime();
        secrets();
        assertThat(image.waitFor()).isZero();
        step("image written", begun);
        // For later: nodes start one after the other, which leaves a core idle.
        image = new ProcessBuilder("deploy/image/build", "--gateway", "--no-archive")
                .inheritIO()
                .start();
        kubernetes.load(Path.of("target", "autonet-full.tar"));
        SigningKey owner = TinyProject.owner(network(""));
        long installed = System.nanoTime();
        guide.does("helm install autonet k8s/chart --set", "--values=" + values(owner));
        assertThat(image.waitFor()).isZero();
        kubernetes.load(Path.of("target", "autonet-gateway.tar"));
        rolledOut();
        step("three nodes ready", installed);

        AccountState before;
        String version;
        try (var stranger = new Local()) {
            var gateway = stranger.gateway(service(), GATEWAY);
            NetworkClient client = stranger.client(gateway);
            ProcessId project = new TinyProject(ROUNDS, 3, 3, PHASES).found(client, owner, 1);
            List<Payments> senders;
            String name = kubernetes.does(
                    "kubectl",
                    "-n",
                    SPACE,
                    "get",
                    "statefulset/autonet",
                    "-o",
                    "jsonpath={.spec.template.spec.containers[0].image}");
            kubernetes.tag(name, name.replaceFirst("[^:]*$", NEXT));
            version = name.substring(name.lastIndexOf(':') + 1);
            try (var rounds = new PacedRounds(client, owner, project, BETWEEN_ROUNDS)) {
                assertThat(guide.does("helm test")).contains("Succeeded");
                assertThat(guide.does("cluster show")).contains(KILLED, CUT);
                rounds.await(KubernetesTest::nodeOutput);
                step("the first round is published", begun);
                senders = senders(() -> stranger.client(gateway));
                for (Payments sender : senders) {
                    sender.await(2, 60);
                }
                during("all replaced one by one", senders, rounds, 3, () -> {
                    guide.does("image.tag=VERSION");
                    refusesEviction(0);
                    rolledOut();
                    even(addresses(NODES));
                });
                during("two more", senders, rounds, 1, () -> {
                    guide.does("kubectl scale statefulset");
                    rolledOut();
                    even(addresses(MOST_NODES));
                });
                during("two less, by hand and by the operator", senders, rounds, 1, () -> {
                    guide.does("kubectl scale statefulset", "--replicas=" + (MOST_NODES - 1));
                    guide.does("kubectl apply -f");
                    guide.does("operator.enabled=true");
                    // The fourth made its own.
                    assertThat(guide.does("key list")).contains("solver-1");
                    guide.does("kubectl scale autonetcluster", "--replicas=" + NODES);
                    gone();
                    even(addresses(NODES));
                });
                TinyProject.requireChargedNoneBut(client, project, Set.of());
                senders.forEach(sender -> sender.pauseFor(PAUSE_MILLIS));
                during("one killed", senders, rounds, 1, () -> {
                    long settled = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLING_SECONDS);
                    killAndAwaitSuccessor();
                    guide.does("kubectl wait autonetcluster", "--for=jsonpath={.status.ready}=" + NODES);
                    TimeUnit.NANOSECONDS.sleep(settled - System.nanoTime());
                    even(addresses(NODES));
                });
                TinyProject.requireChargedNoneBut(client, project, identities(KILLED));
                assertThat(guide.does("kubectl get autonetclusters")).contains("autonet ");
                String cut = address(CUT);
                List<String> all = addresses(NODES);
                // The API server answers nobody, and nobody needs it, not even a node that is cut off and comes back.
                during("one cut off, and no API server", senders, rounds, 3, () -> {
                    kubernetes.signal("apiserver", "STOP");
                    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(API_AWAY_SECONDS);
                    kubernetes.cut(cut, CUT_SECONDS);
                    even(all);
                    TimeUnit.NANOSECONDS.sleep(until - System.nanoTime());
                    kubernetes.signal("apiserver", "CONT");
                });
                assertThat(rounds.published()).isEqualTo(ROUNDS);
                // Kubernetes restarts such a container, so no other step would notice.
                assertThat(kubernetes.does("kubectl", "-n", SPACE, "get", "pods", "-o", "jsonpath={..reason}"))
                        .doesNotContain("OOMKilled");
            }
            Payments.stop(senders);
            System.out.println(senders.stream().mapToInt(Payments::count).sum() + " payments acknowledged");
            TinyProject.requireChargedNoneBut(client, project, identities(KILLED, CUT));
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    senders);
            before = state(client);
        }
        step("all payments found", begun);
        trained = Optional.of(new Trained(before, version));
    }

    private static void killAndAwaitSuccessor() throws Exception {
        kubernetes.kill(address(KILLED));
        kubernetes.does("kubectl", "-n", SPACE, "delete", "pod", KILLED, "--grace-period=0", "--force");
        ready(KILLED);
    }

    private static void trainWhileANodeIsKilled() throws Exception {
        long begun = System.nanoTime();
        // Under the operator the StatefulSet has no rollout status.
        for (int node = 0; node < NODES; node++) {
            ready("autonet-" + node);
        }
        String gateway = service() + ":" + GATEWAY;
        var project = PenguinProject.create(folder, network(""), gateway, ROUNDS, PHASES.commitMillis() / 1_000);
        try (var stranger = new Local()) {
            // A watch through the service could be served by the node that is killed.
            NetworkClient client = stranger.client(stranger.gateway(address("autonet-0"), GATEWAY));
            try (var course = new Course(client, project.id())) {
                course.await(course.firstRound, 120, KubernetesTest::nodeOutput);
                assertThat(course.published)
                        .as("the kill hits a running project")
                        .hasSizeLessThan(ROUNDS);
                killAndAwaitSuccessor();
                assertThat(course.await(course.over, 240, KubernetesTest::nodeOutput))
                        .isEmpty();
            }
            // The validator set's log still has the charges of the node that was cut off earlier.
            TinyProject.requireChargedNoneBut(client, project.id(), identities(KILLED, CUT));
            project.requireDelivered(client, gateway);
        }
        step("the project of train is delivered", begun);
    }

    /** What needs a database that asks who calls, and an image of it. */
    private static void restOfTheGuide() throws Exception {
        Files.writeString(folder.resolve("password"), "secret");
        Files.copy(network("authority/ca.crt"), folder.resolve("ca.crt"));
        guide.does("secret generic autonet-database");
        Files.copy(network("owner.p12"), folder.resolve("keystore.p12"));
        guide.does("secret generic autonet-worker");
        assertThat(guide.does("secret generic --dry-run")).contains("name: autonet-tls", "tls.crt");
        kubernetes.does("kubectl", "create", "namespace", "autonet");
        guide.does("kustomize", "--dry-run=server");
        assertThat(guide.left()).isEmpty();
    }

    /** The network goes on with the same database after the chart was removed; this time a gateway of the small image answers. */
    private static void again(AccountState before, String version) throws Exception {
        long begun = System.nanoTime();
        assertThat(guide.does("kubectl logs")).contains("works for");
        guide.does("helm rollback");
        guide.does("kubectl rollout restart");
        Files.writeString(folder.resolve("kept.yaml"), guide.does("helm get values"));
        guide.does("helm uninstall");
        for (int node = 0; node < NODES; node++) {
            kubernetes.does("kubectl", "-n", SPACE, "wait", "--for=delete", "pod/autonet-" + node, "--timeout=600s");
        }
        guide.does(
                "helm install autonet k8s/chart --values",
                "--set=gateways.replicas=1,gateways.resources.requests.cpu=100m,gateways.image.tag=" + version
                        + "-gateway");
        rolledOut();
        kubernetes.does("kubectl", "-n", SPACE, "rollout", "status", "deployment/autonet-gateway", "--timeout=600s");
        step("removed and installed again", begun);
        try (var stranger = new Local()) {
            assertThat(state(stranger.client(stranger.gateway(service(), GATEWAY))))
                    .isEqualTo(before);
        }
    }

    /** Of somebody who has paid. */
    private static AccountState state(NetworkClient client) {
        return Local.await(client.account(sender(0).identity().address()), 60).state();
    }

    private static String service() throws Exception {
        return kubernetes.does("kubectl", "-n", SPACE, "get", "service", "autonet", "-o", "jsonpath={.spec.clusterIP}");
    }

    private static String address(String pod) throws Exception {
        return kubernetes.does("kubectl", "-n", SPACE, "get", "pod", pod, "-o", "jsonpath={.status.podIP}");
    }

    private static void strangersStayOut() throws Exception {
        String node = address(KILLED);
        String stranger = kubernetes.stranger(SPACE);
        long deadline = Patience.until(60);
        while (kubernetes.reaches(stranger, node, MEMBERS)) {
            assertThat(System.nanoTime()).as("a stranger reaches members").isLessThan(deadline);
        }
        assertThat(kubernetes.reaches(stranger, node, GATEWAY)).isTrue();
        assertThat(kubernetes.reaches(address(CUT), node, MEMBERS)).isTrue();
    }

    private static SigningKey sender(int number) {
        return Ed25519Key.ofSeed(Hash.digest("sender " + number).toArray());
    }

    /** Each with an account and a connection of its own. */
    private static List<Payments> senders(Supplier<NetworkClient> clients) {
        return IntStream.range(0, SENDERS)
                .mapToObj(number -> new Payments(clients.get(), sender(number), LONG_PAUSE_MILLIS))
                .toList();
    }

    private static Set<Identity> identities(String... nodes) {
        return Arrays.stream(nodes)
                .map(node -> NodeKeystore.existing(network(node + ".p12"), network(node + ".password")))
                .flatMap(keys ->
                        keys.names().stream().map(name -> keys.signer(name).identity()))
                .collect(Collectors.toSet());
    }

    private static List<String> addresses(int nodes) throws Exception {
        List<String> all = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            all.add(address("autonet-" + node));
        }
        return all;
    }

    /** Waits until each node hosts as many shards as any other, within a tenth, and says how long that took. */
    private static void even(List<String> nodes) throws Exception {
        long begun = System.nanoTime();
        long deadline = Patience.until(60);
        while (true) {
            int[] shards = new int[nodes.size()];
            for (int node = 0; node < shards.length; node++) {
                shards[node] = shards(nodes.get(node));
            }
            IntSummaryStatistics all = Arrays.stream(shards).summaryStatistics();
            if (all.getMin() > 0 && all.getMax() - all.getMin() <= Math.max(1, UNEVEN * all.getAverage())) {
                step("shards " + Arrays.toString(shards), begun);
                return;
            }
            assertThat(System.nanoTime())
                    .as("shards %s", Arrays.toString(shards))
                    .isLessThan(deadline);
            TimeUnit.SECONDS.sleep(BETWEEN_LOOKS_SECONDS);
        }
    }

    /** By its metrics: {@code cluster show} would start a JVM for each look, and needs the API server. */
    private static int shards(String node) throws Exception {
        try {
            return (int) MetricsAdapter.read(node, "autonet_shards");
        } catch (IOException starting) {
            return 0;
        }
    }
}
