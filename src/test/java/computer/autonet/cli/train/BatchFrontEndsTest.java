package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.Autonet;
import computer.autonet.api.InferEstimate;
import computer.autonet.api.InferOptions;
import computer.autonet.api.InferResult;
import computer.autonet.api.InputSummary;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.service.node.Node;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SdkScript;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batch jobs on a real node, through the commands, the library and Python. */
@Timeout(600)
class BatchFrontEndsTest {
    private static final String PRICE = "0.00001";

    @TempDir
    Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final Set<String> served = new HashSet<>();
    private int seller = StaffedNode.STRANGER;
    private volatile boolean lying;

    /** One job with its options as each front end spells them. */
    private record Job(
            Path model,
            Path input,
            String ending,
            List<String> flags,
            UnaryOperator<InferOptions> options,
            String python) {}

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

    /** The current seller joins every market. Only the stranger ever lies, in the last bit of an answer. */
    private void serve(Node node) {
        boolean mayLie = seller == StaffedNode.STRANGER;
        for (ProcessId market : Town.get(node.client().processes(MarketRules.KIND))) {
            if (served.add(seller + " " + market)) {
                var models = new PublishedModels((definition, parameters, blobs) -> {
                    MarketModel honest = ModelLoader.cpu(1).sold((ModelManifest) definition, parameters, blobs);
                    return (request, units, cancelled) -> {
                        MarketModel.Output output = honest.answer(request, units, cancelled);
                        byte[] bytes = output.bytes().toArray();
                        bytes[bytes.length - 1] ^= (byte) (mayLie && lying ? 1 : 0);
                        return new MarketModel.Output(Bytes.of(bytes), output.units());
                    };
                });
                open.add(new InferenceProvider(
                                new MarketClient(node.client(), market),
                                Town.key(seller),
                                new InferenceProvider.Listing(Amount.parseTokens(PRICE), Amount.ofTokens(200), 4, 0),
                                models,
                                ForkJoinPool.commonPool(),
                                line -> {})
                        .start());
                open.add(models);
            }
        }
    }

    private InferOptions options(Node node, Path model, Path input, String out) {
        return InferOptions.of(input, folder.resolve(out))
                .model(model.toString())
                .publishModel(true)
                .gateway(RemoteNetwork.at(
                        "127.0.0.1:" + node.gateway().orElseThrow().getPort()))
                .as(Town.key(StaffedNode.OWNER))
                .budget(BigDecimal.ONE)
                .journal(folder.resolve("jobs"));
    }

    private InferResult buy(Node node, InferOptions options) {
        return Autonet.infer(options, event -> {
            if (event.text().startsWith("locked")) {
                serve(node);
            }
        });
    }

    private JsonNode infer(Node node, Path model, Path input, String out, Object... flags) throws IOException {
        return JsonMappers.JSON.readTree(Printed.by(TrainRuns.words(
                List.of("infer", "--json", "--budget=1", "--model", model, "--input", input),
                List.of("--out", folder.resolve(out), "--journal", folder.resolve("jobs")),
                List.of(StaffedNode.gateway(node), TrainRuns.identity(folder, "keys", "p" + StaffedNode.OWNER)),
                List.of(flags))));
    }

    private Path texts(IntStream numbers) throws IOException {
        return Files.write(
                folder.resolve("texts.txt"), numbers.mapToObj(i -> "text " + i).toList());
    }

    private static BigDecimal priceOf(int rows) {
        return new BigDecimal(PRICE).multiply(BigDecimal.valueOf(rows));
    }

    @Test
    @Tag("integration")
    void batch12Batch14AGrownFilePaysForItsNewRowsAndForThoseOfAProviderThatIsCaught() throws Exception {
        Path model = ByteLevelBert.write(folder.resolve("bert"), 1);
        onNode(node -> {
            Path input = texts(IntStream.range(0, 30).map(i -> i % 20));
            InferOptions options = options(node, model, input, "bought.npy").cacheGib(1);
            InferResult first = buy(node, options);
            assertThat(first.cost()).isEqualByComparingTo(priceOf(20));
            assertThat(first.summary().duplicates()).isEqualTo(10);

            texts(IntStream.range(10, 25));
            InferEstimate estimate = Autonet.estimateInfer(options.pieceTime(Duration.ofMillis(100)), event -> {});
            JsonNode grown = infer(node, model, input, "bought.npy", "--cache-gib=1");
            assertThat(new BigDecimal(grown.get("cost").asText()))
                    .isEqualByComparingTo(priceOf(5))
                    .isEqualByComparingTo(estimate.cost());
            assertThat(grown.get("reused").asLong())
                    .isEqualTo(10)
                    .isEqualTo(estimate.summary().reused());

            JsonNode again = infer(node, model, input, "bought.npy", "--cache-gib=1");
            assertThat(again.get("cost").asText()).isEqualTo("0");
            assertThat(again.fieldNames()).toIterable().containsAll(() -> grown.fieldNames());

            lying = true;
            texts(IntStream.range(0, 26));
            InferResult repaired = Autonet.infer(options, event -> {
                if (event.text().contains("ANSWER_FALSE")) {
                    seller = 1;
                    serve(node);
                }
            });
            assertThat(repaired.summary().reused()).isZero();
            assertThat(repaired.cost()).isEqualByComparingTo(priceOf(1 + 26));
            LocalModels.predict(model, input, "--out", folder.resolve("local.npy"));
            assertThat(folder.resolve("bought.npy")).hasSameBinaryContentAs(folder.resolve("local.npy"));
        });
    }

    @ParameterizedTest
    @CsvSource({"chat, --no-chat", "tagger, --truncate", "dot, --normalize"})
    @Tag("integration")
    void batch07AnUnfinishedJobOfAnEarlierReleaseContinuesUnderItsDefaults(String kind, String earlier)
            throws Exception {
        Path model = folder.resolve(kind);
        switch (kind) {
            case "chat" -> TinyLlama.write(model);
            case "tagger" -> TinyHeads.tagger(model);
            default -> {
                Files.writeString(LocalModels.tinyEncoder(model).resolve("modules.json"), """
                        [{"path": "", "type": "sentence_transformers.models.Transformer"},
                         {"path": "1_Pooling", "type": "sentence_transformers.models.Pooling"}]""");
                Files.writeString(
                        Files.createDirectory(model.resolve("1_Pooling")).resolve("config.json"), "{}");
                Files.writeString(
                        model.resolve("config_sentence_transformers.json"), "{\"similarity_fn_name\": \"dot\"}");
            }
        }
        Path input = Files.writeString(folder.resolve("texts.txt"), "good ".repeat(20));
        Path bought = folder.resolve("bought.csv");
        LocalModels.predict(model, input, earlier, "--out", folder.resolve("earlier.csv"));
        LocalModels.predict(model, input, "--out", folder.resolve("current.csv"));
        onNode(node -> {
            InferOptions options = options(node, model, input, "bought.csv");
            InferOptions old = switch (kind) {
                case "chat" -> options.predict(PredictOptions.defaults().chat(false));
                case "tagger" -> options.truncate(true);
                default -> options.normalize(true);
            };
            // A folder in the result's place fails the job after it has paid.
            assertThatThrownBy(() -> Autonet.infer(old, event -> {
                        if (event.text().startsWith("locked")) {
                            assertThat(bought.toFile().mkdir()).isTrue();
                            serve(node);
                        }
                    }))
                    .hasMessageContaining("FILE_NOT_WRITTEN");
            Files.delete(bought);
            buy(node, options);
            assertThat(bought).hasSameBinaryContentAs(folder.resolve("current.csv"));

            try (Stream<Path> files = Files.walk(folder.resolve("jobs"))) {
                Files.delete(files.filter(file -> file.endsWith("defaults-0.7"))
                        .toList()
                        .get(0));
            }
            List<String> events = new ArrayList<>();
            Autonet.infer(options, event -> events.add(event.text()));
            assertThat(bought).hasSameBinaryContentAs(folder.resolve("earlier.csv"));
            assertThat(events)
                    .anyMatch(text -> text.contains("earlier release"))
                    .anyMatch(text -> text.matches("continuing: 1 of 1 row.*"));
        });
    }

    private List<Job> jobs() throws IOException {
        Path table = Files.writeString(
                folder.resolve("rows.csv"),
                "id,ask,text\n7,good,bad good\n8,bad,\n9,good," + "bad ".repeat(300) + "\n10,good,bad good\n");
        Path llama = TinyLlama.write(folder.resolve("llama"));
        String schema = "{\"properties\": {\"fine\": {\"type\": \"boolean\"}}, \"required\": [\"fine\"]}";
        return List.of(
                new Job(
                        ByteLevelBert.write(folder.resolve("bert"), 1),
                        table,
                        "ndjson",
                        List.of("--prefix=q: ", "--dimensions=3", "--no-normalize"),
                        options -> options.prefix("q: ").dimensions(3).normalize(false),
                        "prefix='q: ', dimensions=3, no_normalize=True"),
                new Job(
                        TinyHeads.reranker(folder.resolve("reranker")),
                        table,
                        "parquet",
                        List.of("--query=ask", "--keep=id"),
                        options -> options.query("ask")
                                .predict(PredictOptions.defaults().keep("id")),
                        "query='ask', keep='id'"),
                new Job(
                        llama,
                        table,
                        "csv",
                        List.of("--template=Is {ask} good?", "--choices=yes,no"),
                        options -> options.template("Is {ask} good?").choices("yes", "no"),
                        "template='Is {ask} good?', choices=['yes', 'no']"),
                new Job(
                        llama,
                        table,
                        "jsonl",
                        List.of("--text=ask", "--schema=" + schema, "--temperature=1"),
                        options -> options.schema(schema)
                                .predict(PredictOptions.defaults().text("ask").temperature(1)),
                        "text='ask', temperature=1, schema=" + schema));
    }

    @Test
    @Tag("faults")
    void batch09Batch11EveryFrontEndWritesTheSameBytesAndCounts() throws Exception {
        List<Job> jobs = jobs();
        onNode(node -> {
            var script = new StringBuilder("""
                    import autonet, json, sys
                    buyer = dict(budget=1, as_="p0", keystore="keys.p12", password_file="keys.password", journal="jobs", gateway=sys.argv[1])
                    """);
            List<InputSummary> summaries = new ArrayList<>();
            for (Job job : jobs) {
                String end = "." + job.ending;
                InferResult bought = buy(node, job.options.apply(options(node, job.model, job.input, "api" + end)));
                InferResult local = Autonet.predict(
                        job.options.apply(options(node, job.model, job.input, "api-local" + end)), event -> {});
                infer(node, job.model, job.input, "infer" + end, job.flags);
                LocalModels.predict((Object[])
                        TrainRuns.words(job.model, job.input, "--out", folder.resolve("predict" + end), job.flags));
                assertThat(bought.summary()).isEqualTo(local.summary());
                summaries.add(local.summary());
                for (var call :
                        Map.of("python-local", "predict(", "python", "infer(").entrySet()) {
                    script.append("autonet.%s'rows.csv', model='%s', out='%s', progress=False, %s%s)\n"
                            .formatted(
                                    call.getValue(),
                                    job.model,
                                    call.getKey() + end,
                                    job.python,
                                    call.getKey().equals("python") ? ", **buyer" : ""));
                }
            }
            SdkScript.run(
                    folder,
                    script.toString(),
                    "127.0.0.1:" + node.gateway().orElseThrow().getPort());

            assertThat(summaries.get(0)).isEqualTo(new InputSummary(1, 1, 0, 0, 0, 0, 1));
            assertThat(summaries.get(2).duplicates()).as("equal greedy prompts").isEqualTo(2);
            assertThat(summaries.get(3).duplicates())
                    .as("equal sampled prompts")
                    .isZero();
        });
        for (Job job : jobs) {
            for (String name : List.of("infer", "api", "api-local", "python", "python-local")) {
                assertThat(folder.resolve(name + "." + job.ending))
                        .hasSameBinaryContentAs(folder.resolve("predict." + job.ending));
            }
        }
    }
}
