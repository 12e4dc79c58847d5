package computer.autonet.cli.train;

import static computer.autonet.service.serve.ServerUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.VerifyOptions;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Timer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.protocol.process.Input;
import computer.autonet.service.node.Node;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.service.stored.BatchClient;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A buying server on a real node, beside a local server of the same models. */
@Tag("integration")
@Timeout(300)
class BuyingServerTest {
    private static final String CHAT = "{'model':'llama','messages':[{'role':'user','content':'Hi'}],'seed':3,";
    private static final String TEXTS = "{'model':'bert','input':['good','bad good']}";

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();

    private void onNode(StaffedNode.Steps steps) throws Exception {
        new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
            try {
                steps.run(node);
            } finally {
                for (AutoCloseable each : open) {
                    each.close();
                }
            }
        });
    }

    private ServerUnderTest buying(Node node, Object... flags) {
        return ServerUnderTest.start((Object[]) TrainRuns.words(
                List.of(flags),
                StaffedNode.gateway(node),
                TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER),
                "--threads=1",
                "--journal",
                folder.resolve("jobs")));
    }

    /** Starts a provider at every market. */
    private List<InferenceProvider> sell(Node node, int person, String price) {
        var listing = new InferenceProvider.Listing(Amount.parseTokens(price), Amount.ofTokens(100), 16, 0);
        List<InferenceProvider> started = new ArrayList<>();
        for (ProcessId market : Town.get(node.client().processes(MarketRules.KIND))) {
            var models = new PublishedModels(new MarketModelLoader(node.trainer(), 1));
            started.add(new InferenceProvider(
                            new MarketClient(node.client(), market),
                            Town.key(person),
                            listing,
                            models,
                            Timer.MACHINE.blocking(),
                            line -> {})
                    .start());
            open.addAll(List.of(started.get(started.size() - 1), models));
        }
        return started;
    }

    private static String withoutIds(HttpResponse<String> response) {
        return response.statusCode()
                + response.body().replaceAll("[0-9a-f]{32}", "").replaceAll("\"created(_at)?\":\\d+", "");
    }

    private static List<MarketTab> openTabs(Node node) {
        return Town.get(node.client().processes(MarketRules.KIND)).stream()
                .flatMap(id -> new MarketClient(node.client(), id).state().tabs().values().stream())
                .filter(tab -> !tab.closing())
                .toList();
    }

    @Test
    void buy01Buy08EveryEndpointAnswersAsALocalServerDoesAndHasAReceipt() throws Exception {
        Path llama = TinyLlama.write(folder.resolve("llama"));
        Files.writeString(
                llama.resolve("config.json"),
                Files.readString(llama.resolve("config.json")).replace(": 256,", ": 2400,"));
        Files.copy(Path.of("src/test/openai/tools.jinja"), llama.resolve("chat_template.jinja"));
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        List<Object> models = List.of(llama, bert, TinyHeads.reranker(folder.resolve("ranker")), "--alias=gpt=llama");
        String schema = "{'type':'object','properties':{'fine':{'type':'boolean'}},'required':['fine']}";
        List<String> requests = List.of(
                "/chat/completions " + CHAT + "'max_tokens':9,'logprobs':true,'top_logprobs':2,'n':2}",
                "/chat/completions " + CHAT.replace("llama", "gpt") + "'max_tokens':9,'top_k':5,'presence_penalty':1}",
                "/chat/completions " + CHAT + "'logit_bias':{'257':-100}}",
                "/chat/completions " + CHAT + "'response_format':{'type':'json_schema','json_schema':{'schema':"
                        + schema + "}}}",
                "/chat/completions " + CHAT + "'tool_choice':'required','parallel_tool_calls':false,"
                        + "'tools':[{'type':'function','function':{'name':'f','strict':true,'parameters':" + schema
                        + "}}]}",
                "/completions {'model':'llama','prompt':[[1,2],[3]],'echo':true,'logprobs':1,'temperature':0}",
                "/responses " + CHAT.replace("messages", "input") + "'max_output_tokens':9}",
                "/embeddings " + TEXTS,
                "/embeddings {'model':'bert','input':'good','dimensions':3,'encoding_format':'base64'}",
                "/rerank {'model':'ranker','query':'good','documents':['bad','good bad']}");
        List<String> refused = List.of(
                "/completions {'model':'llama','prompt':['a','" + "a".repeat(3_000) + "']}",
                "/embeddings {'model':'bert','input':'" + "a ".repeat(3_000) + "'}",
                "/embeddings {'model':'llama','input':'a'}");
        onNode(node -> {
            assertThatThrownBy(() -> buying(node, models, "--budget=5")).hasMessageContaining("--publish-model");
            assertThat(Town.get(node.client().processes(MarketRules.KIND))).isEmpty();
            try (var local = ServerUnderTest.start(models.toArray());
                    var paid = buying(node, models, "--budget=5", "--publish-model")) {
                sell(node, StaffedNode.STRANGER, "0.00001");
                for (String request :
                        Stream.concat(requests.stream(), refused.stream()).toList()) {
                    String[] parts = request.split(" ", 2);
                    HttpResponse<String> bought = paid.post(parts[0], parts[1]);
                    assertThat(withoutIds(bought)).isEqualTo(withoutIds(local.post(parts[0], parts[1])));
                    assertThat(bought.statusCode()).as(bought.body()).isEqualTo(refused.contains(request) ? 400 : 200);
                    String id = bought.headers().firstValue("X-Request-Id").orElseThrow();
                    assertThat(paid.get("/receipts/" + id).statusCode())
                            .isEqualTo(refused.contains(request) ? 404 : 200);
                }
                String aliased = CHAT.replace("llama", "gpt") + "'max_tokens':9";
                JsonNode chunk = paid.events("/chat/completions", aliased + ",'stream':true}")
                        .get(0);
                assertThat(chunk.get("model").asText()).isEqualTo("llama");
                assertThat(chunk.at("/choices/0/delta"))
                        .isEqualTo(
                                local.answer("/chat/completions", aliased + "}").at("/choices/0/message"));
                requireProved(paid, chunk.get("id").asText(), llama, 1);
                // These share pieces, and each receipt has only its own rows.
                List<CompletableFuture<HttpResponse<String>>> together = Stream.generate(
                                () -> CompletableFuture.supplyAsync(
                                        () -> paid.post("/embeddings", TEXTS), Timer.MACHINE.blocking()))
                        .limit(8)
                        .toList();
                for (var each : together) {
                    requireProved(
                            paid,
                            each.join().headers().firstValue("X-Request-Id").orElseThrow(),
                            bert,
                            2);
                }
                assertThat(error(paid.get("/receipts/" + "0".repeat(32)))).isEqualTo("404 receipt_not_found null");
            }
            assertThat(openTabs(node)).isEmpty();
            Town.get(node.client().processes(MarketRules.KIND))
                    .forEach(id -> requireAcknowledged(new MarketClient(node.client(), id)));
        });
    }

    private static void requireAcknowledged(MarketClient market) {
        assertThat(LongStream.range(0, market.observe(1).nextSlot())
                        .boxed()
                        .map(slot -> market.entry(slot).orElseThrow().input())
                        .flatMap(input -> input instanceof Input.Signed signed
                                        && signed.command() instanceof MarketCommand.Acknowledge stored
                                ? stored.requests().stream()
                                : Stream.<Long>empty()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(market.state().answered().keySet());
    }

    private void requireProved(ServerUnderTest server, String id, Path model, int rows) throws IOException {
        Path receipt = Files.writeString(
                folder.resolve("receipt.json"), server.get("/receipts/" + id).body());
        assertThat(JsonMappers.JSON.readTree(receipt.toFile()).get("answers")).hasSize(rows);
        VerifyOptions options =
                VerifyOptions.defaults().recompute(true).base(model).threads(1);
        assertThat(Autonet.verify(receipt, options, event -> {}).problem()).isEmpty();
    }

    @Test
    void buy04Buy09AKilledProviderCostsNoRequestAndASpentBudgetIsOpenAisError() throws Exception {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path ranker = TinyHeads.reranker(folder.resolve("ranker"));
        onNode(node -> {
            try (var hasty = buying(node, bert, "--budget=1", "--publish-model", "--wait=1s")) {
                assertThat(error(hasty.post("/embeddings", TEXTS))).isEqualTo("503 no_provider null");
            }
            try (var paid = buying(node, bert, ranker, "--budget=0.002", "--publish-model")) {
                List<InferenceProvider> cheaper = sell(node, StaffedNode.STRANGER, "0.00001");
                JsonNode first = paid.answer("/embeddings", TEXTS);
                sell(node, 1, "0.000011");
                cheaper.forEach(InferenceProvider::close);
                assertThat(paid.answer("/embeddings", TEXTS)).isEqualTo(first);

                // This needs most of the other model's share of the budget.
                String many = "{'model':'bert','input':[" + "'good',".repeat(149) + "'bad']}";
                assertThat(paid.answer("/embeddings", many).get("data")).hasSize(150);
                HttpResponse<String> spent = paid.post("/embeddings", many);
                assertThat(error(spent)).isEqualTo("429 insufficient_quota null");
                assertThat(spent.headers().firstValue("X-Should-Retry")).contains("false");
            }
        });
    }

    @Test
    void files05Files07BatchesShareTheBudgetWithLiveRequestsAndHaveReceipts() throws Exception {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        IntFunction<String> text = i -> "{'input':['good " + i + "','bad " + i + "']}";
        onNode(node -> {
            try (var paid = buying(node, bert, "--budget=0.00025", "--publish-model", "--store", folder)) {
                var api = new BatchClient(paid.url().toString(), "");
                sell(node, StaffedNode.STRANGER, "0.00001");
                JsonNode live = paid.answer("/embeddings", text.apply(1));

                JsonNode whole = api.awaitEnd(api.start("/v1/embeddings", 4, text));
                JsonNode partial = api.awaitEnd(api.start("/v1/embeddings", 20, text));

                assertThat(BatchClient.summary(whole)).as(whole.toString()).isEqualTo("completed 4 4 0");
                JsonNode line = api.file(whole, "output").get(1);
                assertThat(line.at("/response/body/data")).isEqualTo(live.get("data"));
                assertThat(api.file(whole, "receipts")).hasSize(4);
                requireProved(paid, line.get("id").asText(), bert, 2);
                // The budget buys 25 texts, and 15 are left for this batch.
                assertThat(BatchClient.summary(partial)).as(partial.toString()).isEqualTo("failed 20 7 13");
                assertThat(Amount.parseTokens(partial.get("cost").asText())).isEqualTo(Amount.parseTokens("0.00015"));
                assertThat(partial.at("/errors/data/0/code").asText()).isEqualTo("insufficient_quota");
                requireProved(paid, api.file(partial, "output").get(6).get("id").asText(), bert, 2);
                assertThat(error(paid.post("/embeddings", "{'input':'a'}"))).isEqualTo("429 insufficient_quota null");
            }
            assertThat(openTabs(node)).isEmpty();
        });
    }
}
