package computer.autonet.ml.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelHubTest {
    private static final byte[] CONFIG = "{\"model_type\": \"gpt2\"}".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path temp;

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    private String serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI() + " "
                        + exchange.getRequestHeaders().getFirst("Authorization"));
                handler.handle(exchange);
            }
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** A length of 0 sends the body without announcing its length. */
    private static HttpHandler body(long length, byte[] content) {
        return exchange -> {
            exchange.sendResponseHeaders(200, length);
            exchange.getResponseBody().write(content);
            exchange.getResponseBody().close();
        };
    }

    private static void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().add("Location", location);
        exchange.sendResponseHeaders(307, -1);
    }

    private ModelHub hub(String endpoint) {
        return new ModelHub(
                Map.of("HF_ENDPOINT", endpoint, "HF_HOME", temp.toString(), "HF_TOKEN", "hf_test\n"),
                line -> {},
                time -> {});
    }

    @Test
    void data11TheTokenStaysWithTheEndpointAndAFileIsDownloadedOnce() throws IOException {
        String cdn = serve(body(0, CONFIG));
        String endpoint =
                serve(exchange -> redirect(exchange, requests.size() == 1 ? "/moved" : cdn + "/blob?sig=a%2Fb"));
        assertThat(hub(endpoint + "/mirror/").file("org/tiny", ModelHub.CONFIG)).hasBinaryContent(CONFIG);
        assertThat(hub(endpoint + "/mirror").file("org/tiny", ModelHub.CONFIG)).hasBinaryContent(CONFIG);
        assertThat(requests)
                .containsExactly(
                        "/mirror/org/tiny/resolve/main/config.json Bearer hf_test",
                        "/moved Bearer hf_test",
                        "/blob?sig=a%2Fb null");
    }

    @Test
    void failedDownloadsNameTheCauseAndCacheNothing() throws IOException {
        byte[] weights = Safetensors.write(List.of(new NamedTensor("w", new int[] {2}, new float[2])), Map.of());
        Map<String, HttpHandler> failures = Map.of(
                "HF_TOKEN", exchange -> exchange.sendResponseHeaders(401, -1),
                "HTTP 404", exchange -> exchange.sendResponseHeaders(404, -1),
                "HTTP 503", exchange -> exchange.sendResponseHeaders(503, -1),
                "10 redirects", exchange -> redirect(exchange, "/again"),
                "invalid or insecure",
                        exchange -> redirect(exchange, temp.toUri().toString()),
                "larger than 4096 MiB", body(1L << 40, weights),
                "could not be downloaded", body(1_000, weights),
                "did not send a complete", body(0, Arrays.copyOf(weights, weights.length - 1)));
        for (var failure : failures.entrySet()) {
            ModelHub hub = hub(serve(failure.getValue()));
            assertThatThrownBy(() -> hub.file("org/tiny", ModelHub.WEIGHTS))
                    .hasMessageContaining(failure.getKey())
                    .hasMessageNotContaining("hf_test");
        }
        try (Stream<Path> files = Files.walk(temp)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allMatch(file -> file.toString().contains("/.autonet/"));
        }
        assertThat(hub(serve(body(0, weights))).file("org/tiny", ModelHub.WEIGHTS))
                .hasBinaryContent(weights);
    }

    @Test
    void anUnsupportedArchitectureIsRefusedBeforeItsWeightsAreFetched() throws IOException {
        ModelHub hub = hub(serve(body(0, CONFIG)));
        assertThatThrownBy(() -> PretrainedModel.fetch("org/tiny", 0, hub))
                .hasMessageContainingAll("gpt2", "distilbert");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aShardedLanguageModelIsDownloadedOnceAlthoughOptionalFilesAreMissing() throws IOException {
        Path model = TinyLlama.write(temp.resolve("served"));
        Files.move(model.resolve(ModelHub.WEIGHTS), model.resolve("part.safetensors"));
        Files.writeString(model.resolve(DecoderCheckpoint.INDEX), "{\"weight_map\": {\"w\": \"part.safetensors\"}}");
        Files.writeString(model.resolve("chat_template.jinja"), "separate template");
        ModelHub hub = hub(serve(exchange -> {
            Path file = model.resolve(exchange.getRequestURI().getPath().replaceFirst(".*/", ""));
            if (Files.exists(file)) {
                body(0, Files.readAllBytes(file)).handle(exchange);
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }));

        PretrainedDecoder fetched = PretrainedDecoder.fetch("org/tiny", hub);
        requests.clear();

        assertThat(fetched.folder().resolve("part.safetensors")).exists();
        assertThat(fetched.tokenizerFiles().get(ChatTokenizer.CONFIG))
                .asString()
                .contains("separate template");
        assertThat(PretrainedDecoder.fetch("org/tiny", hub)).isEqualTo(fetched);
        assertThat(requests).isEmpty();
    }

    @Test
    void foldersPythonsCacheAndBadNamesCauseNoRequest() throws IOException {
        String endpoint = serve(body(0, CONFIG));
        Path repository = temp.resolve("hub/models--org--tiny");
        Path snapshot = Files.createDirectories(repository.resolve("snapshots/abc123"));
        Files.writeString(Files.createDirectories(repository.resolve("refs")).resolve("main"), "abc123");
        Files.write(snapshot.resolve(ModelHub.CONFIG), CONFIG);
        Files.write(snapshot.resolve(ModelHub.TOKENIZER), CONFIG);
        Files.writeString(snapshot.resolve(ModelHub.WEIGHTS), "version https://git-lfs");
        assertThat(hub(endpoint).file("org/tiny", ModelHub.CONFIG).toRealPath()).hasParent(snapshot.toRealPath());
        assertThatThrownBy(() -> hub(endpoint).file(snapshot.toString(), ModelHub.WEIGHTS))
                .hasMessageContaining("git lfs pull");
        for (String name : List.of("../absent", "a/b/c", "a/b?c", "a b")) {
            assertThatThrownBy(() -> hub(endpoint).file(name, ModelHub.CONFIG))
                    .hasMessageContaining("neither a folder nor");
        }
        var offline = new ModelHub(
                Map.of("HF_ENDPOINT", endpoint, "HF_HOME", temp.toString(), "HF_HUB_OFFLINE", "1"), line -> {});
        assertThatThrownBy(() -> offline.file("org/other", ModelHub.CONFIG)).hasMessageContaining("HF_HUB_OFFLINE");
        assertThatThrownBy(() -> ModelHub.inDryRun(() -> hub(endpoint).file("org/other", ModelHub.CONFIG)))
                .hasMessageContaining("a dry run downloads nothing");
        assertThat(requests).isEmpty();
    }
}
