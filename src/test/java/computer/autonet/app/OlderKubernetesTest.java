package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.testkit.Kubernetes;
import computer.autonet.testkit.KubernetesSchema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All that the chart and the overlays can give to Kubernetes has a form that older versions know, too. */
class OlderKubernetesTest {
    /** The oldest that the chart names, the one that tests run on, and the newest. */
    private static final List<String> VERSIONS = List.of("1.30", "1.34", "1.37");

    /** Of others, or added by ourselves. */
    private static final Set<String> EXTENSIONS = Set.of("monitoring.coreos.com/v1", "autonet.computer/v1alpha1");

    private static String everything() throws Exception {
        return Kubernetes.says(
                "helm",
                "template",
                "autonet",
                "k8s/chart",
                "--api-versions=autonet.computer/v1alpha1/AutonetCluster",
                "--values=k8s/base/values.yaml",
                "--set=gateways.replicas=2,nodes.keystores=true,podMonitor.enabled=true,operator.enabled=true",
                "--set=nodes.autoscaling.enabled=true,gateways.autoscaling.enabled=true,nodes.storage.className=fast",
                "--set=backup.schedule=0 3 * * *,backup.claim=backups,image.pullSecrets[0].name=registry",
                "--set=networkPolicy.metricsFrom[0].namespaceSelector.matchLabels.a=b,priorityClassName=high",
                "--set=cassandra.trial.enabled=true,network.gatewayTlsSecret=autonet-tls,network.clientSecret=clients");
    }

    /** Rendered once: each program that starts takes longer than all comparisons. */
    private static List<JsonNode> all() throws Exception {
        List<String> texts =
                new ArrayList<>(List.of(everything(), Files.readString(Path.of("k8s", "autonetcluster.yaml"))));
        for (String overlay : List.of("base", "overlays/laptop", "overlays/three-zones")) {
            texts.add(Kubernetes.says("kubectl", "kustomize", "k8s/" + overlay));
        }
        List<JsonNode> objects = new ArrayList<>(Kubernetes.objects(String.join("\n---\n", texts)));
        objects.removeIf(object -> EXTENSIONS.contains(object.path("apiVersion").asText()));
        return objects;
    }

    @Test
    void allObjectsAreTakenByThreeVersionsAndWrongOnesAreNot() throws Exception {
        List<Path> published = VERSIONS.stream()
                .map(version -> Kubernetes.programs().resolve("api-" + version + ".json"))
                .toList();
        assumeTrue(
                published.stream().allMatch(Files::exists) && Kubernetes.canRender(),
                "no " + published + ": src/test/kubernetes/build --tools " + Kubernetes.programs() + " fetches them");
        List<JsonNode> objects = all();
        assertThat(objects).hasSizeGreaterThan(30);
        for (Path version : published) {
            var schema = new KubernetesSchema(version);
            assertThat(objects)
                    .allSatisfy(object -> assertThat(schema.problems(object))
                            .as("%s", version)
                            .isEmpty());
            wrongOnesAreFound(schema, objects);
        }
    }

    private static void wrongOnesAreFound(KubernetesSchema schema, List<JsonNode> objects) {
        ObjectNode wrong = objects.stream()
                .filter(object -> object.path("kind").asText().equals("StatefulSet")
                        && object.at("/metadata/name").asText().equals("autonet"))
                .findFirst()
                .orElseThrow()
                .deepCopy();
        ((ObjectNode) wrong.at("/spec"))
                .put("replicas", "three")
                .put("replica", 3)
                .remove("selector");
        ((ObjectNode) wrong.at("/spec/template/spec/containers/0/readinessProbe/httpGet")).remove("port");
        wrong.withObject("/spec/updateStrategy/rollingUpdate").put("maxUnavailable", true);
        assertThat(schema.problems(wrong))
                .containsExactlyInAnyOrder(
                        "StatefulSet.spec.replicas is \"three\", no integer",
                        "StatefulSet.spec.replica is unknown",
                        "StatefulSet.spec.updateStrategy.rollingUpdate.maxUnavailable is true, no string or integer",
                        "StatefulSet.spec has no selector",
                        "StatefulSet.spec.template.spec.containers[0].readinessProbe.httpGet has no port");
        assertThat(schema.problems(wrong.put("apiVersion", "apps/v2")))
                .containsExactly("there is no kind apps/v2 StatefulSet");
    }
}
