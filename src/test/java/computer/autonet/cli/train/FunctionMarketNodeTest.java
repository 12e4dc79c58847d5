package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.client.market.MarketPayload;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A function's market on a real node with retention, and on one with earlier rules. */
@Tag("faults")
@Timeout(300)
class FunctionMarketNodeTest {
    private static final SigningKey BUYER = Town.key(StaffedNode.OWNER);
    private static final SigningKey SELLER = Town.key(StaffedNode.STRANGER);
    private static final Bytes INPUT = Bytes.of(new byte[1_000]);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void market23Retain13Retain14PayloadsDisappearAfterTheRetentionTimeOrOnceTheyAreAcknowledged(boolean acknowledged)
            throws Exception {
        String settings =
                "autonet { overlay.sweep-every = 1s, blobs.retention = " + (acknowledged ? "0d" : "3s") + " }";
        new StaffedNode(folder, settings, Optional.empty()).run(KnownVersions.latest(), node -> {
            NetworkClient client = node.client();
            Hash buyer = BUYER.identity().address();
            var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
            var function =
                    new MarketFunction.Model(new ModelManifest("echo", schema, Map.of(), Map.of(), Map.of(), 1, 1));
            BlobId description = Town.get(client.putBlob(BUYER, function.toBytes()));
            BlobId ordinary = Town.get(client.putBlob(BUYER, new byte[7]));
            MarketClient market = MarketClient.create(
                    client,
                    BUYER,
                    MarketTerms.ofFunction(
                            SoldFunction.of(description, List.of()),
                            NetworkCourt.id(Town.get(client.network()).id()),
                            buyer,
                            Amount.ZERO,
                            10_000,
                            1_000));
            BlobId unnamed = Town.get(MarketPayload.store(client, BUYER, buyer, INPUT, true))
                    .blob()
                    .orElseThrow();
            List<BlobId> named = buy(market, acknowledged);

            for (BlobId payload : acknowledged ? named : List.of(unnamed, named.get(0), named.get(1))) {
                Patience.await(
                        "the deletion of " + payload,
                        30,
                        () -> Town.get(client.findBlob(payload)).isEmpty());
            }
            assertThat(Town.get(client.findBlob(unnamed)).isPresent()).isEqualTo(acknowledged);
            assertThat(List.of(description, ordinary))
                    .allMatch(blob -> Town.get(client.findBlob(blob)).isPresent());
        });
    }

    /** Returns the input and the answer of one purchase. */
    private static List<BlobId> buy(MarketClient market, boolean acknowledged) {
        MarketModel echo = (request, units, cancelled) -> new MarketModel.Output(request, units);
        var listing = new InferenceProvider.Listing(Amount.ofTokens(1), Amount.ofTokens(200), 1, 0);
        Hash seller = SELLER.identity().address();
        try (var models = new PublishedModels((definition, parameters, blobs) -> echo);
                var provider = new InferenceProvider(
                                market, SELLER, listing, models, ForkJoinPool.commonPool(), line -> {})
                        .start();
                var buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1))) {
            var bought = (RequestOutcome.Answered) market.await(buyer.send(
                    seller, Tables.at(market.state().providers(), seller).offer(), INPUT, 1, salt -> {}));
            if (acknowledged) {
                market.submit(
                        BUYER,
                        new MarketCommand.Acknowledge(
                                buyer.tab(), List.of(bought.answer().request())));
            }
            return List.of(
                    LoggedRequest.read(market, bought.answer().request())
                            .payload()
                            .blob()
                            .orElseThrow(),
                    market.entry(bought.challenge().answerSlot())
                            .flatMap(entry -> MarketClient.event(entry, MarketEvent.Answered.class))
                            .flatMap(MarketEvent.Answered::outputBlob)
                            .orElseThrow());
        }
    }

    @Test
    void llama10AQuantizedJobIsBoughtAtItsOwnMarketAndOnlyWhenAsked() throws Exception {
        Path base = TinyLlama.write(folder.resolve("llama"));
        Path prompts = Files.writeString(folder.resolve("prompts.txt"), "Hi\nHo\n");
        JsonNode expected = LocalModels.predict(base, prompts, "--max-tokens=20", "--quantize=int8");
        new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
            List<Object> owner =
                    List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
            String published =
                    json("model", "publish", base, owner).get("function").asText();
            MarketClient market = market(
                    node.client(),
                    BaseFunctions.of(base.toString(), Quantization.INT8, note -> {})
                            .function());
            var listing = new InferenceProvider.Listing(Amount.parseTokens("0.001"), Amount.ofTokens(200), 1, 0);
            List<Object> job = List.of(
                    "infer",
                    "--input",
                    prompts,
                    "--max-tokens=20",
                    "--budget=1",
                    "--max-price=0.001",
                    "--journal",
                    folder.resolve("jobs"),
                    owner);
            try (var models = new PublishedModels(new MarketModelLoader(node.trainer(), 1));
                    var provider = new InferenceProvider(
                                    market, SELLER, listing, models, ForkJoinPool.commonPool(), line -> {})
                            .start()) {
                for (String source : List.of("--model=" + base, "--model=" + published, "--market=" + market.id())) {
                    assertThat(json(job, source, "--quantize=int8").get("predictions"))
                            .hasSize(2)
                            .isEqualTo(expected.get("predictions"));
                }
                assertThat(refusal(TrainRuns.words(job, "--market=" + market.id())))
                        .contains("sold with --quantize int8");
            }
        });
    }

    private static JsonNode json(Object... words) throws Exception {
        return new ObjectMapper().readTree(Printed.by(TrainRuns.words(List.of(words), "--json")));
    }

    static MarketClient market(NetworkClient client, MarketFunction function) {
        var sold = SoldFunction.of(
                Town.get(client.putBlob(BUYER, function.toBytes())),
                function.blobs().stream().map(BlobRef::id).toList());
        var directory = new MarketDirectory(
                client, NetworkCourt.id(Town.get(client.network()).id()));
        return MarketClient.create(
                client, BUYER, directory.defaultTerms(sold, BUYER.identity().address()));
    }

    @Test
    void market18UnderRulesVersion4EachNewCommandSaysHowToUpgrade() throws Exception {
        var law = new TreeMap<>(LawCodec.toText(KnownVersions.latest()));
        law.put("rules-version", "4");
        Path encoder = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path source = Files.writeString(folder.resolve("f.lua"), "function map(row) return 1 end");
        Path data = Files.writeString(
                folder.resolve("texts.csv"),
                IntStream.range(0, 60)
                        .mapToObj(i -> "word " + i + (i % 2 == 0 ? ",up" : ",down"))
                        .collect(Collectors.joining("\n", "text,y\n", "\n")));
        new StaffedNode(folder, "", Optional.empty()).run(LawCodec.fromText(law), node -> {
            List<Object> owner =
                    List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
            List<Object> payer = List.of(owner, "--budget=1");
            String program = new ObjectMapper()
                    .readTree(Printed.by(TrainRuns.words("program", "spawn", source, owner, "--json")))
                    .get("program")
                    .asText();
            List<Object> files =
                    List.of("--input", data, "--out", folder.resolve("out.jsonl"), "--journal", folder.resolve("jobs"));

            assertThat(List.of(
                            TrainRuns.words("infer", "--model", encoder, files, payer),
                            TrainRuns.words("infer", "--model", encoder, "--estimate", files, payer),
                            TrainRuns.words("program", "map", source, files, payer),
                            TrainRuns.words("program", "resolve", program, "--journal", folder.resolve("jobs"), payer),
                            new TrainRuns(folder)
                                    .command(
                                            "model",
                                            data,
                                            "--text=text",
                                            "--label=y",
                                            "--model",
                                            encoder,
                                            "--buy-features",
                                            "--publish-data",
                                            "--publish-model",
                                            payer)))
                    .map(FunctionMarketNodeTest::refusal)
                    .allSatisfy(text -> assertThat(text).contains("RULES_OUTDATED", "law upgrade"));
        });
    }

    private static String refusal(String[] command) {
        PrintStream before = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(Main.run(command)).isNotZero();
        } finally {
            System.setErr(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
