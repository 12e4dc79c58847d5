package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.cli.serve.ServeCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A running model server, and requests to it. In request bodies, single quotes stand for double quotes. */
public record ServerUnderTest(ModelServer server) implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static ServerUnderTest start(Object... arguments) {
        var command = new ServeCommand();
        new CommandLine(command)
                .setOverwrittenOptionsAllowed(true)
                .parseArgs(Stream.concat(
                                Stream.of("--port=0"), Stream.of(arguments).map(Object::toString))
                        .toArray(String[]::new));
        return new ServerUnderTest(command.start());
    }

    /** What a model folder answers to one PNG file. */
    public static JsonNode predict(Path model, Path image) throws IOException {
        try (var served = start(model)) {
            return ok(served.post("/predict", "image/png", Files.readAllBytes(image)))
                    .at("/data/0");
        }
    }

    /** The answer to a CSV or PNG file. */
    public JsonNode predictFile(Path file) throws IOException {
        return ok(post(
                "/predict", file.toString().endsWith(".csv") ? "text/csv" : "image/png", Files.readAllBytes(file)));
    }

    public URI url() {
        return URI.create(server.url());
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(server.url() + path)).timeout(Duration.ofMinutes(2));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    public HttpResponse<String> get(String path) {
        return send(request(path));
    }

    public HttpResponse<String> post(String path, String json) {
        return post(path, "application/json", json.replace('\'', '"').getBytes(UTF_8));
    }

    HttpResponse<String> post(String path, String type, byte[] body) {
        return send(request(path).header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    public JsonNode answer(String path, String json) throws IOException {
        return ok(post(path, json));
    }

    public List<JsonNode> events(String path, String json) throws IOException {
        HttpResponse<String> response = post(path, json);
        assertThat(response.body()).endsWith("\n\ndata: [DONE]\n\n");
        assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
        List<JsonNode> events = new ArrayList<>();
        for (String line : response.body()
                .lines()
                .filter(each -> each.startsWith("data: {"))
                .toList()) {
            events.add(JSON.readTree(line.substring("data: ".length())));
        }
        return events;
    }

    static JsonNode ok(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    /** The status, code and parameter of an error in OpenAI's shape. */
    public static String error(HttpResponse<String> response) throws IOException {
        JsonNode error = JSON.readTree(response.body()).path("error");
        assertThat(error.fieldNames())
                .toIterable()
                .as(response.body())
                .containsExactly("message", "type", "param", "code");
        return response.statusCode() + " " + error.get("code").asText() + " "
                + error.get("param").asText();
    }

    @Override
    public void close() {
        server.close();
    }
}
