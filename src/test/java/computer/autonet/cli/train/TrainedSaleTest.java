package computer.autonet.cli.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.VerifyOptions;
import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Timer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.service.node.Node;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Models that were trained on this machine, and single prompts, are bought on a real node. */
@Timeout(600)
class TrainedSaleTest {
    private static final String BRIEF = "--rounds=1";

    @TempDir
    Path folder;

    private List<Object> owner = List.of();

    /** Runs the steps while a provider joins each new market. */
    private void onNode(StaffedNode.Steps steps) throws Exception {
        new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
            owner = List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER));
            Set<ProcessId> served = new HashSet<>();
            var open = new ConcurrentLinkedQueue<AutoCloseable>();
            var watcher = Executors.newSingleThreadScheduledExecutor();
            var unused = watcher.scheduleWithFixedDelay(
                    () -> markets(node).stream().filter(served::add).forEach(market -> open.addAll(sell(node, market))),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);
            try {
                steps.run(node);
            } finally {
                watcher.shutdown();
                assertThat(watcher.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
                for (AutoCloseable each : open) {
                    each.close();
                }
            }
        });
    }

    private static List<ProcessId> markets(Node node) {
        return Town.get(node.client().processes(MarketRules.KIND));
    }

    private static List<AutoCloseable> sell(Node node, ProcessId market) {
        var models = new PublishedModels(new MarketModelLoader(node.trainer(), 1));
        var provider = new InferenceProvider(
                new MarketClient(node.client(), market),
                Town.key(StaffedNode.STRANGER),
                new InferenceProvider.Listing(Amount.parseTokens("0.00001"), Amount.ofTokens(100), 4, 0),
                models,
                Timer.MACHINE.blocking(),
                line -> {});
        return List.of(provider.start(), models);
    }

    private Path train(String name, Object... arguments) throws IOException {
        new TrainRuns(folder).train(name, List.of(arguments), BRIEF);
        return folder.resolve(name);
    }

    private String[] infer(Object model, Object... flags) {
        return TrainRuns.words(
                "infer",
                "--model",
                model,
                List.of(flags),
                owner,
                "--budget=1",
                "--threads=1",
                "--journal",
                folder.resolve("jobs"));
    }

    private static JsonNode json(Object... words) throws IOException {
        return JsonMappers.JSON.readTree(Printed.by(TrainRuns.words(List.of(words), "--json")));
    }

    /** What a refused command writes to stderr. */
    private static String failure(String... command) {
        PrintStream before = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            assertThat(Main.run(command)).isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        return printed.toString(UTF_8);
    }

    private static void requireHolds(Path file, VerifyOptions options) {
        assertThat(Autonet.verify(file, options.threads(1), event -> {}).problem())
                .as(file.toString())
                .isEmpty();
    }

    /** Buys the input, compares the result with that of predict, and verifies the file and one receipt. */
    private Path requireSold(Path model, Path input, String name, Object... flags) throws IOException {
        Path bought = folder.resolve("bought-" + name);
        Path local = folder.resolve("local-" + name);
        Printed.by(infer(model, "--publish-model", "--input", input, "--out", bought, List.of(flags)));
        Printed.by(TrainRuns.words("predict", model, input, "--out", local, List.of(flags)));
        assertThat(bought).hasSameBinaryContentAs(local);
        VerifyOptions recomputing = VerifyOptions.defaults().recompute(true).base(model);
        requireHolds(bought, recomputing.data(input));
        requireHolds(Files.writeString(folder.resolve("receipt.json"), Autonet.receipt(bought, input, 1)), recomputing);
        return bought;
    }

    private Path reviews() throws IOException {
        return Files.writeString(
                folder.resolve("reviews.csv"),
                IntStream.range(0, 40)
                        .mapToObj(i -> (i % 2 == 0 ? "good" : "bad") + " day " + "x".repeat(i) + "," + i % 7 + ","
                                + (i % 2 == 0 ? "yes" : "no") + "\n")
                        .collect(Collectors.joining("", "review,stars,verdict\n", "")));
    }

    private Path zip(Path model) throws IOException {
        Path archive = folder.resolve("model.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(archive));
                Stream<Path> files = Files.list(model)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new ZipEntry(file.getFileName().toString()));
                Files.copy(file, out);
            }
        }
        return archive;
    }

    private static boolean stores(Node node, byte[] content) {
        return node.client()
                .getBlob(BlobId.of(content), content.length)
                .handle((found, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    @Test
    @Tag("integration")
    void func09AClassifierIsSoldOnlyWithConsentAndGivesTheBytesOfPredict() throws Exception {
        Path model = train("trees", TrainRuns.PENGUINS, "--label=species", "--model=trees");
        Path archive = zip(model);
        // The warning of this heavy penguin comes from the folder's statistics, which are not published.
        List<String> rows =
                new ArrayList<>(Files.readAllLines(Path.of(TrainRuns.PENGUINS)).subList(0, 9));
        rows.set(2, rows.get(2).replaceFirst(",3[0-9]{3}\\b", ",3000000"));
        Path input = Files.write(folder.resolve("new.csv"), rows);
        SavedModel saved = ModelFolder.read(model);
        onNode(node -> {
            for (String[] refused : List.of(
                    infer(model, "--input", input),
                    infer(archive, "--input", input),
                    TrainRuns.words("model", "publish", model, owner))) {
                assertThat(failure(refused)).contains("CONSENT_MISSING", "column names", "--publish-model");
            }
            assertThat(markets(node)).isEmpty();
            assertThat(saved.blobs()).noneMatch(blob -> stores(node, blob));

            assertThat(requireSold(model, input, "trees.csv", "--probabilities"))
                    .content()
                    .contains(",warning");

            assertThat(saved.blobs()).allMatch(blob -> stores(node, blob));
            try (Stream<Path> files = Files.list(model)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(stores(node, Files.readAllBytes(file)))
                            .as(file.toString())
                            .isFalse();
                }
            }
            var sold = new MarketClient(node.client(), markets(node).get(0))
                    .terms()
                    .function()
                    .orElseThrow();
            byte[] description = new MarketFunction.Model(saved.manifest(), Optional.of(saved.id())).toBytes();
            assertThat(sold.description()).isEqualTo(BlobId.of(description));
            assertThat(new String(description, UTF_8))
                    .doesNotContain(folder.getFileName().toString(), "penguins");

            // Once it is public, the archive needs no consent, and its id names the same function.
            String id = json("model", "publish", model, "--publish-model", owner)
                    .get("function")
                    .asText();
            assertThat(id).isEqualTo(sold.description().hash().toHex());
            for (Object same : List.of(archive, id)) {
                assertThat(json(List.of(infer(same, "--input", input))).get("predictions"))
                        .hasSize(8);
            }
            assertThat(markets(node)).hasSize(1);
            assertThat(failure(infer(model, "--prompt=Hi"))).contains("needs a language model");
        });
    }

    @Test
    @Tag("integration")
    void batch09OnePromptGetsTheAnswerOfPredictAndAReceipt() throws Exception {
        Path llama = TinyLlama.write(folder.resolve("llama"));
        Path receipt = folder.resolve("answer.json");
        onNode(node -> {
            List<Object> question = List.of("--prompt=NA", "--max-tokens=6", "--seed=5");
            assertThat(failure(infer(llama, question, "--publish-model", "--receipt", folder.resolve("no/r.json"))))
                    .contains("FILE_NOT_WRITTEN");
            assertThat(failure(infer(llama, "--publish-model", "--prompt=")))
                    .contains("the prompt is empty")
                    .doesNotContain("--keep-going", "line 1");
            assertThat(failure(infer(llama, question, "--choices=a,b"))).contains("without --input");
            assertThat(markets(node)).isEmpty();

            JsonNode bought = json(List.of(infer(llama, question, "--publish-model", "--receipt", receipt)));

            JsonNode local = json("predict", llama, question);
            for (String key : List.of("text", "finish", "promptTokens", "generatedTokens")) {
                assertThat(bought.required(key)).isEqualTo(local.required(key));
            }
            assertThat(bought.get("checkedRows").asInt()).isEqualTo(1);
            requireHolds(receipt, VerifyOptions.defaults().recompute(true).base(llama));
            assertThat(JsonMappers.JSON.readTree(receipt.toFile()).at("/result/text"))
                    .isEqualTo(local.get("text"));
            assertThat(Printed.by(infer(llama, question)).strip())
                    .endsWith(Printed.by(TrainRuns.words("predict", llama, question))
                            .strip());
        });
    }

    @Test
    @Tag("models")
    void pythonPredictsAndBuysValues() throws Exception {
        PythonSdk.require();
        ByteLevelBert.write(folder.resolve("bert"), 1);
        TinyLlama.write(folder.resolve("llama"));
        ByteLevelBert.write(folder.resolve("other"), 2);
        TinyHeads.classifier(folder.resolve("classifier"));
        TinyHeads.reranker(folder.resolve("ranker"));
        onNode(node -> PythonSdk.testFile(
                "test_values.py",
                "Values",
                PythonSdk.launcher(folder),
                "MODELS=" + folder,
                "GATEWAY=127.0.0.1:" + node.gateway().orElseThrow().getPort()));
    }

    @Test
    @Tag("faults")
    void func09ModelsOfTablesAndImagesAreSold() throws Exception {
        Path penguins = new TrainRuns(folder).penguins("few.csv", row -> row < 9);
        Path photos = LocalModels.images(folder.resolve("photos"));
        Path backbone = TinyBackbone.write(folder.resolve("backbone"));
        onNode(node -> {
            requireSold(
                    train("mlp", TrainRuns.PENGUINS, "--label=body_mass_g", "--model=mlp"), penguins, "mlp.parquet");
            requireSold(train("cnn", photos, "--model=cnn", "--steps=1"), photos, "cnn.csv");
            requireSold(train("vision", photos, "--model", backbone), photos, "vision.jsonl");
            requireSold(train("jepa", photos, "--model=conv-jepa", "--steps=1"), photos, "jepa.npy");
        });
    }

    @Test
    @Tag("faults")
    void func09TextModelsAndAdaptersAreSoldAndServed() throws Exception {
        Path data = reviews();
        List<Object> texts = List.of(
                data,
                "--label=verdict",
                "--text=review",
                "--steps=2",
                "--model",
                ByteLevelBert.write(folder.resolve("bert"), 1));
        Path head = train("head", texts, "--ignore=stars");
        Path lines = Files.writeString(folder.resolve("lines.txt"), "good day to you all\n".repeat(200));
        Path adapter = train(
                "adapter",
                lines,
                "--steps=2",
                "--max-tokens=16",
                "--model",
                TinyLlama.write(folder.resolve("llama"), 64, 128));
        Path prompts = Files.writeString(folder.resolve("prompts.csv"), "prompt\ngood\nbad\n");
        onNode(node -> {
            requireSold(head, data, "head.csv");
            requireSold(head, data, "vectors.jsonl", "--embed", "--text=review");
            requireSold(head, data, "int8.csv", "--quantize=int8");
            requireSold(train("lora", texts, "--lora=2"), data, "lora.jsonl");
            requireSold(adapter, prompts, "adapter.csv", "--max-tokens=4");
            requireSold(adapter, prompts, "int4.csv", "--max-tokens=4", "--quantize=int4");

            String[] buying = TrainRuns.words(head, adapter, owner, "--budget=1", "--journal", folder.resolve("jobs"));
            try (var local = ServerUnderTest.start(head, adapter);
                    var paid = ServerUnderTest.start((Object[]) buying)) {
                for (String request : List.of(
                        "/predict data {'model':'head','input':[{'review':'good day'}]}",
                        "/embeddings data {'model':'head','input':'good day'}",
                        "/completions choices {'model':'adapter','prompt':'good','max_tokens':4,'seed':1}")) {
                    String[] parts = request.split(" ", 3);
                    assertThat(paid.answer(parts[0], parts[2]).required(parts[1]))
                            .isEqualTo(local.answer(parts[0], parts[2]).get(parts[1]));
                }
            }
        });
    }
}
