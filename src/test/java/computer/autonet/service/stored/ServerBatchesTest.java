package computer.autonet.service.stored;

import static computer.autonet.service.serve.ServerUnderTest.error;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.serve.ApiAccess;
import computer.autonet.service.serve.ModelServer;
import computer.autonet.service.serve.RequestQueue;
import computer.autonet.service.serve.ServedModel;
import computer.autonet.service.serve.ServedModels;
import computer.autonet.service.serve.ServedTexts;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files and batches on a local server, with a clock that the test moves. */
@Timeout(300)
class ServerBatchesTest {
    private static final String CHAT = "/v1/chat/completions";
    private static final String EMBEDDINGS = "/v1/embeddings";

    @TempDir
    Path folder;

    private final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
    private final List<ModelServer> servers = new ArrayList<>();
    private final Semaphore pieces = new Semaphore(1_000);
    private final AtomicLong wantedRows = new AtomicLong();
    private long maxBytes = 1 << 30;

    /** Takes a permit after each piece. */
    private final class PausingEngine implements BatchEngine {
        @Override
        public boolean buys() {
            return false;
        }

        @Override
        public boolean takesBatches(ServedModel model) {
            return true;
        }

        @Override
        public void run(Run run) {
            var pausing = new JobSupervisor() {
                @Override
                public void read(RowSpool rows, long failedInputs) {
                    run.supervisor().read(rows, failedInputs);
                }

                @Override
                public void advanced(long rows, long total) {
                    wantedRows.set(total);
                    run.supervisor().advanced(rows, total);
                    try {
                        pieces.acquire();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new CancellationException();
                    }
                }

                @Override
                public boolean wantsStop() {
                    return run.supervisor().wantsStop();
                }
            };
            new LocalBatchEngine()
                    .run(new Run(
                            run.model(),
                            run.endpoint(),
                            run.request(),
                            run.state(),
                            pausing,
                            run.progress(),
                            run.written()));
        }
    }

    @BeforeEach
    void writeModels() throws IOException {
        TinyLlama.write(folder.resolve("llama"));
        ByteLevelBert.write(folder.resolve("bert"), 1);
        TinyHeads.reranker(folder.resolve("ranker"));
    }

    private static String text(int index) {
        return "{'model':'bert','input':'text " + index + "'}";
    }

    private Path store() {
        return folder.resolve("stores").resolve("a".repeat(32));
    }

    private BatchClient start(String... names) {
        var loader = new ServedModels(ModelLoader.cpu(1), Quantization.NONE, ServedTexts.DEFAULTS, line -> {});
        List<ServedModel> models = Stream.of(names)
                .map(name -> loader.local(name, folder.resolve(name).toString()).withAliases(List.of("my-" + name)))
                .toList();
        var settings = new StoreSettings(store(), false, maxBytes, clock::get);
        servers.add(ModelServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                () -> new ModelServer.Content(
                        models, Optional.of(ServerBatches.start(settings, models, new PausingEngine(), line -> {}))),
                new ApiAccess(Optional.of("key")),
                new RequestQueue(2, 2)));
        return new BatchClient(servers.get(servers.size() - 1).url(), "key");
    }

    @AfterEach
    void stop() {
        servers.forEach(ModelServer::close);
        servers.clear();
    }

    private List<String> stored() throws IOException {
        try (Stream<Path> files = Files.list(store())) {
            return files.map(path -> path.getFileName().toString()).toList();
        }
    }

    @Test
    void files04Files07EachEndpointAnswersAsALiveRequestDoesAndNamesTheTrueModel() {
        BatchClient api = start("llama", "bert", "ranker");
        String chat = "{'model':'my-llama','seed':3,'max_tokens':5,'messages':[{'role':'user','content':'Hi #'}]}";
        Map<String, String> bodies = Map.of(
                CHAT + " /choices",
                chat,
                "/v1/completions /choices",
                "{'model':'my-llama','prompt':'a#','seed':1,'n':2,'logprobs':1}",
                "/v1/responses /output/0/content",
                chat.replace("messages", "input").replace("max_", "max_output_"),
                EMBEDDINGS + " /data",
                "{'model':'my-bert','input':['good #','bad']}",
                "/v1/rerank /results",
                "{'model':'my-ranker','query':'good','documents':['bad #','good']}");
        bodies.forEach((name, body) -> {
            String[] parts = name.split(" ", 2);
            IntFunction<String> line =
                    i -> i == 1 ? body.replace("{'model", "{'size':1,'model") : body.replace("#", "" + i);

            JsonNode batch = api.awaitEnd(api.start(parts[0], 3, line));

            assertThat(BatchClient.summary(batch)).as(batch.toString()).isEqualTo("completed 3 2 1");
            long tokens = 0;
            for (JsonNode answer : api.file(batch, "output")) {
                JsonNode live = BatchClient.ok(api.send(
                        "POST",
                        parts[0].substring(3),
                        line.apply(answer.get("custom_id").asInt())));
                assertThat(answer.at("/response/body" + parts[1])).isNotEmpty().isEqualTo(live.at(parts[1]));
                assertThat(answer.at("/response/body/model"))
                        .isEqualTo(live.get("model"))
                        .isEqualTo(batch.get("model"));
                tokens += live.at("/usage/total_tokens").asLong();
            }
            assertThat(batch.at("/usage/total_tokens").asLong()).isEqualTo(tokens);
            assertThat(api.file(batch, "error").toString()).contains("\"custom_id\":\"1\"", "'size' is not supported");
            assertThat(api.file(batch, "receipts")).isEmpty();
        });
    }

    @Test
    void aTextThatALiveRequestCannotHaveIsAnErrorAndNoCutVector() {
        BatchClient api = start("bert");
        String tooLong = "{'input':['a','" + "a ".repeat(3_000) + "']}";

        JsonNode mixed = api.awaitEnd(api.start(EMBEDDINGS, 13, i -> i < 12 ? tooLong : text(i)));
        JsonNode none = api.awaitEnd(api.start(EMBEDDINGS, 1, i -> tooLong));

        assertThat(BatchClient.summary(mixed)).isEqualTo("completed 13 1 12");
        assertThat(api.file(mixed, "output").get(0).get("id").asText()).endsWith("_13");
        assertThat(BatchClient.summary(none)).isEqualTo("completed 1 0 1");
        assertThat(api.file(none, "error").get(0).at("/error/code").asText()).isEqualTo("context_length_exceeded");
    }

    @Test
    void files03AFileWithBadLinesFailsWithTheirNumbers() throws IOException {
        BatchClient api = start("bert", "ranker");
        String good = BatchClient.lines(EMBEDDINGS, 1, ServerBatchesTest::text);
        String file = api.upload(good + "\n" + good + "{'custom_id':\n" + good.replace("'0'", "7")
                + good.replace("'0'", "'a'").replace(EMBEDDINGS, CHAT)
                + good.replace("'0'", "'b'").replace("bert", "gpt")
                + good.replace("'0'", "'c'").replace("bert", "ranker"));
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(BatchClient.lines(
                            EMBEDDINGS, 200, i -> "{'model':'bert','n':32,'input':[" + "'',".repeat(99) + "'']}")
                    .replace('\'', '"')
                    .getBytes(UTF_8));
        }
        Function<String, List<String>> flaws = id -> api.awaitEnd(
                        BatchClient.ok(api.create(EMBEDDINGS, id)).get("id").asText())
                .at("/errors/data")
                .valueStream()
                .map(flaw -> flaw.get("line") + " " + flaw.get("code").asText())
                .toList();

        assertThat(flaws.apply(file))
                .containsExactly(
                        "3 duplicate_custom_id",
                        "4 invalid_json_line",
                        "5 missing_required_parameter",
                        "6 mismatched_endpoint",
                        "7 model_not_found",
                        "8 mismatched_model");
        assertThat(flaws.apply(api.upload("\n"))).containsExactly("null empty_file");
        assertThat(flaws.apply(BatchClient.ok(api.upload(packed.toByteArray(), "purpose", "batch"))
                        .get("id")
                        .asText()))
                .containsExactly("63 too_many_tasks");
        assertThat(error(api.create(CHAT, file))).isEqualTo("400 invalid_value endpoint");
        assertThat(error(api.create(EMBEDDINGS, "file-none"))).isEqualTo("404 file_not_found null");
        JsonNode page = api.get("/batches?limit=2");
        assertThat(page.get("has_more").asBoolean()).isTrue();
        assertThat(api.get("/batches?after=" + page.get("last_id").asText()).findValuesAsText("input_file_id"))
                .containsExactly(file);
    }

    @Test
    void files06ACancelledOrExpiredBatchKeepsItsFinishedRows() throws IOException {
        BatchClient api = start("bert");
        pieces.drainPermits();
        String first = api.start(EMBEDDINGS, 200, ServerBatchesTest::text);
        api.awaitAnswers(first);
        String waiting = api.start(EMBEDDINGS, 5, ServerBatchesTest::text);
        Patience.await("its check", 30, () -> api.batch(waiting).hasNonNull("in_progress_at"));
        api.send("POST", "/batches/" + waiting + "/cancel", "");
        assertThat(BatchClient.summary(api.awaitEnd(waiting))).isEqualTo("cancelled 5 0 5");

        assertThat(BatchClient.summary(BatchClient.ok(api.send("POST", "/batches/" + first + "/cancel", ""))))
                .isEqualTo("cancelling 200 32 0");
        pieces.release(2);

        JsonNode cancelled = api.awaitEnd(first);
        assertThat(BatchClient.summary(cancelled)).isEqualTo("cancelled 200 64 136");
        assertThat(api.file(cancelled, "output")).hasSize(64);
        assertThat(api.file(cancelled, "error"))
                .hasSize(136)
                .allMatch(line -> line.at("/error/code").asText().equals("batch_cancelled"));

        String late = api.start(EMBEDDINGS, 200, ServerBatchesTest::text);
        api.awaitAnswers(late);
        clock.addAndGet(StoredBatch.WINDOW.toMillis());
        pieces.release(2);
        assertThat(BatchClient.summary(api.awaitEnd(late))).isEqualTo("expired 200 64 136");
        assertThat(error(api.send("POST", "/batches/" + late + "/cancel", "")))
                .isEqualTo("409 batch_not_cancellable null");
    }

    @Test
    void files01ABatchContinuesAfterARestartAndASecondServerCannotTouchIt() throws IOException {
        BatchClient first = start("bert");
        pieces.drainPermits();
        String id = first.start(EMBEDDINGS, 100, ServerBatchesTest::text);
        first.awaitAnswers(id);
        BatchClient.ok(first.send(
                "DELETE", "/files/" + first.batch(id).get("input_file_id").asText(), ""));
        assertThat(error(start("bert").send("GET", "/batches", ""))).isEqualTo("409 store_unavailable null");
        assertThat(error(new BatchClient(first.url(), "other").send("GET", "/files", "")))
                .isEqualTo("401 invalid_api_key null");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(store())))
                .isEqualTo("rwx------");
        stop();
        Files.writeString(store().resolve("file-half-uploaded"), "{");
        pieces.release(100);

        BatchClient second = start("bert");

        JsonNode batch = second.awaitEnd(id);
        assertThat(second.file(batch, "output").stream()
                        .map(line -> line.get("custom_id").asInt()))
                .containsExactlyElementsOf(IntStream.range(0, 100).boxed().toList());
        assertThat(wantedRows.get()).isEqualTo(100 - 32);
        String output = batch.get("output_file_id").asText();
        assertThat(stored()).containsExactlyInAnyOrder("lock", id + ".json", output, output + ".json");
    }

    @Test
    void files02FilesArePagedAndHaveLimitsOfSizeAndTime() throws IOException {
        maxBytes = 100_000;
        BatchClient api = start("bert");
        assertThat(store()).doesNotExist();
        List<String> ids = Stream.of("", "b\r\n--edg", "c").map(api::upload).toList();
        assertThat(api.send("GET", "/files/" + ids.get(1) + "/content", "").body())
                .isEqualTo("b\r\n--edg");
        assertThat(api.send("GET", "/files/" + ids.get(0) + "/content", "").body())
                .isEmpty();
        assertThat(api.get("/files?limit=2").findValuesAsText("id")).containsExactly(ids.get(2), ids.get(1));
        BatchClient.ok(api.send("DELETE", "/files/" + ids.get(1), ""));
        assertThat(api.get("/files?order=asc&after=" + ids.get(1)).findValuesAsText("id"))
                .containsExactly(ids.get(2));
        assertThat(api.get("/files?purpose=batch_output").get("data")).isEmpty();

        byte[] small = new byte[9];
        assertThat(error(api.send("GET", "/files/" + ids.get(1), ""))).isEqualTo("404 file_not_found null");
        assertThat(error(api.send("PUT", "/files", ""))).isEqualTo("405 method_not_allowed null");
        assertThat(error(api.send("POST", "/files", "{}"))).isEqualTo("400 invalid_value null");
        assertThat(error(api.send(
                        "POST",
                        "/files",
                        "multipart/form-data; boundary=x",
                        HttpRequest.BodyPublishers.ofString("--x\r\nCon"))))
                .isEqualTo("400 invalid_value null");
        assertThat(error(api.upload(small))).isEqualTo("400 missing_required_parameter purpose");
        assertThat(error(api.upload(small, "purpose", "fine-tune"))).isEqualTo("400 invalid_value purpose");
        assertThat(error(api.upload(new byte[100_001], "purpose", "batch"))).isEqualTo("413 storage_full null");
        assertThat(declaring(URI.create(api.url()), 300 << 20)).contains("413", "request_too_large");
        assertThat(stored()).hasSize(1 + 2 * 2);
        JsonNode large = api.awaitEnd(api.start(EMBEDDINGS, 200, ServerBatchesTest::text));
        assertThat(large.at("/errors/data/0/code").asText()).isEqualTo("storage_full");

        String brief = BatchClient.ok(api.upload(small, "purpose", "batch", "expires_after[seconds]", "3600"))
                .get("id")
                .asText();
        clock.addAndGet(3_600_000);
        assertThat(api.get("/files").findValuesAsText("id"))
                .contains(ids.get(0))
                .doesNotContain(brief);
        clock.addAndGet(ServerStore.RETENTION.toMillis());
        Patience.await("the deletion", 30, () -> store().toFile().list().length == 1);
    }

    /** The response to an upload's headers alone. */
    private static String declaring(URI server, int length) throws IOException {
        try (var socket = new Socket(server.getHost(), server.getPort())) {
            socket.getOutputStream()
                    .write(
                            ("POST /v1/files HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer key\r\nConnection: close\r\n"
                                            + "Content-Type: multipart/form-data; boundary=x\r\nContent-Length: "
                                            + length + "\r\n\r\n--x")
                                    .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void theStoreOfAServerThatNeverReturnsExpires() throws IOException {
        Path old = Files.createDirectories(store().resolveSibling("b".repeat(32)));
        Path recent = Files.createDirectories(store().resolveSibling("c".repeat(32)));
        Files.setLastModifiedTime(
                old, FileTime.fromMillis(clock.get() - Duration.ofDays(32).toMillis()));
        Files.setLastModifiedTime(
                recent, FileTime.fromMillis(clock.get() - Duration.ofDays(29).toMillis()));

        start("bert");

        assertThat(old).doesNotExist();
        assertThat(recent).exists();
    }

    @Test
    void healthNeedsNoKeyAndRerankingObeysTheLimitsOfCohereAndVllm() throws IOException {
        var api = new BatchClient(start("ranker").url().replace("/v1", ""), "key");
        assertThat(new BatchClient(api.url(), "none")
                        .get("/health")
                        .get("status")
                        .asText())
                .isEqualTo("ok");
        BiFunction<String, String, HttpResponse<String>> rerank = (document, limit) ->
                api.send("POST", "/v2/rerank", "{'query':'good','documents':['" + document + "']" + limit + "}");
        BiFunction<String, String, JsonNode> results =
                rerank.andThen(response -> BatchClient.ok(response).get("results"));
        String endless = "good bad ".repeat(2_000);

        JsonNode start = results.apply("good bad", "");

        assertThat(start).isNotEqualTo(results.apply("good bad good", ""));
        assertThat(results.apply(endless, ",'max_tokens_per_doc':2")).isEqualTo(start);
        assertThat(results.apply(endless, ",'truncate_prompt_tokens':6")).isEqualTo(start);
        assertThat(results.apply("good bad", ",'max_tokens_per_doc':4096,'truncate_prompt_tokens':64"))
                .isEqualTo(start);
        assertThat(results.apply(endless, ",'truncate_prompt_tokens':-1")).hasSize(1);
        assertThat(error(rerank.apply(endless, ",'max_tokens_per_doc':4096")))
                .isEqualTo("400 context_length_exceeded documents");
        assertThat(error(rerank.apply(endless, ",'truncate_prompt_tokens':3")))
                .isEqualTo("400 invalid_value truncate_prompt_tokens");
    }
}
