package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Hash;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Kubernetes;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.MetricsAdapter;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The chart's trial database, autoscaler and backup job in the pods of a real Kubernetes, with payments all the time. The database's image is
 * made here from Cassandra's jars, since the official one is in no registry of packages.
 */
@Tag("soak")
class PodsSoak {
    private static final String SPACE = "trial";
    private static final String DATABASE = "autonet-database-0";
    private static final int GATEWAY = 9090;
    private static final int CQL = 9042;

    /** With as many payees, their accounts are some 130 processes. */
    private static final int SENDERS = 64;

    private static final long PAUSE_MILLIS = 1_000;

    /** Too few for those processes on three nodes, and enough on four. */
    private static final int ENTITIES_PER_NODE = 35;

    private static final Duration COLD_START = Duration.ofMinutes(3);
    private static final String TIMEOUT = "--timeout=400s";

    @TempDir
    private Path folder;

    @Test
    void whatTheChartHasBesideItsNodesRuns() throws Exception {
        assumeTrue(
                Kubernetes.canRun(),
                "no Kubernetes: src/test/kubernetes/build " + Kubernetes.programs() + " makes one, as root");
        assertThat(new ProcessBuilder("deploy/image/build", "--gateway")
                        .inheritIO()
                        .start()
                        .waitFor())
                .isZero();
        Campaign.run("pods", seed -> {
            Path own = Files.createDirectories(folder.resolve(seed + ""));
            try (var kubernetes = Kubernetes.start(own.resolve("state"))) {
                return new Trial(kubernetes, own).runOrTell();
            }
        });
    }

    private static SigningKey sender(int number) {
        return Ed25519Key.ofSeed(Hash.digest("sender " + number).toArray());
    }

    private static long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
    }

    private record Trial(Kubernetes kubernetes, Path folder) {
        String runOrTell() throws Exception {
            try {
                return run();
            } catch (Exception | AssertionError e) {
                System.out.println(kubectl("get", "pods,hpa,events"));
                System.out.println(kubernetes
                        .tryTo(
                                "kubectl",
                                "-n",
                                SPACE,
                                "logs",
                                "--prefix",
                                "--tail=40",
                                "--max-log-requests=9",
                                "--selector=app.kubernetes.io/name=autonet")
                        .text());
                throw e;
            }
        }

        private String run() throws Exception {
            List<String> figures = new ArrayList<>();
            String image = kubernetes.load(Path.of("target", "autonet-gateway.tar"));
            String database = kubernetes.loadCassandra(TestCassandra.library());
            secrets();
            try (var adapter = new MetricsAdapter(kubernetes, network("cluster.tls"));
                    var stranger = new Local()) {
                note(figures, "database and three nodes ready after " + install(image, database) + " s");
                var gateway = stranger.gateway(field("service/autonet", ".spec.clusterIP"), GATEWAY);
                assertThat(field("statefulset/autonet", ".spec.replicas")).isEqualTo("3");
                List<Payments> senders = IntStream.range(0, SENDERS)
                        .mapToObj(number -> new Payments(stranger.client(gateway), sender(number), PAUSE_MILLIS))
                        .toList();
                note(figures, scalesUp());
                if (kubernetes.enforcePolicies()) {
                    onlyMembersReachTheDatabase();
                } else {
                    note(figures, "left out: network policies, which need kube-router");
                }
                note(figures, "a backup that holds after " + backsUp() + " s");
                note(
                        figures,
                        "all pay again " + outlivesItsDatabase(senders) + " s after the database's pod was deleted");
                Payments.stop(senders);
                Payments.check(
                        GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                        folder.resolve("export"),
                        senders);
                note(figures, senders.stream().mapToInt(Payments::count).sum() + " payments, each in the log once");
            }
            return String.join("; ", figures);
        }

        private static void note(List<String> figures, String figure) {
            System.out.println(figure);
            figures.add(figure);
        }

        private Path network(String file) {
            return folder.resolve("network").resolve(file);
        }

        private String kubectl(String... arguments) throws IOException, InterruptedException {
            return kubernetes.does(
                    "kubectl",
                    Stream.concat(Stream.of("-n", SPACE), Stream.of(arguments)).toArray(String[]::new));
        }

        private String field(String object, String path) throws IOException, InterruptedException {
            return kubectl("get", object, "--output=jsonpath={" + path + "}");
        }

        private void apply(String yaml) throws IOException, InterruptedException {
            kubectl("apply", "-f", Files.writeString(folder.resolve("object.yaml"), yaml) + "");
        }

        private void secrets() throws Exception {
            List<String> create =
                    new ArrayList<>(List.of("network", "create", "--out", network("") + "", "--nodes", "autonet-0"));
            for (int i = 0; i < SENDERS; i++) {
                create.add("--allocate=" + sender(i).identity() + ":ATN:100");
            }
            assertThat(Main.run(create.toArray(String[]::new))).isZero();
            assertThat(Main.run("network", "certify", "--network", network("") + "", "--node", "cluster"))
                    .isZero();
            kubectl("create", "namespace", SPACE);
            kubectl("label", "namespace", SPACE, "pod-security.kubernetes.io/enforce=restricted");
            kubectl("create", "secret", "generic", "autonet-network", "--from-file=" + network("genesis.json"));
            kubectl("create", "secret", "generic", "autonet-tls", "--from-file=" + network("cluster.tls"));
        }

        /** Returns the seconds from nothing until all is ready. */
        private long install(String image, String database) throws Exception {
            Path values = Files.writeString(folder.resolve("values.yaml"), """
                    image: {tag: %s}
                    cassandra: {trial: {enabled: true, image: %s, resources: {requests: {cpu: 100m}}}}
                    # No day has this date: the test starts the job.
                    backup: {schedule: "0 0 31 2 *", claim: backups, resources: {requests: {cpu: 100m}}}
                    nodes:
                      autoscaling: {enabled: true, maxReplicas: 5, entitiesPerNode: %d}
                      # Two cores for all of this have no time for thorough compilation, and nodes hear one another late.
                      environment: {JDK_JAVA_OPTIONS: "-XX:TieredStopAtLevel=1"}
                      settings: cluster.stable-after = 15s
                      resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1500Mi}}
                    """.formatted(
                            image.substring(image.lastIndexOf(':') + 1), database, ENTITIES_PER_NODE));
            long begun = System.nanoTime();
            kubernetes.does("helm", "-n", SPACE, "install", "autonet", "k8s/chart", "--values=" + values);
            kubectl("rollout", "status", "statefulset/autonet", TIMEOUT);
            long took = secondsSince(begun);
            assertThat(took).as("seconds from cold to three nodes").isLessThan(COLD_START.toSeconds());
            return took;
        }

        /** The autoscaler adds a fourth node and no fifth, since each node then has fewer processes. */
        private String scalesUp() throws Exception {
            long begun = System.nanoTime();
            kubectl("wait", "statefulset/autonet", "--for=jsonpath={.status.readyReplicas}=4", TIMEOUT);
            long took = secondsSince(begun);
            long deadline = Patience.until(120);
            var never = new CountDownLatch(1);
            while (MetricsAdapter.read(field("pod/autonet-3", ".status.podIP"), "autonet_entities")
                            < ENTITIES_PER_NODE / 2.0
                    || seenByTheAutoscaler() > ENTITIES_PER_NODE) {
                assertThat(System.nanoTime()).as(kubectl("get", "hpa")).isLessThan(deadline);
                never.await(3, TimeUnit.SECONDS);
            }
            assertThat(field("hpa/autonet", ".status.desiredReplicas")).isEqualTo("4");
            return "the autoscaler's fourth node ready " + took + " s after the first payment, with "
                    + seenByTheAutoscaler() + " processes a node";
        }

        /** The mean of the nodes' processes, which Kubernetes writes as 32 or as 32500m. */
        private double seenByTheAutoscaler() throws Exception {
            String quantity = field("hpa/autonet", ".status.currentMetrics[0].pods.current.averageValue");
            return quantity.isEmpty() ? Double.POSITIVE_INFINITY : Double.parseDouble(quantity.replace("m", "e-3"));
        }

        private void onlyMembersReachTheDatabase() throws Exception {
            String stranger = kubernetes.stranger(SPACE);
            String database = field("pod/" + DATABASE, ".status.podIP");
            long deadline = Patience.until(60);
            while (kubernetes.reaches(stranger, database, CQL)) {
                assertThat(System.nanoTime())
                        .as("a stranger reaches the database")
                        .isLessThan(deadline);
            }
            assertThat(kubernetes.reaches(field("pod/autonet-0", ".status.podIP"), database, CQL))
                    .isTrue();
        }

        /** Returns the seconds that the job took. */
        private long backsUp() throws Exception {
            apply("""
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: backups}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """);
            long begun = System.nanoTime();
            kubectl("create", "job", "now", "--from=cronjob/autonet-backup");
            kubectl("wait", "job/now", "--for=jsonpath={.status.conditions[0].status}=True", TIMEOUT);
            long took = secondsSince(begun);
            assertThat(field("job/now", ".status.succeeded"))
                    .as(kubectl("logs", "job/now"))
                    .isEqualTo("1");
            Path disk = Path.of(field("pv/" + field("pvc/backups", ".spec.volumeName"), ".spec.hostPath.path"));
            try (Stream<Path> backups = Files.list(disk)) {
                assertThat(backups)
                        .singleElement()
                        .satisfies(backup -> assertThat(Main.run("verify", backup.toString()))
                                .isZero());
            }
            return took;
        }

        /** Its next pod has the same disk and another address. Returns the seconds until each sender has a new receipt. */
        private long outlivesItsDatabase(List<Payments> senders) throws Exception {
            long begun = System.nanoTime();
            kubectl("delete", "pod", DATABASE, TIMEOUT);
            List<Integer> before = senders.stream().map(Payments::count).toList();
            for (int i = 0; i < senders.size(); i++) {
                senders.get(i).await(before.get(i) + 2, 180);
            }
            return secondsSince(begun);
        }
    }
}
