package computer.autonet.ml.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyLlama;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** DATA-11, against a Hub on loopback. */
@Timeout(60)
class HubDownloadTest {
    private static final String MODEL = "org/tiny";
    private static final String COMMIT = "abc123";

    @TempDir
    Path temp;

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private final List<Long> waits = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    /** What the next requests for the weights get instead of the file. */
    private final Queue<HttpHandler> faults = new ConcurrentLinkedQueue<>();

    private volatile String commit = COMMIT;
    private Path served;
    private Path home;
    private byte[] weights;

    @BeforeEach
    void startHub() throws IOException {
        served = TinyLlama.write(temp.resolve("served"));
        weights = Files.readAllBytes(served.resolve(ModelHub.WEIGHTS));
        home = Files.createDirectories(temp.resolve("home"));
        environment.put("HF_HOME", home.toString());
        environment.put("HF_ENDPOINT", serve(this::answer));
    }

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    private String serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                handler.handle(exchange);
            }
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath().replaceFirst(".*/resolve/", "");
        requests.add(path + (start(exchange) == 0 ? "" : " from " + start(exchange)));
        tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        if (!commit.isEmpty()) {
            exchange.getResponseHeaders().add("X-Repo-Commit", commit);
        }
        Path file = served.resolve(path.substring(path.indexOf('/') + 1));
        if (path.endsWith(ModelHub.WEIGHTS) && !faults.isEmpty()) {
            faults.remove().handle(exchange);
        } else if (Files.exists(file)) {
            send(exchange, Files.readAllBytes(file), Integer.MAX_VALUE);
        } else {
            exchange.sendResponseHeaders(404, -1);
        }
    }

    private static int start(HttpExchange exchange) {
        String range = exchange.getRequestHeaders().getFirst("Range");
        return range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
    }

    /** Announces the requested range, and cuts the connection after {@code limit} bytes of it. */
    private static void send(HttpExchange exchange, byte[] content, int limit) throws IOException {
        int from = start(exchange);
        exchange.getResponseHeaders()
                .add("Content-Range", "bytes " + from + "-" + (content.length - 1) + "/" + content.length);
        exchange.sendResponseHeaders(from == 0 ? 200 : 206, content.length - from);
        exchange.getResponseBody().write(content, from, Math.min(limit, content.length - from));
        exchange.getResponseBody().flush();
        exchange.getResponseBody().close();
    }

    private void fail(int times, HttpHandler fault) {
        for (int i = 0; i < times; i++) {
            faults.add(fault);
        }
    }

    private static HttpHandler status(int code) {
        return exchange -> exchange.sendResponseHeaders(code, -1);
    }

    /** A new command. */
    private ModelHub hub() {
        return new ModelHub(environment, notes::add, time -> waits.add(time.toSeconds()));
    }

    @Test
    void temporaryFailuresAreRetriedAndACutTransferContinues() {
        faults.add(exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "17");
            exchange.sendResponseHeaders(429, -1);
        });
        faults.add(status(503));
        fail(7, exchange -> send(exchange, weights, 100));
        assertThat(hub().file(MODEL, ModelHub.WEIGHTS)).hasBinaryContent(weights);
        assertThat(waits).containsExactly(17L, 2L, 1L, 1L, 1L, 1L, 1L, 1L, 1L);
        assertThat(requests).endsWith(COMMIT + "/model.safetensors from 700");
    }

    private void giveUpAfter100Bytes() {
        faults.add(exchange -> send(exchange, weights, 100));
        fail(5, status(500));
        assertThatThrownBy(() -> hub().file(MODEL, ModelHub.WEIGHTS)).hasMessageContaining("HTTP 500");
        assertThat(waits).containsExactly(1L, 2L, 4L, 8L, 8L);
        requests.clear();
    }

    @Test
    void theNextCommandContinuesAnUnfinishedDownload() {
        giveUpAfter100Bytes();
        assertThat(hub().file(MODEL, ModelHub.WEIGHTS)).hasBinaryContent(weights);
        assertThat(requests).containsExactly(COMMIT + "/model.safetensors from 100");
    }

    @Test
    void withoutACommitOrAnETagTheNextCommandStartsAgain() {
        commit = "";
        giveUpAfter100Bytes();
        assertThat(hub().file(MODEL, ModelHub.WEIGHTS)).hasBinaryContent(weights);
        assertThat(requests).containsExactly("main/model.safetensors");
    }

    @Test
    void aServerMayIgnoreTheRangeOrHaveAnotherFileByNow() {
        faults.add(exchange -> send(exchange, new byte[999], 100));
        faults.add(exchange -> send(exchange, weights, 100));
        faults.add(exchange -> send(exchange, new byte[999], 100));
        faults.add(exchange -> {
            exchange.sendResponseHeaders(200, weights.length);
            exchange.getResponseBody().write(weights);
        });
        assertThat(hub().file(MODEL, ModelHub.WEIGHTS)).hasBinaryContent(weights);
        assertThat(requests).hasSize(4);
    }

    @Test
    void allFilesComeFromTheCommitOfTheFirst() {
        ModelHub hub = hub();
        hub.file(MODEL, ModelHub.CONFIG);
        commit = "def456";

        PretrainedDecoder.fetch(MODEL, hub);
        assertThat(requests.remove(0)).isEqualTo("main/config.json");
        assertThat(requests).isNotEmpty().allMatch(request -> request.startsWith(COMMIT));
    }

    @Test
    void aRevisionSelectsItsOwnFilesBesideThoseOfTheMainBranch() throws IOException {
        Path main = hub().file(MODEL, ModelHub.WEIGHTS);
        commit = "def456";
        requests.clear();

        PretrainedDecoder proposed = PretrainedDecoder.fetch(MODEL + "@refs/pr/3", hub());

        assertThat(requests.remove(0)).isEqualTo("refs%2Fpr%2F3/config.json");
        assertThat(requests).contains("def456/model.safetensors").allMatch(request -> request.startsWith("def456"));
        assertThat(hub().cachedCommit(proposed.hubName(), folder -> true)).contains("def456");
        assertThat(hub().file(MODEL + "@main", ModelHub.WEIGHTS)).isEqualTo(main);
        assertThat(main.getParent()).isNotEqualTo(proposed.folder());
        assertThat(List.of("a/b@", "a/b@../c", "a/b@c@d", "a/b@/c", "a/b@c?d")).noneMatch(ModelHub::isName);
    }

    @Test
    void aRevisionIsFoundInPythonsCacheByItsNameOrItsCommit() throws IOException {
        Path repository = home.resolve("hub/models--org--tiny");
        Path snapshot = TinyLlama.write(repository.resolve("snapshots/fed789"));
        Files.writeString(
                Files.createDirectories(repository.resolve("refs/refs/pr")).resolve("3"), "fed789");

        for (String revision : List.of("@refs/pr/3", "@fed789")) {
            assertThat(hub().file(MODEL + revision, ModelHub.WEIGHTS).toRealPath())
                    .hasParent(snapshot.toRealPath());
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void anUnknownRevisionIsNamed() {
        commit = "";
        faults.add(exchange -> {
            exchange.getResponseHeaders().add("X-Error-Code", "RevisionNotFound");
            exchange.sendResponseHeaders(404, -1);
        });
        assertThatThrownBy(() -> hub().file(MODEL + "@v2", ModelHub.WEIGHTS))
                .hasMessageStartingWith("MODEL_NOT_FOUND: org/tiny has no revision v2");
    }

    @Test
    void aModelWithoutWeightsStartsAgainAtItsNewCommitAndOneWithWeightsStays() throws IOException {
        faults.add(status(404));
        assertThatThrownBy(() -> PretrainedDecoder.fetch(MODEL, hub())).hasMessageContaining("@refs/pr/N");
        commit = "def456";
        Files.writeString(served.resolve("generation_config.json"), "{}");
        Files.delete(served.resolve(ChatTokenizer.CONFIG));

        Path folder = PretrainedDecoder.fetch(MODEL, hub()).folder();

        assertThat(requests).endsWith("def456/model.safetensors");
        assertThat(folder.resolve("generation_config.json")).exists();
        assertThat(folder.resolve(ChatTokenizer.CONFIG)).doesNotExist();
        commit = "987654";
        requests.clear();
        PretrainedDecoder.fetch(MODEL, hub());
        assertThat(requests).isEmpty();
    }

    @Test
    void aRefusalOfTheHostOfTheFilesIsNotBlamedOnTheHubOrTheModel() throws IOException {
        for (int code : List.of(403, 404)) {
            String host = serve(status(code));
            faults.add(exchange -> {
                exchange.getResponseHeaders().add("Location", host + "/weights");
                exchange.sendResponseHeaders(302, -1);
            });
            assertThatThrownBy(() -> PretrainedDecoder.fetch(MODEL, hub()))
                    .hasMessageContainingAll("DOWNLOAD_FAILED", host + " (HTTP " + code + ")", "firewall")
                    .hasMessageNotContaining("HF_TOKEN");
        }
        assertThat(waits).isEmpty();
    }

    @Test
    void aGatedFileIsNotTakenForAMissingOne() {
        faults.add(status(403));
        assertThatThrownBy(() -> PretrainedDecoder.fetch(MODEL, hub())).hasMessageContainingAll("HTTP 403", "gated");
        assertThat(waits).isEmpty();
        assertThat(PretrainedDecoder.fetch(MODEL, hub()).folder().resolve(ModelHub.WEIGHTS))
                .exists();
    }

    @Test
    void aSavedLoginIsUsedUnlessAVariableOverridesIt() throws IOException {
        Files.writeString(home.resolve("token"), "hf_saved\r\n");
        hub().file(MODEL, ModelHub.CONFIG);
        environment.put("HF_HUB_DISABLE_IMPLICIT_TOKEN", "1");
        hub().file(MODEL, ModelHub.TOKENIZER);
        environment.put("HF_TOKEN", "hf_given");
        hub().file(MODEL, ModelHub.WEIGHTS);
        assertThat(tokens.stream().distinct()).containsExactly("Bearer hf_saved", "null", "Bearer hf_given");
    }

    @Test
    void optionalFilesReachAnOlderCacheAndTheirAbsenceIsRemembered() throws IOException {
        Files.writeString(served.resolve("modules.json"), "[]");
        Files.writeString(Files.createDirectory(served.resolve("1_Pooling")).resolve("config.json"), "{}");
        Path folder = hub().file(MODEL, ModelHub.WEIGHTS).resolveSibling("");
        for (int command = 0; command < 2; command++) {
            for (String file : List.of("modules.json", "1_Pooling/config.json")) {
                assertThat(hub().optionalFile(MODEL, file, 99)).contains(folder.resolve(file));
            }
            assertThat(hub().optionalFile(MODEL, "2_Dense/config.json", 99)).isEmpty();
        }
        assertThat(requests).hasSize(4);
        assertThatThrownBy(() -> hub().optionalFile(MODEL, "../config.json", 99))
                .hasMessageContaining("not a file in its folder");

        environment.put("HF_HUB_OFFLINE", "1");
        assertThat(hub().optionalFile(MODEL, ChatTokenizer.CONFIG, 999)).isEmpty();
        assertThat(notes).last().asString().contains("using only the cached files");
        environment.remove("HF_HUB_OFFLINE");
        assertThat(hub().optionalFile(MODEL, ChatTokenizer.CONFIG, 999)).isPresent();
    }

    @Test
    void aShardedSnapshotOfPythonIsCompletedFromItsOwnCommit() throws IOException {
        Path repository = home.resolve("hub/models--org--tiny");
        Path snapshot = TinyLlama.write(repository.resolve("snapshots/fed789"));
        Files.writeString(Files.createDirectories(repository.resolve("refs")).resolve("main"), "fed789");
        Files.move(snapshot.resolve(ModelHub.WEIGHTS), snapshot.resolve("part.safetensors"));
        Files.writeString(snapshot.resolve(DecoderCheckpoint.INDEX), "{\"weight_map\": {\"w\": \"part.safetensors\"}}");
        Files.delete(snapshot.resolve(ChatTokenizer.CONFIG));
        Path absent = Files.createDirectories(repository.resolve(".no_exist/fed789"));
        for (String file : List.of(ModelHub.WEIGHTS, "chat_template.jinja", "generation_config.json")) {
            Files.createFile(absent.resolve(file));
        }

        PretrainedDecoder model = PretrainedDecoder.fetch(MODEL, hub());

        assertThat(requests).containsExactly("fed789/tokenizer_config.json");
        assertThat(model.folder().resolve("part.safetensors")).isSymbolicLink().hasBinaryContent(weights);
        assertThat(model.tokenizerFiles().get(ChatTokenizer.CONFIG)).asString().contains("chat_template");
        assertThat(snapshot.resolve(ChatTokenizer.CONFIG)).doesNotExist();
    }

    @Test
    void aModelThatCannotFitIsRefusedBeforeItsWeightsAreRequested() throws IOException {
        Files.writeString(served.resolve(ModelHub.CONFIG), """
                {"model_type": "llama", "num_hidden_layers": 20, "hidden_size": 2048, "num_attention_heads": 32,
                 "intermediate_size": 8192, "vocab_size": 32000, "max_position_embeddings": 256}""");
        assertThatThrownBy(() -> PretrainedDecoder.fetch(MODEL, hub())).hasMessageContaining("AUTONET_HEAP");
        assertThatThrownBy(() -> PretrainedDecoder.fetchForGeneration(MODEL, Quantization.NONE, hub()))
                .hasMessageContaining("AUTONET_HEAP");
        assertThat(requests).containsOnly("main/config.json");
    }

    @Test
    void aLargeEncoderAndAnUnknownLoraTargetAreRefusedBeforeAnyWeightsToo() throws IOException {
        PretrainedDecoder decoder = PretrainedDecoder.withoutWeights(MODEL, hub());
        assertThatThrownBy(() -> decoder.fetchForTraining(hub(), 64, 0, List.of("no_proj")))
                .hasMessageContaining("no_proj");
        Files.writeString(served.resolve(ModelHub.CONFIG), """
                {"model_type": "bert", "num_hidden_layers": 48, "hidden_size": 2048, "num_attention_heads": 32,
                 "intermediate_size": 8192, "vocab_size": 32000, "max_position_embeddings": 512}""");
        assertThatThrownBy(() -> PretrainedModel.fetch("org/large", 0, hub())).hasMessageContaining("AUTONET_HEAP");
        assertThat(requests).noneMatch(request -> request.contains("safetensors"));
    }

    @Test
    void onlyNewModelsKeepTheirSamplingDefaults() throws IOException {
        Files.writeString(served.resolve("generation_config.json"), "{\"temperature\": 0.6, \"max_length\": 20}");
        PretrainedDecoder model = PretrainedDecoder.fetch(MODEL, hub());
        try (var tokenizer = new ChatTokenizer(model.tokenizerFiles(), 258)) {
            assertThat(tokenizer.samplingDefaults().temperature()).contains(0.6);
        }
        assertThat(model.withoutSamplingDefaults().tokenizerFiles().get(ChatTokenizer.CONFIG))
                .isEqualTo(Files.readAllBytes(served.resolve(ChatTokenizer.CONFIG)));
    }

    @Test
    void aProxyGetsItsPasswordButNotTheToken() throws IOException {
        List<String> logins = new CopyOnWriteArrayList<>();
        String proxy = serve(exchange -> {
            String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
            if (login == null) {
                exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"proxy\"");
                exchange.sendResponseHeaders(407, -1);
            } else {
                logins.add(login);
                answer(exchange);
            }
        });
        environment.put("HF_TOKEN", "hf_given");
        environment.put("http_proxy", proxy.replace("//", "//me:p%40ss@"));
        String loopback = environment.put("HF_ENDPOINT", "http://hub.test");
        hub().file(MODEL, ModelHub.CONFIG);
        environment.put("HF_ENDPOINT", loopback);
        hub().file(MODEL, ModelHub.TOKENIZER);
        assertThat(logins).containsExactly("Basic bWU6cEBzcw==");
        assertThat(tokens).containsExactly("null", "Bearer hf_given");
    }

    @Test
    void httpsGoesThroughATunnel() throws IOException {
        String hub = "hub.test:443";
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            environment.put("HF_ENDPOINT", "https://" + hub);
            environment.put("HF_TOKEN", "hf_given");
            environment.put("HTTPS_PROXY", "me:secret@127.0.0.1:" + proxy.getLocalPort());
            var download = CompletableFuture.runAsync(() -> hub().file(MODEL, ModelHub.CONFIG));
            try (Socket client = proxy.accept()) {
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
                assertThat(in.lines().takeWhile(line -> !line.isEmpty()).toList())
                        .startsWith("CONNECT " + hub + " HTTP/1.1")
                        .noneMatch(line -> line.contains("hf_given"));
                client.getOutputStream().write("HTTP/1.1 403 No\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThatThrownBy(download::join)
                        .hasMessageContaining("refused to connect to hub.test:443 (HTTP 403)")
                        .hasMessageNotContaining("secret");
            }
        }
    }

    @Test
    void aRateLimitIsAwaitedUntilItsSpentQuotaResets() {
        faults.add(limited(429, "\"resolvers\";r=0;t=40"));
        faults.add(limited(429, "\"day\";r=900;t=7000, \"burst\"; t=25; r=0"));
        faults.add(limited(503, "\"resolvers\";r=2999;t=200"));
        faults.add(limited(429, "\"resolvers\";r=0;t=99999999999999999999"));
        faults.add(limited(429, "soon"));
        assertThat(hub().file(MODEL, ModelHub.WEIGHTS)).hasBinaryContent(weights);
        assertThat(waits).containsExactly(40L, 25L, 4L, 300L, 8L);
    }

    private static HttpHandler limited(int status, String header) {
        return exchange -> {
            exchange.getResponseHeaders().add("RateLimit", header);
            exchange.sendResponseHeaders(status, -1);
        };
    }

    @Test
    void aRepositoryThatOnlyTheTokenOpensMayBePrivate() throws IOException {
        environment.put("HF_ENDPOINT", serve(exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.startsWith("/" + MODEL) || exchange.getRequestHeaders().containsKey("Authorization")) {
                answer(exchange);
            } else {
                exchange.getResponseHeaders()
                        .add("X-Error-Code", path.contains("gated") ? "GatedRepo" : "RepoNotFound");
                exchange.sendResponseHeaders(401, -1);
            }
        }));
        assertThat(hub().mayBePrivate(MODEL)).isFalse();
        assertThat(requests).isEmpty();

        environment.put("HF_TOKEN", "hf_given");
        assertThat(List.of(MODEL, "org/gated", "org/secret", served.toString()))
                .filteredOn(hub()::mayBePrivate)
                .containsExactly("org/secret", served.toString());
        environment.put("HF_HUB_OFFLINE", "1");
        assertThat(hub().mayBePrivate(MODEL)).isTrue();
    }
}
