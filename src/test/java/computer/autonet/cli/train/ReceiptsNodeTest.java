package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.InferOptions;
import computer.autonet.api.InferResult;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.VerifyOptions;
import computer.autonet.api.VerifyResult;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.ProofFile;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.node.Node;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SdkScript;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Buys files on a real node, and proves their rows. With {@code -Dautonet.record-receipts=FOLDER} it also saves them there. */
@Timeout(600)
class ReceiptsNodeTest {
    private static final String TABLE = "id,ask,text\n7,good,bad good\n8,bad,good good bad\n9,good,bad good\n";
    private static final String PAGE = "---\ntitle: Films\n---\n# Good\n\n```\n# bad\n```\n\nBad\n---\n"
            + "A bad film in Paris. ".repeat(4) + "\n\n- good\n- bad\n";
    private static final String SCHEMA =
            "{\"properties\": {\"fine\": {\"type\": \"boolean\"}}, \"required\": [\"fine\"]}";

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final Set<ProcessId> served = new HashSet<>();
    private final List<String> said = new ArrayList<>();
    private volatile boolean lying;

    private record Job(String out, Path model, String input, UnaryOperator<InferOptions> options, String shows) {}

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

    /** A lie changes the text of each answer, within its schema, or else the last bit. */
    private MarketModel.Output falsify(MarketModel.Output honest, int rows) {
        List<Pieces.Row> told = new ArrayList<>();
        for (Pieces.Row row : Pieces.results(honest.bytes(), rows).orElseThrow()) {
            if (MarketJson.read(row.bytes()) instanceof ObjectNode answer) {
                String text = answer.get("text").asText();
                String other = text.contains("true") ? text.replace("true", "false") : text.replace("false", "true");
                told.add(Pieces.Row.of(MarketJson.write(answer.put("text", other.equals(text) ? "lie" : other))));
            } else {
                byte[] bytes = row.bytes().toArray();
                bytes[bytes.length - 1] ^= 1;
                told.add(Pieces.Row.of(Bytes.of(bytes)));
            }
        }
        return new MarketModel.Output(Pieces.answer(told), honest.units());
    }

    private void serve(Node node) {
        for (ProcessId market : Town.get(node.client().processes(MarketRules.KIND))) {
            if (served.add(market)) {
                var models = new PublishedModels((definition, parameters, blobs) -> {
                    MarketModel honest = ModelLoader.cpu(1).sold((ModelManifest) definition, parameters, blobs);
                    return (request, units, cancelled) -> lying
                            ? falsify(
                                    honest.answer(request, units, cancelled),
                                    Pieces.rows(request, Pieces.MAX_ROWS).size())
                            : honest.answer(request, units, cancelled);
                });
                var listing = new InferenceProvider.Listing(Amount.parseTokens("0.00001"), Amount.ofTokens(100), 4, 0);
                open.add(new InferenceProvider(
                                new MarketClient(node.client(), market),
                                Town.key(StaffedNode.STRANGER),
                                listing,
                                models,
                                ForkJoinPool.commonPool(),
                                line -> {})
                        .start());
                open.add(models);
            }
        }
    }

    private InferOptions options(Node node, Job job) throws IOException {
        return InferOptions.of(writeInput(job), out(job))
                .gateway(RemoteNetwork.at(
                        "127.0.0.1:" + node.gateway().orElseThrow().getPort()))
                .as(Town.key(StaffedNode.OWNER))
                .budget(BigDecimal.ONE)
                .journal(folder.resolve("jobs"));
    }

    private InferResult buy(Node node, Job job) throws IOException {
        InferOptions options = options(node, job).model(job.model.toString()).publishModel(true);
        said.clear();
        return Autonet.infer(job.options.apply(options), event -> {
            said.add(event.text());
            if (event.text().startsWith("locked")) {
                serve(node);
            }
        });
    }

    private Path out(Job job) {
        return folder.resolve(job.out);
    }

    private Path input(Job job) {
        String kind = job.input.equals(PAGE) ? "" : job.input.startsWith("{") ? ".jsonl" : ".csv";
        return folder.resolve(job.out + ".input" + kind);
    }

    private Path writeInput(Job job) throws IOException {
        if (!job.input.equals(PAGE)) {
            return Files.writeString(input(job), job.input);
        }
        Files.writeString(Files.createDirectories(input(job).resolve("more")).resolve("b.txt"), "good\r\n\r\nbad\r\n");
        Files.writeString(input(job).resolve("a.md"), PAGE);
        return input(job);
    }

    private Path receipt(Job job, long row) throws IOException {
        return Files.writeString(folder.resolve(job.out + ".receipt.json"), Autonet.receipt(out(job), input(job), row));
    }

    private static VerifyResult verify(Path file, VerifyOptions options) {
        return Autonet.verify(file, options, event -> {});
    }

    private static VerifyOptions recomputing(Job job) {
        return VerifyOptions.defaults().recompute(true).base(job.model).threads(1);
    }

    /** Checks the whole file, and returns the receipt of one row, which has passed both checks. */
    private JsonNode requireProved(Job job, long row) throws IOException {
        assertThat(verify(out(job), recomputing(job).data(input(job))).problem())
                .as(job.out)
                .isEmpty();
        Path receipt = receipt(job, row);
        assertThat(verify(receipt, VerifyOptions.defaults()).problem())
                .as(job.out)
                .isEmpty();
        VerifyResult recomputed = verify(receipt, recomputing(job));
        assertThat(recomputed.problem()).as(job.out).isEmpty();
        assertThat(JsonMappers.JSON.readTree(recomputed.json()).get("unchecked"))
                .isEmpty();
        return JsonMappers.JSON.readTree(receipt.toFile());
    }

    private List<Job> mainJobs() throws IOException {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path llama = TinyLlama.write(folder.resolve("llama"));
        PredictOptions brief = PredictOptions.defaults().text("text").maxTokens(4);
        return List.of(
                new Job("vectors.npy", bert, TABLE, options -> options, "/result/embedding/3"),
                new Job(
                        "short.csv",
                        bert,
                        TABLE,
                        options -> options.prefix("q: ").dimensions(3),
                        "/result/embedding/2"),
                new Job(
                        "classes.parquet",
                        TinyHeads.classifier(folder.resolve("classifier")),
                        TABLE,
                        options -> options,
                        "/result/class"),
                new Job("sampled.jsonl", llama, TABLE, options -> options.predict(brief), "/result/text"),
                new Job(
                        "schema.csv",
                        llama,
                        TABLE,
                        options -> options.schema(SCHEMA).predict(brief.maxTokens(40)),
                        "/result/fine"));
    }

    @Test
    @Tag("integration")
    void receipt01Receipt04Receipt08EveryKindOfResultIsProvedAndASignedLieIsFound() throws Exception {
        List<Job> jobs = mainJobs();
        onNode(node -> {
            for (Job job : jobs) {
                buy(node, job);
                JsonNode receipt = requireProved(job, 2);
                assertThat(receipt.at(job.shows).isMissingNode()).as(job.out).isFalse();
                assertThat(receipt.get("answers")).hasSize(1);
                assertThat(receipt.toString()).doesNotContain("good good bad");
                record(job);
            }
            lying = true;
            for (Job honest : jobs) {
                var job = new Job(
                        honest.out,
                        honest.model,
                        TABLE,
                        options -> honest.options.apply(options).check(0),
                        "");
                buy(node, job);
                assertThat(verify(receipt(job, 1), VerifyOptions.defaults()).problem())
                        .isEmpty();
                assertThat(verify(receipt(job, 1), recomputing(job)).problem().orElseThrow())
                        .contains("false row");
                assertThat(verify(out(job), recomputing(job).data(input(job)))
                                .problem()
                                .orElseThrow())
                        .contains("false row");
            }
        });
    }

    private static Set<Hash> saltSeeds(Path beside) throws IOException {
        Set<Hash> seeds = new HashSet<>();
        try (var file = new ProofFile(beside)) {
            for (var row = file.next(); row.isPresent(); row = file.next()) {
                seeds.add(file.proof(row.get()).saltSeed());
            }
        }
        return seeds;
    }

    private void record(Job job) throws IOException {
        String target = System.getProperty("autonet.record-receipts");
        if (target != null) {
            Path kept = Files.createDirectories(Path.of(target));
            for (Path file : List.of(out(job), FileReceipts.beside(out(job)), input(job), receipt(job, 2))) {
                FileUtils.copyToDirectory(file.toFile(), kept.toFile());
            }
        }
    }

    @Test
    @Tag("integration")
    void batch09Receipt08PassagesAreBoughtAsPredictWritesThemAndProvedAgainstTheirFolder() throws Exception {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path classifier = TinyHeads.classifier(folder.resolve("classifier"));
        var documents =
                new Job("documents.parquet", bert, PAGE, options -> options.splitTokens(24), "/result/embedding/3");
        var cells = new Job(
                "cells.jsonl",
                classifier,
                "id,text\n1,good\n2,\"" + PAGE + "\"\n",
                InferOptions::split,
                "/result/class");
        onNode(node -> {
            for (Job job : List.of(documents, cells)) {
                assertThat(buy(node, job).inputs()).isGreaterThan(5);
                Path local = folder.resolve("local-" + job.out);
                Autonet.predict(
                        job.options.apply(InferOptions.of(input(job), local).model(job.model.toString())), event -> {});
                assertThat(out(job)).hasSameBinaryContentAs(local);
                JsonNode receipt = requireProved(job, 2);
                assertThat(receipt.at(job.shows).isMissingNode()).as(job.out).isFalse();
                assertThat(receipt.toString()).doesNotContain("Films");
                record(job);
            }
        });
        Files.move(input(documents).resolve("a.md"), input(documents).resolve("b.md"));
        assertThat(verify(out(documents), VerifyOptions.defaults().data(input(documents)))
                        .problem())
                .isPresent();
    }

    @Test
    @Tag("faults")
    void receipt01InputsWithSeveralRowsOrNoneAreProved() throws Exception {
        Path bert = ByteLevelBert.write(folder.resolve("bert"), 1);
        Path llama = TinyLlama.write(folder.resolve("llama"));
        Path reranker = TinyHeads.reranker(folder.resolve("reranker"));
        String line = "{\"custom_id\":\"%s\",\"url\":\"/v1/%s\",\"body\":{%s}}\n";
        String ranks = "\"query\":\"good\",\"documents\":[\"bad\",\"good bad\"]";
        String chats = "\"n\":2,\"max_tokens\":3,\"messages\":[{\"role\":\"user\",\"content\":\"Hi\"}]";
        List<Job> jobs = List.of(
                new Job("nearest.csv", bert, TABLE, options -> options.choices("up", "down"), "/result/choice"),
                new Job(
                        "pairs.csv",
                        reranker,
                        TABLE,
                        options -> options.query("ask").probabilities(true),
                        "/source/query"),
                new Job(
                        "entities.jsonl",
                        TinyHeads.tagger(folder.resolve("tagger")),
                        "text\nbad\n\" " + "good bad ".repeat(20) + "\"\n",
                        options -> options,
                        "/answers/1/output/classes"),
                new Job(
                        "ranks.jsonl",
                        reranker,
                        line.formatted("a", "rerank", ranks) + line.formatted("b", "rerank", ranks),
                        options -> options,
                        "/source/body/query"),
                new Job(
                        "chats.jsonl",
                        llama,
                        line.formatted("a", "chat/completions", "") + line.formatted("b", "chat/completions", chats),
                        options -> options.keepGoing(true),
                        "/answers/1/output/text"),
                new Job(
                        "packed.csv",
                        llama,
                        TABLE,
                        options -> options.predict(PredictOptions.defaults()
                                .text("ask")
                                .maxTokens(3)
                                .quantize("int8")),
                        "/result/text"));
        onNode(node -> {
            for (Job job : jobs) {
                buy(node, job);
                assertThat(requireProved(job, 1).at(job.shows).isMissingNode())
                        .as(job.out)
                        .isFalse();
            }
            Path nearest = receipt(jobs.get(0), 1);
            Files.writeString(
                    nearest, Files.readString(nearest).replace("[ \"up\", \"down\" ]", "[ \"down\", \"up\" ]"));
            assertThat(verify(nearest, VerifyOptions.defaults()).problem().orElseThrow())
                    .contains("the choices");
            assertThatThrownBy(() -> receipt(jobs.get(4), 0)).hasMessageContainingAll("RECEIPT_MISSING", "not sent");
            SdkScript.run(folder, """
                    import autonet
                    receipt = autonet.receipt("pairs.csv", "pairs.csv.input.csv", 2)
                    assert len(autonet.verify(receipt)["unchecked"]) == 3
                    assert autonet.verify(receipt, recompute=True, base="reranker")["unchecked"] == []
                    assert autonet.receipt("pairs.csv", "pairs.csv.input.csv", 2, out="row.json") == receipt
                    assert autonet.verify("pairs.csv", "pairs.csv.input.csv")["rows"] == 3
                    receipt["source"]["text"] = "good"
                    try:
                        autonet.verify(receipt, recompute=True, base="reranker")
                        raise SystemExit("a changed text has passed")
                    except autonet.AutonetError as error:
                        assert error.code == "DOES_NOT_HOLD", error
                    """);
        });
    }

    @Test
    @Tag("faults")
    void receipt02ATrainedModelsRowsAndOneRequestAtItsProjectsMarketAreProved() throws Exception {
        onNode(node -> {
            List<Object> owner =
                    List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
            String project = new TrainRuns(folder)
                    .train(
                            "model",
                            TrainRuns.PENGUINS,
                            "--label=species",
                            "--rounds=1",
                            "--budget=100",
                            "--wait-for-workers",
                            "--publish-data",
                            owner)
                    .get("project")
                    .asText();
            ProcessId court = NetworkCourt.id(Town.get(node.client().network()).id());
            Printed.by(TrainRuns.words("market", "create", "--project", project, "--court", court, owner));
            var market = new MarketClient(
                    node.client(),
                    Town.get(node.client().processes(MarketRules.KIND)).get(0));
            serve(node);
            Patience.await("the offer", 60, () -> !market.state().providers().isEmpty());
            String rows = String.join(
                    "\n", Files.readAllLines(Path.of(TrainRuns.PENGUINS)).subList(0, 3));
            var job = new Job("penguins.csv", folder.resolve("model"), rows, options -> options, "");
            for (boolean atProject : List.of(false, true)) {
                InferOptions options = options(node, job);
                Autonet.infer(atProject ? options.market(market.id().toString()) : options.model(project), event -> {
                    if (event.text().startsWith("locked")) {
                        serve(node);
                    }
                });
                JsonNode receipt = requireProved(job, 1);
                assertThat(receipt.at("/result/class").asText()).isIn("Adelie", "Gentoo", "Chinstrap");
                assertThat(receipt.at("/source/cells").has("island")).isTrue();
                assertThat(receipt.at("/source/cells").has("species")).isFalse();
                assertThat(receipt.get("model").has("project")).isEqualTo(atProject);
            }

            RowReceipt row = RowReceipt.parse(RowReceipt.tree(Files.readString(receipt(job, 1))));
            Bytes request = row.answers().get(0).leaf().request();
            try (var buyer = MarketBuyer.open(market, Town.key(1), Amount.ofTokens(1))) {
                RowReceipt single = RowReceipt.of(row.model(), request, buyer.ask(request.toArray(), 1))
                        .orElseThrow();
                Path file = Files.writeString(folder.resolve("single.json"), JsonMappers.pretty(single.toJson()));
                assertThat(verify(file, recomputing(job)).problem()).isEmpty();
            }
        });
    }

    private static String prompts(IntStream numbers) {
        return numbers.mapToObj(i -> "word " + i + "\n").reduce("prompt\n", String::concat);
    }

    @Test
    @Tag("integration")
    void receipt05Receipt06ResumedReusedAndEqualRowsKeepTheirReceipts() throws Exception {
        Path llama = TinyLlama.write(folder.resolve("llama"));
        UnaryOperator<InferOptions> greedy = options -> options.cacheGib(1)
                .predict(PredictOptions.defaults().temperature(0).maxTokens(2));
        var first = new Job("texts.csv", llama, prompts(IntStream.of(0, 1, 0, 2, 3, 4)), greedy, "");
        Path beside = FileReceipts.beside(out(first));
        onNode(node -> {
            Files.writeString(beside, "the user's own notes");
            assertThatThrownBy(() -> buy(node, first)).hasMessageContaining("is not a file of receipts");
            assertThat(said).noneMatch(text -> text.startsWith("locked"));
            Files.delete(beside);

            UnaryOperator<InferOptions> poor = options -> greedy.apply(options).budget(new BigDecimal("0.0009"));
            assertThatThrownBy(() -> buy(node, new Job(first.out, llama, first.input, poor, "")))
                    .hasMessageContaining("INSUFFICIENT_FUNDS");
            assertThat(beside).doesNotExist();
            assertThat(buy(node, first).summary().duplicates()).isOne();
            assertThat(said).anyMatch(text -> text.startsWith("continuing"));
            assertThat(requireProved(first, 2).at("/answers/0/input/seed").asInt())
                    .as("the equal row's")
                    .isOne();
            Set<Hash> earlierSeeds = saltSeeds(beside);

            Files.setPosixFilePermissions(out(first), PosixFilePermissions.fromString("rw-------"));
            var grown = new Job(first.out, llama, prompts(IntStream.of(9, 4, 3, 0, 9)), greedy, "");
            assertThat(buy(node, grown).summary().reused()).isEqualTo(3);
            assertThat(said).anyMatch(text -> text.startsWith("replacing"));
            requireProved(grown, 1);
            assertThat(Files.getPosixFilePermissions(beside)).isEqualTo(Files.getPosixFilePermissions(out(first)));
            assertThat(new String(Files.readAllBytes(beside), StandardCharsets.ISO_8859_1))
                    .doesNotContain("word 9");
            assertThat(saltSeeds(beside))
                    .as("a seed would confirm a guess of the earlier job's other rows")
                    .isNotEmpty()
                    .doesNotContainAnyElementsOf(earlierSeeds);

            Files.move(out(first), folder.resolve("moved.csv"));
            assertThat(buy(node, first).cost()).isZero();
            Files.move(folder.resolve("texts.csv.receipts.1"), folder.resolve("moved.csv.receipts"));
            requireProved(new Job("texts.csv", llama, "", greedy, ""), 5);
            Path earlier = Files.writeString(folder.resolve("earlier.csv"), grown.input);
            assertThat(Autonet.verify(folder.resolve("moved.csv"), earlier).problem())
                    .isEmpty();

            buy(
                    node,
                    new Job(
                            "plain.csv",
                            llama,
                            first.input,
                            options -> greedy.apply(options).receipts(false),
                            ""));
            assertThat(folder.resolve("plain.csv.receipts")).doesNotExist();
        });
    }
}
