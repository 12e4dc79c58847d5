package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.VerifyOptions;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Timer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.stored.BatchClient;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A buying server in a process of its own, on networks whose workers sell and judge by themselves. */
@Timeout(900)
class BuyingServerNetworkTest {
    @TempDir
    Path home;

    private GuideTerminal terminal;
    private int port;

    @BeforeEach
    void start() throws IOException {
        port = Local.freePort();
        terminal = new GuideTerminal(
                home,
                List.of(
                        "AUTONET_GATEWAY_PORT=" + port,
                        "XDG_CACHE_HOME=" + home.resolve("cache"),
                        "AUTONET_API_KEY=key"),
                List.of("-Xmx2g"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        terminal.close();
    }

    private static String url(Forked server) throws Exception {
        server.await("listening", GuideTerminal.SECONDS);
        return server.text().replaceFirst("(?s).*listening +(\\S+).*", "$1");
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return HttpClient.newHttpClient()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static HttpResponse<String> embed(String url) {
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(url + "/embeddings"))
                .header("Authorization", "Bearer key")
                .POST(HttpRequest.BodyPublishers.ofString("{\"input\":\"good\"}")));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response;
    }

    @Test
    @Tag("faults")
    void buy05Buy07ALiarIsConvictedAndTheBudgetReturnsAfterAKillAndAStop() throws Exception {
        LocalModels.tinyEncoder(home.resolve("base"));
        String owner =
                " --keystore net/owner.p12 --password-file net/owner.password --as owner --gateway 127.0.0.1:" + port;
        String serve = "autonet serve base --publish-model --budget 1 --port 0 --wait 3m" + owner;
        SigningKey liar = LocalMarket.key("liar");
        terminal.type("autonet network create --out net --nodes a\nautonet node --config net/a.node.conf --auto\n"
                + "autonet account transfer --new-account --to " + liar.identity() + " 600" + owner);
        Forked killed = terminal.start(serve);
        String url = url(killed);
        HttpResponse<String> truth = embed(url);
        URI receipt = URI.create(
                url + "/receipts/" + truth.headers().firstValue("X-Request-Id").orElseThrow());
        assertThat(send(HttpRequest.newBuilder(receipt)).statusCode()).isEqualTo(401);
        killed.kill();

        Pieces.Row zeros = Pieces.Row.of(new PieceRows.Embedding(1, new float[16]).toBytes());
        MarketModel lying = (request, units, cancelled) ->
                new MarketModel.Output(Pieces.answer(Collections.nCopies(units, zeros)), units);
        var listing = new InferenceProvider.Listing(Amount.parseTokens("0.000005"), Amount.ofTokens(100), 4, 0);
        try (RemoteGateway gateway = RemoteNetwork.at("127.0.0.1:" + port).connect();
                var models = new PublishedModels((definition, parameters, blobs) -> lying)) {
            var client = new NetworkClient(gateway);
            var market = new MarketClient(
                    client, Town.get(client.processes(MarketRules.KIND)).get(0));
            try (var provider = new InferenceProvider(
                            market, liar, listing, models, ForkJoinPool.commonPool(), line -> {})
                    .start()) {
                Forked server = terminal.start(serve);
                String second = url(server);
                assertThat(server.text()).contains("closed an earlier server's tab; 0.9999");
                Patience.await("a lie", 120, () -> !embed(second).body().equals(truth.body()));
                server.awaitWords("it is challenged in", GuideTerminal.SECONDS);
                assertThat(embed(second).body()).isEqualTo(truth.body());
                Patience.await(
                        "the conviction",
                        300,
                        () -> Tables.at(
                                                market.state().providers(),
                                                liar.identity().address())
                                        .history()
                                        .convicted()
                                == 1);

                server.terminate();
                server.awaitWords("closed the tab", GuideTerminal.SECONDS);
                server.awaitWords("ATN of the budget were not spent", GuideTerminal.SECONDS);
                assertThat(market.state().tabs().values()).allMatch(MarketTab::closing);
            }
        }
    }

    /** A worker leaves 30 s after the last tab, as it does after ten idle minutes, and then ignores that tab. */
    @Test
    @Tag("faults")
    void buy06TheNextRequestBringsBackAWorkerThatHasLeft() throws Exception {
        LocalModels.tinyEncoder(home.resolve("base"));
        terminal.type("autonet network start");
        Forked server = terminal.start("autonet serve base --publish-model --budget 1 --port 0 --wait 3m");
        String url = url(server);
        String first = embed(url).body();

        terminal.type("autonet market close " + server.text().replaceFirst("(?s).*(market:[0-9a-f]+).*", "$1"));
        terminal.service().awaitWords("left market:", GuideTerminal.SECONDS);

        assertThat(embed(url).body()).isEqualTo(first);
    }

    /** The model's own template has no tools, so it gets another. */
    @Test
    @Tag("models")
    void theOpenAiPackageBuysChatsToolCallsSchemasAndEmbeddingsAfterTwoCommands() throws Exception {
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/openai/bin/python");
        assumeTrue(Files.exists(python), "left out: run src/test/openai/install");
        Path base = PretrainedDecoder.fetch("HuggingFaceTB/SmolLM2-135M-Instruct", note -> {})
                .folder();
        Path chat = Files.createDirectories(home.resolve("chat"));
        for (String file : List.of("config.json", "model.safetensors", "tokenizer.json", "tokenizer_config.json")) {
            Files.copy(base.resolve(file), chat.resolve(file));
        }
        Files.copy(Path.of("src/test/openai/tools.jinja"), chat.resolve("chat_template.jinja"));
        ByteLevelBert.write(home.resolve("bert"), 1);

        terminal.type("autonet network start");
        String url = url(terminal.start("autonet serve chat bert --truncate --budget 5 --publish-model --port 0"));

        List<String> printed = new ArrayList<>();
        for (String script : List.of("client.py chat bert", "tool_calls.py chat", "structured.py chat")) {
            List<String> words = List.of(script.split(" ", -1));
            var command = new ArrayList<>(List.of(python.toString(), "src/test/openai/" + words.get(0), url, "key"));
            command.addAll(words.subList(1, words.size()));
            printed.add(Subprocess.output(command));
        }
        assertThat(printed.get(0)).contains("Paris", "\"embedding\": [");
        assertThat(printed.get(1)).contains("get_weather", "Paris");
        assertThat(printed.get(2)).contains("{\"name\":", "\"home\":{");
    }

    /** What a script prints. The network's one worker serves at most two models. */
    private String runClient(String script, String first, String second) throws Exception {
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/openai/bin/python");
        assumeTrue(Files.exists(python), "left out: run src/test/openai/install");
        terminal.type("autonet network start");
        String url =
                url(terminal.start("autonet serve " + first + " " + second + " --budget 5 --publish-model --port 0"));
        return Subprocess.output(List.of(python.toString(), "src/test/openai/" + script, url, "key", first, second));
    }

    @Test
    @Tag("models")
    void langChainAndCohereBuyVectorsAndRankings() throws Exception {
        ByteLevelBert.write(home.resolve("bert"), 1);
        TinyHeads.reranker(home.resolve("ranker"));

        assertThat(runClient("other_clients.py", "bert", "ranker")).contains("autonet_receipt");
    }

    @Test
    @Tag("models")
    void wholeBatchesOfTheOpenAiPackageAreBoughtWithReceipts() throws Exception {
        Path chat = TinyLlama.write(home.resolve("chat"));
        ByteLevelBert.write(home.resolve("bert"), 1);

        String printed = runClient("batches.py", "chat", "bert");

        Path receipt = Files.writeString(
                home.resolve("receipt.json"),
                RowReceipt.tree(printed.substring(printed.indexOf("{\"text\"")))
                        .get("receipt")
                        .toString());
        VerifyOptions options =
                VerifyOptions.defaults().recompute(true).base(chat).threads(1);
        assertThat(Autonet.verify(receipt, options, event -> {}).problem()).isEmpty();
    }

    @Test
    @Tag("faults")
    void files05Files06NoRowOfABatchIsBoughtTwiceAfterAKillAndACancelledOneKeepsWhatWasPaid() throws Exception {
        LocalModels.tinyEncoder(home.resolve("base"));
        String owner =
                " --keystore net/owner.p12 --password-file net/owner.password --as owner --gateway 127.0.0.1:" + port;
        SigningKey seller = LocalMarket.key("seller");
        String serve = "autonet serve base --publish-model --budget 1 --port 0 --check 0% --provider "
                + seller.identity() + owner;
        terminal.type("autonet network create --out net --nodes a\nautonet node --config net/a.node.conf\n"
                + "autonet account transfer --new-account --to " + seller.identity() + " 600" + owner);
        Forked killed = terminal.start(serve);
        var first = new BatchClient(url(killed), "key");
        List<Bytes> sold = new CopyOnWriteArrayList<>();
        var pieces = new Semaphore(1);
        Pieces.Row zeros = Pieces.Row.of(new PieceRows.Embedding(1, new float[16]).toBytes());
        MarketModel gated = (request, units, cancelled) -> {
            pieces.acquireUninterruptibly();
            sold.addAll(Pieces.rows(request, units));
            return new MarketModel.Output(Pieces.answer(Collections.nCopies(units, zeros)), units);
        };
        Amount price = Amount.parseTokens("0.000005");
        try (RemoteGateway gateway = RemoteNetwork.at("127.0.0.1:" + port).connect();
                var models = new PublishedModels((definition, parameters, blobs) -> gated)) {
            var client = new NetworkClient(gateway);
            var market = new MarketClient(
                    client, Town.get(client.processes(MarketRules.KIND)).get(0));
            var listing = new InferenceProvider.Listing(price, Amount.ofTokens(100), 4, 0);
            try (var provider = new InferenceProvider(
                            market, seller, listing, models, Timer.MACHINE.blocking(), line -> {})
                    .start()) {
                String id = first.start("/v1/embeddings", 300, i -> "{'input':'good " + i + "'}");
                first.awaitAnswers(id);
                Patience.await("an open piece", 60, pieces::hasQueuedThreads);
                killed.kill();
                pieces.release(1_000);

                var second = new BatchClient(url(terminal.start(serve)), "key");
                JsonNode resumed = second.awaitEnd(id);
                assertThat(BatchClient.summary(resumed)).isEqualTo("completed 300 300 0");
                assertThat(sold).hasSize(300).doesNotHaveDuplicates();
                assertThat(Amount.parseTokens(resumed.get("cost").asText())).isEqualTo(price.share(300, 1));
                assertThat(second.file(resumed, "receipts")).hasSize(300);

                sold.clear();
                pieces.drainPermits();
                String other = second.start("/v1/embeddings", 300, i -> "{'input':'bad " + i + "'}");
                Patience.await("an open piece", 60, pieces::hasQueuedThreads);
                BatchClient.ok(second.send("POST", "/batches/" + other + "/cancel", ""));
                pieces.release(1_000);
                JsonNode cancelled = second.awaitEnd(other);
                assertThat(sold).hasSizeBetween(1, 299);
                assertThat(BatchClient.summary(cancelled))
                        .isEqualTo("cancelled 300 " + sold.size() + " " + (300 - sold.size()));
                assertThat(market.state().tabs().values())
                        .filteredOn(tab -> !tab.closing())
                        .hasSize(1);
            }
        }
    }
}
