package computer.autonet.testkit;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import computer.autonet.adapter.keystore.TlsFolder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kubernetes' API for custom metrics, as Prometheus and its adapter serve it: asked for a series of pods, it reads what each of them
 * exports now, and adds up the values of all labels.
 */
public final class MetricsAdapter implements AutoCloseable {
    private static final String GROUP = "custom.metrics.k8s.io";
    private static final String VERSION = "v1beta2";
    private static final String API = GROUP + "/" + VERSION;
    private static final Pattern ASKED = Pattern.compile("/apis/" + API + "/namespaces/([^/]+)/pods/\\*/(\\w+)");
    private static final int METRICS = 9092;
    private static final int NOT_FOUND = 404;

    private final Kubernetes kubernetes;
    private final HttpsServer server;

    /**
     * Serves, and has the API server ask here.
     *
     * @param tls a folder with any key and its certificate; the object that announces it is written there, too
     */
    public MetricsAdapter(Kubernetes kubernetes, Path tls) throws IOException, InterruptedException {
        this.kubernetes = kubernetes;
        this.server = HttpsServer.create(new InetSocketAddress(Kubernetes.HERE, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(TlsFolder.open(tls).get()));
        server.createContext("/apis/" + API, this::answer);
        server.start();
        Path objects = Files.writeString(tls.resolve("adapter.yaml"), """
                apiVersion: v1
                kind: Service
                metadata: {name: adapter, namespace: default}
                spec: {type: ExternalName, externalName: %1$s}
                ---
                apiVersion: apiregistration.k8s.io/v1
                kind: APIService
                metadata: {name: %3$s.%2$s}
                spec:
                  group: %2$s
                  version: %3$s
                  service: {name: adapter, namespace: default, port: %4$d}
                  insecureSkipTLSVerify: true
                  groupPriorityMinimum: 100
                  versionPriority: 100
                """.formatted(
                        Kubernetes.HERE, GROUP, VERSION, server.getAddress().getPort()));
        kubernetes.does("kubectl", "apply", "-f", objects.toString());
    }

    /** The sum of a series of the node with this address. */
    public static double read(String address, String series) throws IOException, InterruptedException {
        return ThreeNodes.read(URI.create("http://" + address + ":" + METRICS + "/metrics"))
                .lines()
                .filter(line -> line.matches(series + "[ {].*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private void answer(HttpExchange call) throws IOException {
        try (call) {
            URI uri = call.getRequestURI();
            Matcher asked = ASKED.matcher(uri.getPath());
            if (asked.matches()) {
                String selector =
                        Objects.requireNonNull(uri.getQuery()).replaceFirst(".*labelSelector=([^&]*).*", "$1");
                List<Object> items = values(asked.group(1), selector, asked.group(2));
                send(call, Map.of("kind", "MetricValueList", "apiVersion", API, "items", items));
            } else if (uri.getPath().endsWith(VERSION)) {
                send(
                        call,
                        Map.of(
                                "kind",
                                "APIResourceList",
                                "apiVersion",
                                "v1",
                                "groupVersion",
                                API,
                                "resources",
                                List.of(Map.of(
                                        "name",
                                        "pods/autonet_entities",
                                        "namespaced",
                                        true,
                                        "kind",
                                        "MetricValueList",
                                        "verbs",
                                        List.of("get")))));
            } else {
                call.sendResponseHeaders(NOT_FOUND, -1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Object> values(String namespace, String selector, String series)
            throws IOException, InterruptedException {
        String pods = kubernetes.does(
                "kubectl",
                "--namespace=" + namespace,
                "get",
                "pods",
                "--selector=" + selector,
                "--output=jsonpath={range .items[*]}{.metadata.name} {.status.podIP} {.status.containerStatuses[0].ready}{'\\n'}{end}");
        List<Object> values = new ArrayList<>();
        for (String pod : pods.lines().filter(line -> line.endsWith(" true")).toList()) {
            String[] words = pod.split(" ", -1);
            values.add(Map.of(
                    "describedObject", Map.of("kind", "Pod", "namespace", namespace, "name", words[0]),
                    "metric", Map.of("name", series),
                    "timestamp", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                    "value", Long.toString(Math.round(read(words[1], series)))));
        }
        return values;
    }

    private static void send(HttpExchange call, Object answer) throws IOException {
        byte[] json = new ObjectMapper().writeValueAsBytes(answer);
        call.getResponseHeaders().set("Content-Type", "application/json");
        call.sendResponseHeaders(200, json.length);
        call.getResponseBody().write(json);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
