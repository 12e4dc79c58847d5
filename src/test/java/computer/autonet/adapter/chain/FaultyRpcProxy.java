package computer.autonet.adapter.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A JSON-RPC proxy on loopback before a test's own chain, whose handling of each method the test can replace. */
final class FaultyRpcProxy implements AutoCloseable {
    static final String API_KEY = "MY-API-KEY";
    static final String ANY_METHOD = "*";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Fault> faults = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final HttpServer server;
    private final URI chain;

    /** Handles a call. If it sends no answer, the connection is dropped. */
    interface Fault {
        void handle(Call call) throws IOException, InterruptedException;
    }

    final class Call {
        private final HttpExchange exchange;
        private final JsonNode request;

        private Call(HttpExchange exchange) throws IOException {
            this.exchange = exchange;
            this.request = JSON.readTree(exchange.getRequestBody());
        }

        JsonNode parameter() {
            return request.path("params").path(0);
        }

        /** Asks for this block wherever the request names the tag. */
        Call replacing(String tag, long block) {
            JsonNode parameters = request.path("params");
            for (int i = 0; i < parameters.size(); i++) {
                if (parameters.get(i).asText().equals(tag)) {
                    ((ArrayNode) parameters).set(i, "0x" + Long.toHexString(block));
                }
            }
            return this;
        }

        /** The chain's true answer. */
        ObjectNode forward() throws IOException, InterruptedException {
            var post = HttpRequest.newBuilder(chain)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(request.toString()))
                    .build();
            return (ObjectNode) JSON.readTree(
                    client.send(post, HttpResponse.BodyHandlers.ofString()).body());
        }

        void pass() throws IOException, InterruptedException {
            answer(forward());
        }

        void answer(Object body) throws IOException {
            byte[] bytes = JSON.writeValueAsBytes(body);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }

        void quantity(long value) throws IOException {
            answer(Map.of("result", "0x" + Long.toHexString(value)));
        }

        void error(int code, String message) throws IOException {
            answer(Map.of("error", Map.of("code", code, "message", message)));
        }

        void status(int status, int retryAfterSeconds) throws IOException {
            exchange.getResponseHeaders().add("Retry-After", Integer.toString(retryAfterSeconds));
            exchange.sendResponseHeaders(status, -1);
        }
    }

    FaultyRpcProxy(URI chain) throws IOException {
        this.chain = chain;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                var call = new Call(exchange);
                faults.getOrDefault(call.request.path("method").asText(), faults.getOrDefault(ANY_METHOD, Call::pass))
                        .handle(call);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v3/" + API_KEY);
    }

    int requests() {
        return requests.get();
    }

    void on(String method, Fault fault) {
        faults.put(method, fault);
    }

    void heal(String method) {
        faults.remove(method);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
