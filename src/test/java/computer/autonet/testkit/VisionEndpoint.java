package computer.autonet.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.adapter.llm.ChatEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A chat endpoint whose model names colours, and rules 1 if the last image is red, or else 2. */
public final class VisionEndpoint implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** What the server does with images. */
    public enum Sight {
        SEES,
        DROPS,
        REFUSES,
        /** It refuses only those of a trial. */
        SEES_ONLY_PROBES,
        /** It refuses more than two in a request. */
        SEES_TWO,
        DOWN
    }

    public final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    public VisionEndpoint(Sight sight) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/chat/completions", exchange -> {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            requests.add(request);
            boolean refuses = !images(request).isEmpty()
                    && (sight == Sight.REFUSES
                            || (sight == Sight.SEES_ONLY_PROBES && isTrial(request))
                            || (sight == Sight.SEES_TWO && images(request).size() > 2));
            int status = sight == Sight.DOWN ? 404 : refuses ? 400 : 200;
            String answer = status == 200 ? answer(request, sight) : "{\"error\": \"no\"}";
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    public static boolean isTrial(JsonNode request) {
        return request.at("/messages/0/content").asText().startsWith("You judge");
    }

    public static List<byte[]> images(JsonNode request) {
        return request.findValuesAsText("url").stream()
                .map(url -> Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1)))
                .toList();
    }

    private static String answer(JsonNode request, Sight sight) {
        List<byte[]> images = sight == Sight.DROPS ? List.of() : images(request);
        String colour = images.isEmpty() ? "red" : Pictures.colour(images.get(images.size() - 1), 0, 0);
        return """
                {"model": "%s", "choices": [{"message": {"content": "%s"}}]}
                """.formatted(request.path("model").asText(), content(request, colour));
    }

    private static String content(JsonNode request, String colour) {
        JsonNode words = request.at("/response_format/json_schema/schema/properties/ruling/enum");
        if (words.path(0).isTextual()) {
            String ruling = words.get(colour.equals("red") ? 1 : 2).asText();
            return "{\\\"reason\\\": \\\"It is " + colour + ".\\\", \\\"ruling\\\": \\\"" + ruling + "\\\"}";
        }
        return colour + ".";
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v1");
    }

    public ChatEndpoint as(String model) {
        return new ChatEndpoint(address(), model, Optional.empty(), Duration.ofMinutes(1));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
