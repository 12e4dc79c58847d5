package computer.autonet.service.kubernetes;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.kubernetes.KubernetesApi;
import computer.autonet.adapter.kubernetes.KubernetesException;
import computer.autonet.service.kubernetes.Cluster.Health;
import computer.autonet.service.kubernetes.Cluster.Node;
import computer.autonet.service.kubernetes.ReconcileDecision.Phase;
import computer.autonet.service.kubernetes.ReconcileDecision.Replace;
import computer.autonet.service.kubernetes.ReconcileDecision.Resize;
import computer.autonet.service.kubernetes.ReconcileDecision.Step;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Does for one AutonetCluster what it needs next, and writes into its status how it is (KUBE-05). It remembers nothing: several
 * that run at once, or one after the other, do the same.
 */
public final class ClusterKeeper {
    private static final String GROUP = "autonet.computer/v1alpha1";
    private static final int DISRUPTS = 429;
    private static final Pattern PLACE = Pattern.compile("0|[1-9][0-9]{0,8}");

    /** KUBE-07. An annotation needs no newer resource type, and Helm's upgrades leave it alone. */
    private static final String IGNORE_RISK = "autonet.computer/ignore-blobs-at-risk";

    private final KubernetesApi api;
    private final HttpClient http = HttpClient.newHttpClient();
    private final String namespace;
    private final String name;

    /** @param name that of the AutonetCluster and of its StatefulSet */
    public ClusterKeeper(KubernetesApi api, String namespace, String name) {
        this.api = api;
        this.namespace = namespace;
        this.name = name;
    }

    private String in(String group, String kind) {
        return (group.contains("/") ? "/apis/" : "/api/") + group + "/namespaces/" + namespace + "/" + kind;
    }

    /**
     * Looks once, and takes one step at most.
     *
     * @return how the cluster is
     * @throws KubernetesException if there is no such AutonetCluster or StatefulSet, or this may not be asked for
     */
    public String look() throws IOException, InterruptedException {
        JsonNode wanted = api.get(in(GROUP, "autonetclusters/" + name));
        JsonNode set = api.get(in("apps/v1", "statefulsets/" + name));
        String selector = selector(set);
        List<JsonNode> pods = pods(selector);
        List<NodeFigures> figures = figures(pods);
        List<String> exempt = exemptPods(wanted);
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < pods.size(); i++) {
            nodes.add(node(pods.get(i), set, figures.get(i), exempt));
        }
        ReconcileDecision decision = decide(wanted, set, nodes);
        if (!exempt.isEmpty()) {
            decision = new ReconcileDecision(
                    decision.phase(),
                    decision.why() + "; ignores blobs at risk on " + String.join(", ", exempt),
                    decision.step());
        }
        ObjectNode status = status(decision, wanted, nodes, figures);
        status.put("replicas", set.path("spec").path("replicas").asInt()).put("selector", selector);
        if (decision.step().isPresent() || decision.phase() == Phase.HELD) {
            tell(wanted, decision);
        }
        write(wanted, status);
        return decision.phase().label + ": " + decision.why();
    }

    private ReconcileDecision decide(JsonNode wanted, JsonNode set, List<Node> nodes)
            throws IOException, InterruptedException {
        JsonNode seen = set.path("status");
        if (seen.path("observedGeneration").asLong()
                != set.path("metadata").path("generation").asLong()) {
            return new ReconcileDecision(
                    Phase.WAITING, "Kubernetes has not yet seen the last change", Optional.empty());
        }
        ReconcileDecision decision = new Cluster(
                        wanted.path("spec").path("replicas").asInt(),
                        wanted.path("spec").path("quorum").asInt(),
                        set.path("spec").path("replicas").asInt(),
                        seen.path("availableReplicas").asInt(),
                        nodes)
                .next();
        if (decision.step().isEmpty()) {
            return decision;
        }
        try {
            take(decision.step().get(), set);
            return decision;
        } catch (KubernetesException e) {
            if (e.status() != DISRUPTS && e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // Somebody else takes a node just now, or has changed what this follows from: the next look shows it.
            return new ReconcileDecision(decision.phase(), "waits: " + e.getMessage(), Optional.empty());
        }
    }

    private void take(Step step, JsonNode set) throws IOException, InterruptedException {
        if (step instanceof Resize resize) {
            ObjectNode change = JSON.createObjectNode();
            // Refused if the StatefulSet is not the one that was looked at.
            change.putObject("metadata")
                    .set("resourceVersion", set.path("metadata").path("resourceVersion"));
            change.putObject("spec").put("replicas", resize.replicas());
            api.merge(in("apps/v1", "statefulsets/" + name + "/scale"), change);
        } else if (step instanceof Replace replace) {
            // An eviction, which a disruption budget can refuse; a deletion would not ask it.
            String pod = replace.node().name();
            ObjectNode eviction =
                    JSON.createObjectNode().put("apiVersion", "policy/v1").put("kind", "Eviction");
            eviction.putObject("metadata").put("name", pod);
            api.create(in("v1", "pods/" + pod + "/eviction"), eviction);
        }
    }

    private static String selector(JsonNode set) {
        return set.path("spec").path("selector").path("matchLabels").properties().stream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .sorted()
                .collect(Collectors.joining(","));
    }

    private List<JsonNode> pods(String selector) throws IOException, InterruptedException {
        JsonNode found =
                api.get(in("v1", "pods") + "?labelSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8));
        return StreamSupport.stream(found.path("items").spliterator(), false)
                .filter(pod -> isNode(name(pod), name))
                .sorted(Comparator.comparingInt(ClusterKeeper::number))
                .toList();
    }

    /** Others can have its labels, too, such as a copy that somebody debugs. */
    static boolean isNode(String pod, String set) {
        return pod.startsWith(set + "-")
                && PLACE.matcher(pod.substring(set.length() + 1)).matches();
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asText();
    }

    private static int number(JsonNode pod) {
        return Integer.parseInt(name(pod).replaceFirst("^.*-", ""));
    }

    /** The pods whose blobs the administrator has chosen not to wait for. */
    static List<String> exemptPods(JsonNode cluster) {
        String names =
                cluster.path("metadata").path("annotations").path(IGNORE_RISK).asText();
        return Stream.of(names.split("[,\\s]+")).filter(pod -> !pod.isEmpty()).toList();
    }

    static Node node(JsonNode pod, JsonNode set, NodeFigures figures, List<String> exempt) {
        boolean ready = StreamSupport.stream(
                        pod.path("status").path("conditions").spliterator(), false)
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
        boolean leaving = pod.path("metadata").has("deletionTimestamp");
        String runs = pod.path("metadata")
                .path("labels")
                .path("controller-revision-hash")
                .asText();
        return new Node(
                name(pod),
                number(pod),
                leaving ? Health.LEAVING : ready ? Health.READY : Health.NOT_READY,
                runs.equals(set.path("status").path("updateRevision").asText()),
                figures.lawful(),
                figures.replicated() || exempt.contains(name(pod)));
    }

    private List<NodeFigures> figures(List<JsonNode> pods) {
        List<CompletableFuture<NodeFigures>> asked = pods.stream()
                .map(pod -> {
                    String address = pod.path("status").path("podIP").asText();
                    return address.isEmpty()
                            ? CompletableFuture.completedFuture(NodeFigures.NONE)
                            : NodeFigures.of(http, address, metricsPort(pod));
                })
                .toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    private static int metricsPort(JsonNode pod) {
        return StreamSupport.stream(pod.path("spec").path("containers").spliterator(), false)
                .flatMap(container ->
                        StreamSupport.stream(container.path("ports").spliterator(), false))
                .filter(port -> port.path("name").asText().equals("metrics"))
                .mapToInt(port -> port.path("containerPort").asInt())
                .findFirst()
                .orElse(0);
    }

    private ObjectNode status(ReconcileDecision decision, JsonNode wanted, List<Node> nodes, List<NodeFigures> figures)
            throws IOException, InterruptedException {
        ObjectNode status = JSON.createObjectNode()
                .put("phase", decision.phase().label)
                .put("message", decision.why())
                .put(
                        "observedGeneration",
                        wanted.path("metadata").path("generation").asInt())
                .put("ready", (int) nodes.stream()
                        .filter(node -> node.health() == Health.READY)
                        .count())
                .put("updated", (int) nodes.stream().filter(Node::updated).count());
        ArrayNode members = status.putArray("nodes");
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            ObjectNode member = members.addObject()
                    .put("name", node.name())
                    .put("ready", node.health() == Health.READY)
                    .put("updated", node.updated());
            figures.get(i).shards().ifPresent(shards -> member.put("shards", shards));
        }
        figures.stream()
                .flatMap(each -> each.certified().stream())
                .max(Comparator.naturalOrder())
                .ifPresent(certified -> status.put("certified", certified.toString()));
        lastBackup().ifPresent(time -> status.put("lastBackup", time));
        return status;
    }

    private Optional<String> lastBackup() throws IOException, InterruptedException {
        try {
            JsonNode job = api.get(in("batch/v1", "cronjobs/" + name + "-backup"));
            return Stream.of(job.path("status").path("lastSuccessfulTime"))
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::asText)
                    .findFirst();
        } catch (KubernetesException e) {
            if (e.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void write(JsonNode wanted, ObjectNode status) throws IOException, InterruptedException {
        JsonNode before = wanted.path("status");
        if (!status.equals(before)) {
            before.fieldNames().forEachRemaining(field -> {
                if (!status.has(field)) {
                    status.putNull(field);
                }
            });
            ObjectNode change = JSON.createObjectNode();
            change.set("status", status);
            api.merge(in(GROUP, "autonetclusters/" + name + "/status"), change);
        }
    }

    /** An event for each thing that it does, and one for what it cannot do. */
    private void tell(JsonNode wanted, ReconcileDecision decision) throws IOException, InterruptedException {
        if (wanted.path("status").path("message").asText().equals(decision.why())) {
            return;
        }
        String now = Instant.now().toString();
        ObjectNode event = JSON.createObjectNode()
                .put("reason", decision.phase().label)
                .put("message", decision.why())
                .put("type", decision.phase() == Phase.HELD ? "Warning" : "Normal")
                .put("firstTimestamp", now)
                .put("lastTimestamp", now)
                .put("count", 1);
        event.putObject("metadata").put("generateName", name + ".");
        event.putObject("source").put("component", "autonet-operator");
        event.putObject("involvedObject")
                .put("apiVersion", GROUP)
                .put("kind", "AutonetCluster")
                .put("namespace", namespace)
                .put("name", name)
                .put("uid", wanted.path("metadata").path("uid").asText());
        api.create(in("v1", "events"), event);
    }
}
