package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import computer.autonet.service.settings.MemberSettings;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Kubernetes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What k8s/chart gives Kubernetes for some values. */
class ChartTest {
    @BeforeAll
    static void tools() {
        assumeTrue(
                Kubernetes.canRender(),
                "no helm and kubectl: src/test/kubernetes/build --tools " + Kubernetes.programs() + " fetches them");
    }

    private static List<JsonNode> rendered(String... values) throws Exception {
        return release("autonet", values);
    }

    private static List<JsonNode> release(String name, String... values) throws Exception {
        List<String> line = new ArrayList<>(List.of("template", name, "k8s/chart"));
        line.add("--api-versions=autonet.computer/v1alpha1/AutonetCluster");
        line.add("--set=cassandra.contactPoints={database:9042}");
        Stream.of(values).map(value -> "--set=" + value).forEach(line::add);
        return Kubernetes.objects(Kubernetes.says("helm", line.toArray(String[]::new)));
    }

    private static JsonNode named(List<JsonNode> objects, String kind, String name) {
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind)
                        && object.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void noContainerSeesTheKeysOfAnotherNode() throws Exception {
        List<String> mounts = new ArrayList<>();
        for (JsonNode object : rendered(
                "nodes.keystores=true,gateways.replicas=2,operator.enabled=true,cassandra.trial.enabled=true",
                "backup.schedule=@daily,backup.claim=backups")) {
            for (JsonNode pod : object.findParents("containers")) {
                for (JsonNode volume : pod.path("volumes")) {
                    if (volume.at("/secret/secretName").asText().equals("autonet-network")) {
                        pod.findValues("volumeMounts")
                                .forEach(all -> all.forEach(mount -> {
                                    if (mount.path("name").equals(volume.path("name"))) {
                                        mounts.add(object.at("/metadata/name").asText() + " "
                                                + mount.path("mountPath").asText() + " "
                                                + mount.path("subPathExpr").asText() + volume.at("/secret/items"));
                                    }
                                }));
                    }
                }
            }
        }
        String genesis = " /network [{\"key\":\"genesis.json\",\"path\":\"genesis.json\"}]";
        assertThat(mounts)
                .containsExactlyInAnyOrder(
                        "autonet" + genesis,
                        "autonet /keystore/keystore.p12 $(POD_NAME).p12",
                        "autonet /keystore/keystore.password $(POD_NAME).password",
                        "autonet-gateway" + genesis);
    }

    @Test
    void everyPodRunsWhereTheOthersDoAndCanPullItsImage() throws Exception {
        List<JsonNode> objects = rendered(
                "gateways.replicas=2,operator.enabled=true,cassandra.trial.enabled=true",
                "backup.schedule=@daily,backup.claim=backups",
                "image.pullSecrets[0].name=login,nodeSelector.pool=ours,tolerations[0].key=tainted");
        assertThat(objects.stream().flatMap(object -> object.findParents("containers").stream()))
                .as("node, gateway, operator, database, backup and test")
                .hasSize(6)
                .allSatisfy(pod -> {
                    assertThat(pod.at("/imagePullSecrets/0/name").asText()).isEqualTo("login");
                    assertThat(pod.at("/nodeSelector/pool").asText()).isEqualTo("ours");
                    assertThat(pod.at("/tolerations/0/key").asText()).isEqualTo("tainted");
                });
    }

    /** The level "restricted" asks for neither. */
    @Test
    void noPodOfOursCanWriteItsRootAndOnlyTheOperatorHasAToken() throws Exception {
        List<JsonNode> objects =
                rendered("gateways.replicas=2,operator.enabled=true", "backup.schedule=@daily,backup.claim=backups");
        assertThat(objects.stream().flatMap(object -> object.findParents("containers").stream()))
                .hasSize(5)
                .allMatch(pod -> pod.at("/containers/0/securityContext/readOnlyRootFilesystem")
                        .asBoolean())
                .filteredOn(pod -> pod.path("automountServiceAccountToken").asBoolean(true))
                .extracting(pod -> pod.path("serviceAccountName").asText())
                .containsExactly("autonet-operator");
    }

    @Test
    void neitherAReplacedTrialDatabaseNorABackupThatHangsIsWaitedForWithoutAnEnd() throws Exception {
        List<JsonNode> objects = rendered("cassandra.trial.enabled=true,backup.schedule=@daily,backup.claim=backups");
        assertThat(named(objects, "Service", "autonet-database").path("spec").has("clusterIP"))
                .as("its address is not that of a pod")
                .isFalse();
        assertThat(named(objects, "CronJob", "autonet-backup")
                        .at("/spec/jobTemplate/spec/activeDeadlineSeconds")
                        .asLong())
                .isEqualTo(21_600);
    }

    @Test
    void aBackupSeriesIsIncrementalAndIsRestoredToTheFirstNodesDiskWhileNoMemberRuns() throws Exception {
        String running =
                "gateways.replicas=2,operator.enabled=true,backup.schedule=@daily,backup.claim=backups,backup.series=daily";
        assertThat(named(rendered(running), "CronJob", "autonet-backup").toString())
                .contains("\"/backups/daily\",\"--incremental\"");

        List<JsonNode> objects = rendered(running, "restore.claim=backups,restore.folder=daily");
        assertThat(objects)
                .extracting(object -> object.path("kind").asText())
                .doesNotContain("StatefulSet", "Deployment", "CronJob");
        JsonNode job = named(objects, "Job", "autonet-restore");
        assertThat(job.findValuesAsText("apps.kubernetes.io/pod-index")).containsExactly("0");
        assertThat(job.findValuesAsText("claimName")).containsExactly("data-autonet-0", "backups");
        assertThat(job.findValue("args").toString()).contains("\"restore\",\"/backups/daily\"");
        assertThat(named(objects, "PersistentVolumeClaim", "data-autonet-0")
                        .findValuesAsText("helm.sh/resource-policy"))
                .containsExactly("keep");
    }

    @Test
    void aWorkerWithAGpuRunsOnlyWithKeysOfItsOwnAndIsNoMember() throws Exception {
        JsonNode worker = named(
                rendered("gpuWorker.secret=keys,gpuWorker.arguments={--min-pay=2}"), "Deployment", "autonet-worker");
        JsonNode container = worker.at("/spec/template/spec/containers/0");

        assertThat(container.get("args").valueStream().map(JsonNode::asText))
                .containsSubsequence("worker", "--auto", "--engine", "gpu", "--gateway", "autonet:9090", "--min-pay=2");
        assertThat(container.at("/resources/limits/nvidia.com~1gpu").asInt()).isOne();
        assertThat(worker.findValuesAsText("secretName")).containsExactly("keys");
        assertThat(worker.findValue("autonet.computer/member")).isNull();
        assertThat(rendered("gpuWorker.as=me").toString()).doesNotContain("autonet-worker");
    }

    @Test
    void backupsIncludeConfinedFilesOnlyWithAZone() throws Exception {
        String scheduled = "backup.schedule=@daily,backup.claim=backups";
        assertThat(named(rendered(scheduled), "CronJob", "autonet-backup").toString())
                .doesNotContain("--zone");
        assertThat(named(rendered(scheduled + ",backup.zone=paris"), "CronJob", "autonet-backup")
                        .toString())
                .contains("\"--zone\",\"paris\"");
    }

    @Test
    void nodesWriteSporesOnlyWithAClaimForThem() throws Exception {
        assertThat(named(rendered("nodes.replicas=3"), "StatefulSet", "autonet").toString())
                .doesNotContainIgnoringCase("spores");
        assertThat(named(rendered("nodes.sporeClaim=shared"), "StatefulSet", "autonet")
                        .toString())
                .contains("AUTONET_SPORES_FOLDER", "\"mountPath\":\"/spores\"", "\"claimName\":\"shared\"");
    }

    @Test
    void anAutoscalerThatWouldAskForFewerNodesThanTheQuorumIsRefused() {
        assertThatThrownBy(() -> rendered("operator.enabled=true,nodes.replicas=7,nodes.autoscaling.enabled=true"))
                .hasMessageContaining("below the operator's quorum of 4");
    }

    @Test
    void anAutoscalerGoesByEntitiesAndWhereAskedBySubmissions() throws Exception {
        assertThat(scaledBy("nodes.autoscaling.enabled=true")).containsExactly("autonet_entities");
        assertThat(scaledBy("nodes.autoscaling.enabled=true,nodes.autoscaling.submissionsPerNode=256"))
                .containsExactly("autonet_entities", "autonet_submissions_in_flight");
    }

    private static List<String> scaledBy(String values) throws Exception {
        return named(rendered(values), "HorizontalPodAutoscaler", "autonet")
                .at("/spec/metrics")
                .findValuesAsText("name");
    }

    @Test
    void onlyMembersReachTheClustersPortAndNodesAreSpreadAndStopAfterTheirLastCaller() throws Exception {
        List<JsonNode> objects = rendered("http.enabled=true");
        JsonNode policy = named(objects, "NetworkPolicy", "autonet").path("spec");
        JsonNode pod = named(objects, "StatefulSet", "autonet").at("/spec/template");
        policy.at("/podSelector/matchLabels")
                .properties()
                .forEach(label -> assertThat(pod.at("/metadata/labels").path(label.getKey()))
                        .isEqualTo(label.getValue()));
        List<String> open = new ArrayList<>();
        for (JsonNode rule : policy.path("ingress")) {
            if (rule.has("from")) {
                assertThat(rule.path("from").findValues("podSelector")).containsExactly(policy.path("podSelector"));
            } else {
                open.addAll(rule.path("ports").findValuesAsText("port"));
            }
        }
        assertThat(open).containsExactly("grpc", "http", "metrics");
        assertThat(pod.findValuesAsText("topologyKey")).contains("topology.kubernetes.io/zone");
        assertThat(pod.at("/spec/containers/0/lifecycle/preStop/sleep/seconds").asInt())
                .isPositive();
    }

    @Test
    void podsHaveKeysOfTheirOwnWhereSomebodyMakesThem() throws Exception {
        String driver = "network.tlsVolume.csi.driver=csi.cert-manager.io";
        JsonNode pod = named(rendered(driver), "StatefulSet", "autonet").at("/spec/template/spec");
        List<String> tls = new ArrayList<>();
        pod.path("volumes").forEach(volume -> {
            if (volume.path("name").asText().equals("tls")) {
                tls.add(volume.path("csi").toString());
            }
        });
        assertThat(tls).containsExactly("{\"driver\":\"csi.cert-manager.io\"}");
        assertThat(pod.toString()).doesNotContain("autonet-tls");
    }

    @Test
    void gatewaysHaveAnImageSettingsAndVariablesOfTheirOwn() throws Exception {
        String two = "gateways.replicas=2,image.repository=registry/autonet,image.tag=v2";
        List<JsonNode> before = rendered(two);
        List<JsonNode> after = rendered(
                two,
                "gateways.image.tag=v2-gateway,gateways.environment.AUTONET_LOG=INFO",
                "gateways.settings=gateway.requests-per-address = 0");
        assertThat(named(after, "StatefulSet", "autonet"))
                .as("nodes go on")
                .isEqualTo(named(before, "StatefulSet", "autonet"));
        String container = "/spec/template/spec/containers/0";
        assertThat(named(before, "Deployment", "autonet-gateway").at(container + "/image"))
                .isEqualTo(named(before, "StatefulSet", "autonet").at(container + "/image"));
        JsonNode gateway = named(after, "Deployment", "autonet-gateway");
        assertThat(gateway.at(container + "/image").asText()).isEqualTo("registry/autonet:v2-gateway");
        assertThat(gateway.at(container + "/env").toString()).contains("{\"name\":\"AUTONET_LOG\",\"value\":\"INFO\"}");
        assertThat(gateway.at("/spec/template/metadata/annotations"))
                .as("they start anew with other settings")
                .isNotEqualTo(named(before, "Deployment", "autonet-gateway").at("/spec/template/metadata/annotations"));
        JsonNode settings = named(after, "ConfigMap", "autonet").path("data");
        assertThat(settings.path("gateway.conf").asText()).contains("\n  gateway.requests-per-address = 0\n");
        assertThat(settings.path("node.conf").asText()).doesNotContain("requests-per-address");
    }

    @Test
    void node26GatewaysGetTheSettingsThatTheyMustShareWithTheNodes(@TempDir Path folder) throws Exception {
        Path values = Files.writeString(folder.resolve("values.yaml"), """
            cassandra: {contactPoints: ["database:9042"]}
            gateways: {replicas: 1}
            nodes:
              environment: {AUTONET_BLOBS_RETENTION: 30d, AUTONET_THREADS: "2"}
              settings: |
                auto = true, process.shards = 32 # process.shards = 8
                cluster {
                  port = 25521
                  stable-after: 8 s
                }
                cassandra { consistency = "QUORUM", contact-points = ["a:9042",
                  "b:9042"] }
                cassandra.local-datacenter = ${ONLY_ON_NODES}
            """);
        List<JsonNode> objects =
                Kubernetes.objects(Kubernetes.says("helm", "template", "autonet", "k8s/chart", "--values=" + values));
        for (var file : named(objects, "ConfigMap", "autonet").path("data").properties()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue().asText());
        }
        Config gateway = Settings.load(Settings.parseFile(folder.resolve("gateway.conf")), Map.of(), Map.of())
                .getConfig("autonet");

        assertThat(gateway.getInt("process.shards")).isEqualTo(32);
        assertThat(gateway.getDuration("cluster.stable-after")).hasSeconds(8);
        assertThat(gateway.getString("cassandra.consistency")).isEqualTo("QUORUM");
        assertThat(gateway.getStringList("cassandra.contact-points")).containsExactly("a:9042", "b:9042");
        assertThat(gateway.getBoolean("auto")).isFalse();
        assertThat(gateway.getInt("cluster.port")).isEqualTo(25_520);
        assertThat(named(objects, "Deployment", "autonet-gateway").toString())
                .contains("{\"name\":\"AUTONET_BLOBS_RETENTION\",\"value\":\"30d\"}")
                .doesNotContain("AUTONET_THREADS");
        assertThat(Files.readString(Path.of("k8s/chart/templates/_helpers.tpl")).split("\\s+"))
                .as("autonet.sharedSettings; the chart itself sets the journal and the gateway's TLS for all members")
                .containsAll(MemberSettings.paths().stream()
                        .filter(path -> path.matches("autonet[.](?!journal|gateway).*"))
                        .map(path -> path.substring("autonet.".length()))
                        .toList());
    }

    @Test
    void jrn29AKeyspaceIsRestoredInPlaceByAJobThatNeedsNoDiskWhileNoMemberRuns() throws Exception {
        List<JsonNode> objects = rendered("gateways.replicas=2,operator.enabled=true,restore.inPlace=true");
        assertThat(objects)
                .extracting(object -> object.path("kind").asText())
                .doesNotContain("StatefulSet", "Deployment", "PersistentVolumeClaim");
        JsonNode job = named(objects, "Job", "autonet-restore");
        assertThat(job.findValue("args").toString()).contains("\"restore\",\"--in-place\"");
        assertThat(job.findValues("claimName")).isEmpty();
    }

    @Test
    void membersKnowThePasswordAndTheAuthorityOfTheDatabase() throws Exception {
        List<JsonNode> objects = rendered("gateways.replicas=1,cassandra.secret=login,cassandra.tls=true");
        assertThat(named(objects, "ConfigMap", "autonet")
                        .at("/data/members.json")
                        .asText())
                .contains("\"password-file\": \"/database/password\"", "\"ca\": \"/database/ca.crt\"");
        for (JsonNode member :
                List.of(named(objects, "StatefulSet", "autonet"), named(objects, "Deployment", "autonet-gateway"))) {
            assertThat(member.toString())
                    .contains(
                            "{\"name\":\"AUTONET_CASSANDRA_USERNAME\",\"valueFrom\":{\"secretKeyRef\":{\"key\":\"username\",\"name\":\"login\"",
                            "{\"mountPath\":\"/database\",\"name\":\"database\",\"readOnly\":true}");
        }
    }

    /** Helm permits releases 53 characters, and Kubernetes names of Services 63. */
    @Test
    void releasesWhoseLongNamesBeginAlikeShareNoObject() throws Exception {
        String long52 = "a-network-of-models-that-are-trained-by-all-of-us-in";
        Set<String> names = new HashSet<>();
        int objects = 0;
        for (String name : List.of(long52 + "1", long52 + "2", "autonet-" + long52.substring(8) + "1")) {
            for (JsonNode object : release(
                    name,
                    "gateways.replicas=2,operator.enabled=true,cassandra.trial.enabled=true",
                    "backup.schedule=@daily,backup.claim=backups,nodes.autoscaling.enabled=true")) {
                String own = object.at("/metadata/name").asText();
                assertThat(own).hasSizeLessThanOrEqualTo(63).matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?");
                names.add(object.path("kind").asText() + " " + own);
                objects++;
            }
        }
        assertThat(names).hasSize(objects);
    }

    @Test
    void textStaysTextWhateverYamlWouldMakeOfIt(@TempDir Path folder) throws Exception {
        Path values = Files.writeString(folder.resolve("values.yaml"), """
            network: {secret: "2024", tlsSecret: "no", gatewayTlsSecret: "1e3", clientSecret: "null"}
            cassandra: {secret: "010", trial: {enabled: true}}
            backup: {schedule: "@daily", claim: "true"}
            operator: {enabled: true}
            gateways: {replicas: 1, environment: {"N": ""}}
            nodes:
              keystores: true
              storage: {className: "1.5"}
              environment: {"ON": "a: b\\n#c"}
              settings: "a = 1\\rb = 2\\r\\n"
              autoscaling: {enabled: true, entitiesPerNode: 1000000}
            priorityClassName: "1000"
            podAnnotations: {prometheus.io/scrape: false, size: 1000000}
            nodeSelector: {gpu: true}
            service: {annotations: {port: 443}}
            """);
        Kubernetes.says(
                "helm",
                "package",
                "k8s/chart",
                "--version=1.0.0+abc",
                "--app-version=2+" + "a".repeat(70),
                "--destination=" + folder);
        for (String release : List.of("12345", "autonet-1.0", "true")) {
            List<JsonNode> objects = Kubernetes.objects(Kubernetes.says(
                    "helm",
                    "template",
                    release,
                    folder.resolve("autonet-1.0.0+abc.tgz").toString(),
                    "--namespace=2024",
                    "--values=" + values,
                    "--api-versions=autonet.computer/v1alpha1/AutonetCluster"));
            for (JsonNode object : objects) {
                assertThat(object.at("/metadata/name").asText()).matches("[a-z][-a-z0-9]*");
                for (String key : List.of(
                        "name", "namespace", "secretName", "claimName", "storageClassName", "priorityClassName")) {
                    assertThat(object.findValues(key)).as(key).allMatch(JsonNode::isTextual);
                }
                for (String key : List.of("labels", "matchLabels", "nodeSelector")) {
                    object.findValues(key)
                            .forEach(map -> map.forEach(
                                    value -> assertThat(value.textValue()).matches("[\\w.-]{1,63}")));
                }
            }
            assertThat(objects.toString().replace('"', '\''))
                    .contains(
                            "'prometheus.io/scrape':'false'",
                            "'size':'1000000'",
                            "'averageValue':'1000000'",
                            "'port':'443'",
                            "{'name':'ON','value':'a: b\\n#c'}",
                            "a = 1\\n  b = 2",
                            "localhost/autonet:2_a");
        }
    }

    @Test
    void anImageIsNamedByTagOrDigest() throws Exception {
        String digest = "sha256:" + "0".repeat(64);
        assertThat(rendered(
                                "image.repository=registry:5000/a,gateways.replicas=1",
                                "image.tag=" + digest,
                                "gateways.image.tag=v1@" + digest)
                        .stream()
                        .flatMap(object -> object.findValuesAsText("image").stream()))
                .containsOnly("registry:5000/a@" + digest, "registry:5000/a:v1@" + digest);
        assertThatThrownBy(() -> rendered("image.repository=registry/a:v1"))
                .hasMessageContaining("not an image reference");
    }

    @Test
    void node14AClusterWithoutTlsNeedsATrustedNetwork() throws Exception {
        assertThatThrownBy(() -> rendered("network.tlsSecret=")).hasMessageContaining("network.trusted=true");
        assertThat(rendered("network.tlsSecret=,network.trusted=true,cassandra.allowUnsynced=true").stream()
                        .flatMap(object -> object.findValuesAsText("members.json").stream()))
                .singleElement()
                .asString()
                .contains("\"trusted-network\": true", "\"allow-unsynced\": true");
    }

    @Test
    void aValueThatKubernetesWouldRefuseIsNamed() {
        assertThatThrownBy(() -> rendered("network.tlsSecret=My Secret,nodes.storage.size=20GB,clusterDomain=a: b"))
                .hasMessageContainingAll("tlsSecret", "size", "clusterDomain");
    }

    @Test
    void zonesCanBeNamedWhereKubernetesDoesNotTellThem(@TempDir Path root) throws Exception {
        List<JsonNode> objects = rendered("nodes.zones={east,west}");
        assertThat(named(objects, "StatefulSet", "autonet").toString())
                .contains("/zone/zone.conf", "zone-$(POD_INDEX).conf")
                .doesNotContain("AUTONET_OVERLAY_ZONE");
        Path settings = Files.createDirectory(root.resolve("settings"));
        for (var file : named(objects, "ConfigMap", "autonet").path("data").properties()) {
            Files.writeString(settings.resolve(file.getKey()), file.getValue().asText());
        }
        Path mount = Files.createDirectories(root.resolve("zone/zone.conf"));
        assertThat(Settings.parseFile(settings.resolve("node.conf")).hasPath("autonet.overlay.zone"))
                .as("beyond the list")
                .isFalse();
        Files.delete(mount);
        Files.copy(settings.resolve("zone-1.conf"), mount);
        assertThat(Settings.parseFile(settings.resolve("node.conf")).getString("autonet.overlay.zone"))
                .isEqualTo("west");
    }

    @Test
    void kube04ASingleNodeThatCrashesCanBeEvicted() throws Exception {
        assertThat(named(rendered("nodes.replicas=1"), "PodDisruptionBudget", "autonet")
                        .at("/spec/unhealthyPodEvictionPolicy")
                        .asText())
                .isEqualTo("AlwaysAllow");
    }

    @Test
    void theTrialDatabaseLeavesItsYoungGenerationToG1() throws Exception {
        assertThat(named(rendered("cassandra.trial.enabled=true"), "StatefulSet", "autonet-database")
                        .findValuesAsText("name"))
                .contains("MAX_HEAP_SIZE")
                .doesNotContain("HEAP_NEWSIZE");
    }
}
