package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.kubernetes.KubernetesApi;
import computer.autonet.client.Trust;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Kubernetes;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.PlayedNodes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * k8s/chart and {@code autonet operator} at a real API server with its controllers, by which pods are made that no machine runs: the
 * test says how they are.
 */
@Tag("kubernetes")
class ControlPlaneTest {
    private static final String SPACE = "autonet-tests";
    private static final String OPERATOR = "autonet-operator";
    private static final String CLUSTER =
            "/apis/autonet.computer/v1alpha1/namespaces/" + SPACE + "/autonetclusters/autonet";
    private static final String BACKUP = "2026-12-01T03:10:00Z";
    private static final long LOOK_MILLIS = 500;

    /** The operator's first token ends with this Secret. */
    private static final String FIRST = "first-token";

    @TempDir
    private static Path folder;

    private static Kubernetes kubernetes;
    private static int port;
    private static boolean addedKind;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Kubernetes.canServe(),
                "no API server: src/test/kubernetes/build " + Kubernetes.programs()
                        + " makes one, or AUTONET_TEST_KUBECONFIG names another");
        port = Local.freePort();
        kubernetes = Kubernetes.serve(folder.resolve("state"), port);
        kubectl("create", "namespace", SPACE);
        kubectl(
                "label",
                "namespace",
                SPACE,
                "pod-security.kubernetes.io/enforce=restricted",
                "pod-security.kubernetes.io/warn=restricted");
        addedKind = kubectl("apply", "--filename=k8s/autonetcluster.yaml").contains("created");
        kubectl("wait", "--for=condition=established", "crd/autonetclusters.autonet.computer", "--timeout=60s");
    }

    @AfterAll
    static void stop() throws Exception {
        if (kubernetes != null) {
            if (kubernetes.isGiven()) {
                kubectl("delete", "namespace", SPACE);
                if (addedKind) {
                    kubectl("delete", "--filename=k8s/autonetcluster.yaml");
                }
            }
            kubernetes.close();
        }
    }

    private static String kubectl(String... arguments) throws Exception {
        return kubernetes.does("kubectl", arguments);
    }

    private static Kubernetes.Ran helm(String command, String name, String... values) throws Exception {
        List<String> line = new ArrayList<>(List.of(command, name, "k8s/chart", "--namespace=" + SPACE));
        line.add("--set=cassandra.contactPoints={database:9042}");
        line.addAll(List.of(values));
        return kubernetes.tryTo("helm", line.toArray(String[]::new));
    }

    private static void refused(String value, String why) throws Exception {
        Kubernetes.Ran ran = helm("install", "refused", "--dry-run=server", "--set=" + value);
        assertThat(ran.status()).as(value).isNotZero();
        assertThat(ran.text()).as(value).contains(why);
    }

    @Test
    void wrongValuesAndObjectsAreRefused() throws Exception {
        assertThat(helm(
                                "install",
                                "taken",
                                "--dry-run=server",
                                "--set=gateways.replicas=2,nodes.autoscaling.enabled=true,operator.enabled=true",
                                "--set=gateways.autoscaling.enabled=true,backup.schedule=@daily,backup.claim=backups",
                                "--set=cassandra.trial.enabled=true",
                                "--set=network.gatewayTlsSecret=autonet-tls,network.clientSecret=clients")
                        .text())
                .contains("STATUS: pending-install");
        refused("nodes.replicas=0", "minimum");
        refused("nodes.replica=3", "additional properties 'replica' not allowed");
        refused("network.sponsors={somebody}", "does not match pattern");
        refused("cassandra.contactPoints={database}", "does not match pattern");
        refused("cassandra.contactPoints=null", "name the database");
        refused("service.type=Public", "must be one of");
        refused("network.clientSecret=clients", "without TLS no client shows a certificate");
        refused("backup.schedule=@daily", "name a PersistentVolumeClaim");
        assertThat(kubernetes
                        .tryTo(
                                "kubectl",
                                "--namespace=" + SPACE,
                                "run",
                                "root",
                                "--image=localhost/autonet",
                                "--dry-run=server")
                        .text())
                .contains("violates PodSecurity \"restricted");
        assertThat(cluster("{replicas: 1, quorum: 2}"))
                .contains("BELOW_QUORUM: replicas is less than quorum; ask for at least as many nodes");
        assertThat(cluster("{quorum: 2}")).contains("spec.replicas: Required value");
        assertThat(cluster("{replicas: 3, nodes: 3}")).contains("unknown field \"spec.nodes\"");
        assertThat(cluster("{replicas: 3}")).contains("created (server dry run)");
    }

    /** Kubernetes warns of the pods that an object would make, and refuses them only when it makes them. */
    @Test
    void allPodsPassTheRestrictedLevel() throws Exception {
        Path all = Files.writeString(
                folder.resolve("all.yaml"),
                Kubernetes.says(
                        "helm",
                        "template",
                        "restricted",
                        "k8s/chart",
                        "--namespace=" + SPACE,
                        "--api-versions=autonet.computer/v1alpha1/AutonetCluster",
                        "--set=nodes.keystores=true,gateways.replicas=2,operator.enabled=true",
                        "--set=backup.schedule=@daily,backup.claim=backups",
                        "--set=cassandra.trial.enabled=true,cassandra.secret=login",
                        "--set=network.gatewayTlsSecret=autonet-tls,network.clientSecret=clients"));
        assertThat(kubectl("--namespace=" + SPACE, "create", "--dry-run=server", "--filename=" + all))
                .contains(
                        "statefulset.apps/restricted-autonet created",
                        "deployment.apps/restricted-autonet-gateway created",
                        "deployment.apps/restricted-autonet-operator created",
                        "statefulset.apps/restricted-autonet-database created",
                        "cronjob.batch/restricted-autonet-backup created",
                        "pod/restricted-autonet-test created")
                .doesNotContain("PodSecurity");
        assertThat(kubectl(
                        "--namespace=" + SPACE,
                        "create",
                        "deployment",
                        "root",
                        "--image=localhost/autonet",
                        "--dry-run=server"))
                .as("what it says of others")
                .contains("would violate PodSecurity \"restricted");
    }

    @Test
    void disksStayWhenTheChartIsRemoved() throws Exception {
        assertThat(helm("install", "moved").text()).contains("STATUS: deployed");
        String disk = "persistentvolumeclaim/data-moved-autonet-0";
        kubectl("--namespace=" + SPACE, "wait", "--for=create", disk, "--timeout=60s");
        // Helm 4.2's own --wait can end before it has heard of every object, and then fails for one that is still
        // going.
        kubernetes.does("helm", "uninstall", "moved", "--namespace=" + SPACE, "--cascade=foreground");
        kubectl("--namespace=" + SPACE, "wait", "--for=delete", "statefulset/moved-autonet", "--timeout=300s");
        assertThat(kubectl("--namespace=" + SPACE, "get", "persistentvolumeclaims,statefulsets", "--output=name"))
                .contains(disk)
                .doesNotContain("moved-autonet\n");
    }

    @Test
    void theOperatorCanComeLaterAndGoAgain() throws Exception {
        assertThat(helm("install", "later").text()).contains("STATUS: deployed");
        for (boolean operator : new boolean[] {true, false}) {
            assertThat(helm("upgrade", "later", "--set=operator.enabled=" + operator)
                            .text())
                    .contains("STATUS: deployed");
            assertThat(kubectl(
                            "--namespace=" + SPACE,
                            "get",
                            "statefulset/later-autonet",
                            "--output=jsonpath={.spec.updateStrategy.type}"))
                    .isEqualTo(operator ? "OnDelete" : "RollingUpdate");
        }
        kubernetes.does("helm", "uninstall", "later", "--namespace=" + SPACE);
    }

    @Test
    void aRollbackBringsTheEarlierImageBack() throws Exception {
        String[] image = {
            "--namespace=" + SPACE,
            "get",
            "statefulset/back-autonet",
            "--output=jsonpath={.spec.template.spec.containers[0].image}"
        };
        assertThat(helm("install", "back", "--set=image.tag=good").text()).contains("STATUS: deployed");
        assertThat(helm("upgrade", "back", "--set=image.tag=bad").text()).contains("STATUS: deployed");
        assertThat(kubectl(image)).endsWith(":bad");
        kubernetes.does("helm", "rollback", "back", "--namespace=" + SPACE);
        assertThat(kubectl(image)).endsWith(":good");
        kubernetes.does("helm", "uninstall", "back", "--namespace=" + SPACE);
    }

    private static String cluster(String spec) throws Exception {
        Path file = folder.resolve("cluster.yaml");
        Files.writeString(file, """
                apiVersion: autonet.computer/v1alpha1
                kind: AutonetCluster
                metadata: {name: written, namespace: %s}
                spec: %s
                """.formatted(SPACE, spec));
        return kubernetes
                .tryTo("kubectl", "create", "--filename=" + file, "--dry-run=server")
                .text();
    }

    private static String token(String space, String account, String... bound) throws Exception {
        List<String> line =
                new ArrayList<>(List.of("--namespace=" + space, "create", "token", account, "--duration=1h"));
        line.addAll(List.of(bound));
        return kubectl(line.toArray(String[]::new));
    }

    /** A folder with what a pod has of its ServiceAccount. */
    private static Path account(String space, String name, String... bound) throws Exception {
        Path account = Files.createDirectory(folder.resolve(name));
        Files.writeString(account.resolve("token"), token(space, name, bound));
        Files.copy(folder.resolve("state/pki/ca.crt"), account.resolve("ca.crt"));
        Files.writeString(account.resolve("namespace"), space);
        return account;
    }

    private static JsonNode until(KubernetesApi api, String what, Predicate<JsonNode> reached) throws Exception {
        long deadline = Patience.until(60);
        var never = new CountDownLatch(1);
        while (true) {
            JsonNode status = api.get(CLUSTER).path("status");
            if (reached.test(status)) {
                return status;
            }
            assertThat(System.nanoTime()).as("%s: %s", what, status).isLessThan(deadline);
            never.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Replaces a token as a kubelet does, and waits until the one before is worth nothing. */
    private static void rotate(Path account, String name, String endsWith) throws Exception {
        String before = Files.readString(account.resolve("token")).strip();
        Path next = Files.writeString(folder.resolve("token-next"), token(SPACE, name));
        Files.move(next, account.resolve("token"), StandardCopyOption.ATOMIC_MOVE);
        kubectl("--namespace=" + SPACE, "delete", "secret", endsWith);
        long deadline = Patience.until(60);
        var never = new CountDownLatch(1);
        while (!kubernetes
                .tryTo(
                        "kubectl",
                        "--kubeconfig=/dev/null",
                        "--server=https://127.0.0.1:" + port,
                        "--certificate-authority=" + account.resolve("ca.crt"),
                        "--token=" + before,
                        "get",
                        "--raw",
                        CLUSTER)
                .text()
                .contains("Unauthorized")) {
            assertThat(System.nanoTime()).as("the token before still opens").isLessThan(deadline);
            never.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static boolean ready(JsonNode status, int nodes) {
        return status.path("phase").asText().equals("Ready")
                && status.path("ready").asInt() == nodes
                && status.path("updated").asInt() == nodes;
    }

    private static boolean may(String verb, String what) throws Exception {
        return kubernetes
                        .tryTo(
                                "kubectl",
                                "auth",
                                "can-i",
                                verb,
                                what,
                                "--namespace=" + SPACE,
                                "--as=system:serviceaccount:" + SPACE + ":" + OPERATOR)
                        .status()
                == 0;
    }

    /** KUBE-01 to KUBE-06, with the rights of the chart's Role and no others, and a token that Kubernetes replaces meanwhile. */
    @Test
    void kube06TheOperatorTakesOneNodeAtATimeAndStopsAtAVersionThatLacksALaw() throws Exception {
        assumeTrue(!kubernetes.isGiven(), "plays the nodes of an API server of its own, not of one that was given");
        String[] two = {"--set=operator.enabled=true,nodes.replicas=2,backup.schedule=0 0 1 1 *,backup.claim=backups"};
        Kubernetes.Ran installed = helm("install", "autonet", two);
        assertThat(installed.status()).as(installed.text()).isZero();
        assertThat(may("patch", "statefulsets.apps/autonet")).isFalse();
        assertThat(may("get", "secrets")).isFalse();
        assertThat(may("delete", "pods")).isFalse();

        kubectl("create", "serviceaccount", "kubelet");
        kubectl(
                "create",
                "clusterrolebinding",
                "kubelet",
                "--clusterrole=cluster-admin",
                "--serviceaccount=default:kubelet");
        String server = "https://127.0.0.1:" + port;
        Path all = account("default", "kubelet");
        var api = new KubernetesApi(URI.create(server), all.resolve("token"), Trust.in(all.resolve("ca.crt")));
        kubectl("--namespace=" + SPACE, "create", "secret", "generic", FIRST);
        Path rights = account(SPACE, OPERATOR, "--bound-object-kind=Secret", "--bound-object-name=" + FIRST);
        try (var nodes = new PlayedNodes(api, SPACE);
                var operator = Forked.start(
                        folder.resolve("operator.txt"),
                        List.of(),
                        "operator",
                        "--server",
                        server,
                        "--account",
                        rights.toString())) {
            JsonNode status = until(
                    api,
                    "two nodes and their figures",
                    now -> ready(now, 2) && now.at("/nodes/0/shards").isInt() && now.has("certified"));
            assertThat(status.at("/nodes/0/shards").asInt()).isEqualTo(PlayedNodes.SHARDS);
            assertThat(status.path("certified").asText()).isEqualTo(PlayedNodes.CERTIFIED.toString());
            var backup = new ObjectMapper().createObjectNode();
            backup.putObject("status").put("lastSuccessfulTime", BACKUP);
            api.merge("/apis/batch/v1/namespaces/" + SPACE + "/cronjobs/autonet-backup/status", backup);
            until(api, "a backup", now -> now.path("lastBackup").asText().equals(BACKUP));
            nodes.watchFromNow();
            rotate(rights, OPERATOR, FIRST);

            kubectl("--namespace=" + SPACE, "scale", "autonetcluster/autonet", "--replicas=4");
            until(api, "four nodes", now -> ready(now, 4));
            assertThat(kubernetes
                            .tryTo("kubectl", "--namespace=" + SPACE, "scale", "autonetcluster/autonet", "--replicas=1")
                            .text())
                    .contains("BELOW_QUORUM: replicas is less than quorum");

            String[] lacking = {two[0], "--set=image.tag=" + PlayedNodes.LACKS_A_LAW};
            Kubernetes.Ran upgraded = helm("upgrade", "autonet", lacking);
            assertThat(upgraded.status()).as(upgraded.text()).isZero();
            status = until(api, "held", now -> now.path("phase").asText().equals("Held"));
            assertThat(status.path("message").asText())
                    .contains("VERSION_UNKNOWN: the program of autonet-3 lacks the rules of an enacted law");
            assertThat(status.path("updated").asInt()).isEqualTo(1);

            upgraded = helm("upgrade", "autonet", two[0], "--set=image.tag=newer");
            assertThat(upgraded.status()).as(upgraded.text()).isZero();
            until(api, "all have the newer version", now -> ready(now, 4) && nodes.all("newer"));
            kubectl("--namespace=" + SPACE, "scale", "autonetcluster/autonet", "--replicas=3");
            until(api, "three nodes", now -> ready(now, 3));
            assertThat(nodes.mostMissing())
                    .as("nodes that did not serve at once")
                    .isEqualTo(1);
            assertThat(kubectl("--namespace=" + SPACE, "get", "events"))
                    .contains("replaces autonet-3, which runs the previous revision")
                    .contains("from 4 nodes to 3 of 3")
                    .contains("VERSION_UNKNOWN");
            operator.awaitWords("Ready: all 3 nodes are ready", 60);
            assertThat(operator.text()).doesNotContain("FORBIDDEN");
        }
    }
}
