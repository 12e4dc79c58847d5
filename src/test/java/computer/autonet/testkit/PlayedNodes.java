package computer.autonet.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.adapter.kubernetes.KubernetesApi;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a kubelet and the nodes in its pods would say: each pod is ready at once, and tells its figures at an address of this machine.
 * Pods have no machine, so Kubernetes removes them as soon as they are told to end.
 */
public final class PlayedNodes implements AutoCloseable {
    /** The tag of an image whose program lacks the rules of an enacted law. */
    public static final String LACKS_A_LAW = "lacking";

    public static final int SHARDS = 7;
    public static final Instant CERTIFIED = Instant.ofEpochSecond(1_798_000_000);

    private static final int MOST_NODES = 6;
    private static final int METRICS = 9092;
    private static final long PAUSE_MILLIS = 200;

    private final KubernetesApi api;
    private final String pods;
    private final List<HttpServer> servers = new ArrayList<>();
    private final Map<Integer, String> images = new ConcurrentHashMap<>();
    private final Thread kubelet = new Thread(this::play, "kubelet");
    private volatile boolean ended;
    private volatile int mostMissing;

    /** @param api for somebody who may do anything */
    public PlayedNodes(KubernetesApi api, String namespace) throws IOException {
        this.api = api;
        pods = "/api/v1/namespaces/" + namespace + "/pods";
        for (int number = 0; number < MOST_NODES; number++) {
            int own = number;
            HttpServer node = HttpServer.create(new InetSocketAddress(address(number), METRICS), 0);
            node.createContext("/metrics", exchange -> tell(exchange, own));
            node.start();
            servers.add(node);
        }
        kubelet.start();
    }

    private static String address(int number) {
        return "127.0.9." + (number + 1);
    }

    private void tell(HttpExchange exchange, int number) throws IOException {
        boolean lawful = !images.getOrDefault(number, "").endsWith(":" + LACKS_A_LAW);
        byte[] figures = "autonet_law_ready %s\nautonet_shards %d.0\nautonet_certified_timestamp_seconds %d.0\n"
                .formatted(lawful ? "1.0" : "0.0", SHARDS, CERTIFIED.getEpochSecond())
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, figures.length);
        exchange.getResponseBody().write(figures);
        exchange.close();
    }

    private void play() {
        try {
            while (!ended) {
                try {
                    turn();
                } catch (IOException again) {
                    // The pod that was just listed is gone, or a busy server took too long.
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void turn() throws IOException, InterruptedException {
        JsonNode found = api.get(pods + "?labelSelector=app.kubernetes.io/component=node")
                .path("items");
        int ready = 0;
        int most = -1;
        List<String> starting = new ArrayList<>();
        for (JsonNode pod : found) {
            String name = pod.at("/metadata/name").asText();
            int number = Integer.parseInt(name.replaceFirst("^.*-", ""));
            images.put(number, pod.at("/spec/containers/0/image").asText());
            most = Math.max(most, number);
            if (pod.at("/status/podIP").isTextual()) {
                ready++;
            } else {
                starting.add(name);
            }
        }
        images.keySet().removeIf(number -> number >= found.size() && starting.isEmpty());
        mostMissing = Math.max(mostMissing, most + 1 - ready);
        for (String name : starting) {
            api.merge(pods + "/" + name + "/status", ready(address(Integer.parseInt(name.replaceFirst("^.*-", "")))));
        }
    }

    private static ObjectNode ready(String address) {
        ObjectNode change = new ObjectMapper().createObjectNode();
        ObjectNode status = change.putObject("status").put("phase", "Running").put("podIP", address);
        status.putArray("podIPs").addObject().put("ip", address);
        status.putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True")
                .put("lastTransitionTime", Instant.now().toString());
        return change;
    }

    /** From here on it is counted how many do not serve at once. */
    public void watchFromNow() {
        mostMissing = 0;
    }

    public int mostMissing() {
        return mostMissing;
    }

    /** Whether all pods have an image with this tag. */
    public boolean all(String tag) {
        return images.values().stream().allMatch(image -> image.endsWith(":" + tag));
    }

    @Override
    public void close() throws InterruptedException {
        ended = true;
        kubelet.join();
        servers.forEach(server -> server.stop(0));
    }
}
