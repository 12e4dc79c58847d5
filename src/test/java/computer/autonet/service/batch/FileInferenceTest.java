package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The readers and writers that {@code predict} and {@code infer} share. */
class FileInferenceTest {
    @TempDir
    Path folder;

    private List<String> predict(Path model, String name, String content, Object... flags) throws IOException {
        Path out = folder.resolve("out-" + name);
        LocalModels.predict(Stream.concat(
                        Stream.of(model, Files.writeString(folder.resolve(name), content), "--out", out),
                        Stream.of(flags))
                .toArray());
        return Files.readAllLines(out);
    }

    private static JsonNode json(String line) {
        return MarketJson.read(PieceRows.text(line));
    }

    @Test
    void batch09TablesChatsAndBatchLinesGiveTheTextOfASinglePrompt() throws IOException {
        Path model = TinyLlama.write(folder.resolve("llama"));
        JsonNode expected = LocalModels.predict(model, "--prompt=Hi", "--chat", "--max-tokens=4", "--seed=2")
                .get("text");

        List<String> rows = predict(model, "rows.jsonl", """
                {"prompt": "", "id": 7}
                {"messages": [{"role": "user", "content": "Hi"}, {"role": "assistant", "content": "Ho"}], "id": 8}
                {"prompt": "cut
                """, "--max-tokens=4", "--keep=id", "--keep-going");
        assertThat(rows).hasSize(3);
        assertThat(rows.get(0)).contains("PROMPT_INVALID", "\"id\":\"7\"");
        assertThat(json(rows.get(1)).get("text")).isEqualTo(expected);
        assertThat(rows.get(2)).contains("INPUT_INVALID", "\"line\":3");

        String requests = """
                {"custom_id":"a","url":"/v1/completions","body":{"prompt":"%s"}}
                {"custom_id":"b","method":"POST","url":"/v1/chat/completions","body":{"model":"m","n":2,"seed":1,"stream":false,"max_tokens":4,"messages":[{"role":"user","content":[{"type":"text","text":"Hi"}]}]}}
                """.formatted("x".repeat(5_000));
        assertThatThrownBy(() -> predict(model, "batch.jsonl", requests))
                .hasMessageContainingAll("CONTEXT_EXCEEDED", "line 1", "--keep-going");
        List<String> lines = predict(
                model,
                "batch.jsonl",
                "\ufeff" + requests.replace("\n", "\r\n\r\n")
                        + requests.replace("false", "true").replace("\"b\"", "\"c\""),
                "--keep-going");
        assertThat(lines)
                .map(line -> json(line).get("custom_id").asText()
                        + json(line).at("/error/code").asText())
                .containsExactly("aCONTEXT_EXCEEDED", "b", "aINPUT_INVALID", "cINPUT_INVALID");
        assertThatThrownBy(() -> predict(
                        model,
                        "batch.jsonl",
                        requests.replace("x".repeat(5_000), "x").repeat(2)))
                .hasMessageContainingAll("INPUT_INVALID", "line 3: the custom_id", "also in line 1");
        assertThat(json(lines.get(1)).at("/response/body/model").asText())
                .as("BATCH-09: not the line's own")
                .matches("[0-9a-f]{64}");
        assertThat(json(lines.get(1)).at("/response/body/choices/1/message/content"))
                .isEqualTo(expected);
    }

    @Test
    void everyFormatHasTheSameEmbedding() throws IOException {
        Path model = LocalModels.tinyEncoder(folder.resolve("encoder"));

        List<String> table =
                predict(model, "t.csv", "line,text\n1,too,wide\n=A1,good bad\n3,bad\n", "--keep=line", "--keep-going");
        JsonNode data = json(predict(model, "b.jsonl", """
                {"custom_id":"a","url":"/v1/embeddings","body":{"input":["bad","good bad"],"encoding_format":"base64"}}
                """).get(0)).at("/response/body/data/1/embedding");

        assertThat(table.get(0)).startsWith("input,line,e0,").endsWith(",e15,error,input_line");
        assertThat(table.get(1))
                .startsWith("0,2" + ",".repeat(17) + "\"INPUT_INVALID")
                .endsWith(",1");
        assertThat(table.get(2))
                .isEqualTo(predict(model, "t.csv", "text\nbad\ngood bad").get(2) + ",,'=A1");
        assertThat(ByteBuffer.wrap(data.binaryValue())
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getFloat())
                .isEqualTo(Float.parseFloat(table.get(2).split(",", -1)[2]));
        assertThatThrownBy(() -> predict(model, "t.csv", "a,b\nx,y\n"))
                .hasMessageContainingAll("INPUT_INVALID", "--text");
        assertThatThrownBy(() -> predict(model, "t.txt", "good", "--chat")).hasMessageContaining("OPTIONS_INVALID");
    }

    @Test
    void badRowsOfATableKeepTheirPlacesAndChangeNoOtherRow() throws IOException {
        Path data = Files.writeString(folder.resolve("train.csv"), "x,y\n" + "1.5,a\n2.5,b\n".repeat(10));
        Path model = folder.resolve("model");
        ModelFolder.write(
                model, LocalModels.train(data, ReadOptions.labelled("y"), Optional.empty()), LocalModels.CARD);

        List<String> clean = predict(model, "t.csv", "x,id\n1.5,a\n1.5,b\n2.5,c\n1.5,d\n");
        List<String> mixed =
                predict(model, "t.csv", "x,id\n1.5,a\nmany,b\n2.5,c\n1.5,d,e\n", "--keep-going", "--keep=id");

        assertThat(mixed).hasSize(5).contains(clean.get(0) + ",error,id", clean.get(1) + ",,a", clean.get(3) + ",,c");
        assertThat(mixed.get(2))
                .startsWith("1,3,,")
                .contains("INPUT_INVALID", "many")
                .endsWith(",b");
        assertThat(mixed.get(4)).startsWith("3,5,,").contains("3 cells");
    }

    @Test
    void batch10ATrainedModelWritesTheFormatOfItsOutputsName() throws IOException {
        Path data = Files.writeString(folder.resolve("train.csv"), "x,y\n" + "1.5,a\n2.5,b\n".repeat(10));
        Path model = folder.resolve("model");
        ModelFolder.write(
                model, LocalModels.train(data, ReadOptions.labelled("y"), Optional.empty()), LocalModels.CARD);
        Path out = folder.resolve("out.jsonl");
        Path array = folder.resolve("out.npy");

        JsonNode printed = LocalModels.predict(model, data).at("/predictions/1");
        LocalModels.predict(model, data, "--out", out, "--probabilities", "--keep=x");
        LocalModels.predict(model, data, "--out", array, "--probabilities");

        JsonNode row = json(Files.readAllLines(out).get(1));
        assertThat(row.get("class")).isEqualTo(printed.get("class"));
        assertThat(row.get("probability_b")).isEqualTo(printed.at("/probabilities/1"));
        assertThat(row.at("/kept/x").asText()).isEqualTo("2.5");
        assertThat(array).hasSize(128 + 20 * 2 * Float.BYTES);
        assertThatThrownBy(() -> LocalModels.predict(model, data, "--out", array))
                .as("classes are no numbers")
                .hasMessageContaining("OPTIONS_INVALID");
    }

    @Test
    void batch11RowsWithAnErrorAreCountedByTheirCause() {
        var counts = new InputCounts();
        List<String> said = new ArrayList<>();
        IntStream.range(2, 7).forEach(line -> counts.addFailed("" + line, "CONTEXT_EXCEEDED: long; cut"));
        counts.addFailed("a.png", "INPUT_INVALID: damaged; replace it");

        counts.warn(9, said::add);
        counts.warn(9, said::add);

        assertThat(said)
                .containsExactly(
                        "warning: in 5 of 9 inputs (lines 2, 3, 4, ...), the input is too long; its row in the result has the error",
                        "warning: in 1 of 9 inputs (a.png), the input cannot be read; its row in the result has the error");
        assertThat(counts.findings(List.of())).isEqualTo(new InputFindings(0, 0, 1, 5, 0, List.of()));
    }

    private JsonNode predictWithCache(Path model, List<String> lines, Object... flags) throws IOException {
        Path input = Files.write(folder.resolve("input.csv"), lines);
        Path plain = folder.resolve("plain.jsonl");
        Path cached = folder.resolve("cached.jsonl");
        JsonNode expected = LocalModels.predict(
                Stream.concat(Stream.of(model, input, "--out", plain, "--no-cache"), Stream.of(flags))
                        .toArray());
        JsonNode report = LocalModels.predict(Stream.concat(
                        Stream.of(
                                model, input, "--out", cached, "--cache-gib=1", "--cache-dir", folder.resolve("kept")),
                        Stream.of(flags))
                .toArray());
        assertThat(cached).hasSameBinaryContentAs(plain);
        assertThat(report.path("warnings").toString())
                .isEqualTo(expected.path("warnings").toString().replace("plain.jsonl", "cached.jsonl"));
        expected.forEachEntry((key, value) -> {
            if (!List.of("file", "duplicates", "warnings").contains(key)) {
                assertThat(report.get(key)).as(key).isEqualTo(value);
            }
        });
        return report;
    }

    @Test
    void batch12ASampledPromptIsReusedOnlyInItsRowAndAGreedyOneAnywhere() throws IOException {
        Path model = TinyLlama.write(folder.resolve("llama"));
        List<String> first = List.of("prompt", "Hi", "Ho", "Hi");
        List<String> moved = List.of("prompt", "Hi", "Hu", "Ho", "Hi");

        assertThat(predictWithCache(model, first, "--max-tokens=4").has("duplicates"))
                .isFalse();
        assertThat(predictWithCache(model, moved, "--max-tokens=4")
                        .path("reused")
                        .asInt())
                .isEqualTo(1);
        assertThat(predictWithCache(model, moved, "--max-tokens=5").has("reused"))
                .isFalse();
        assertThat(predictWithCache(model, first, "--max-tokens=4", "--temperature=0")
                        .path("duplicates")
                        .asInt())
                .isEqualTo(1);
        assertThat(predictWithCache(model, moved, "--max-tokens=4", "--temperature=0", "--seed=9")
                        .path("reused")
                        .asInt())
                .isEqualTo(3);
    }

    @Test
    void batch12ALineThatNeedsExtendedRequestsLeavesTheOtherAnswersReusable() throws IOException {
        Path model = TinyLlama.write(folder.resolve("llama"));
        String line = "{\"custom_id\":\"%s\",\"url\":\"/v1/completions\",\"body\":{\"prompt\":\"Hi\"%s}}";
        String plain = line.formatted("a", "");
        predictWithCache(model, List.of(plain), "--max-tokens=4");

        JsonNode grown = predictWithCache(
                model, List.of(plain, line.formatted("b", ",\"presence_penalty\":1")), "--max-tokens=4");

        assertThat(grown.path("reused").asInt()).isEqualTo(1);
    }

    @Test
    void batch13ATrainedTextModelReusesAnswersAndReportsAsBefore() throws IOException {
        List<String> lines = List.of(("text,y\n" + "good,up\nbad,down\ngood bad,up\n".repeat(8)).split("\n", -1));
        Path model = folder.resolve("model");
        ModelFolder.write(
                model,
                LocalModels.train(
                        Files.write(folder.resolve("train.csv"), lines),
                        LocalModels.TEXT,
                        Optional.of(LocalModels.tinyEncoder(folder.resolve("encoder")))),
                LocalModels.CARD);

        predictWithCache(model, lines.subList(0, 3), "--probabilities");

        assertThat(predictWithCache(model, lines, "--keep=y").path("reused").asInt())
                .isEqualTo(16);
    }

    @Test
    void batch13ALocalRunThatDiesContinuesAfterItsLastPiece() throws IOException {
        Path input = Files.write(
                folder.resolve("texts.txt"),
                IntStream.range(0, 300).mapToObj(i -> "good " + i).toList());
        JobModel base = JobModel.local(
                LocalModels.tinyEncoder(folder.resolve("encoder")),
                Quantization.NONE,
                EncoderUse.OWN_JOB,
                EngineChoice.CPU,
                1,
                line -> {});
        var computed = new AtomicInteger();
        var dies = new AtomicBoolean(true);
        MarketModel honest = base.local().get();
        MarketModel counting = (request, units, cancelled) -> {
            if (dies.get() && units < 128) {
                throw new IllegalStateException("killed");
            }
            computed.addAndGet(units);
            return honest.answer(request, units, cancelled);
        };
        var job = new FileInference(
                new JobModel(
                        base.definition(),
                        base.id(),
                        0,
                        base.function(),
                        false,
                        true,
                        base.preprocessing(),
                        () -> counting),
                new FileRequest(
                        ModelFiles.InputFile.of(input),
                        new PredictionOutput(Optional.of(folder.resolve("out.npy")), false, true, false),
                        false,
                        PromptSettings.DEFAULTS,
                        Optional.empty()),
                line -> {});
        CacheSettings cache = CacheSettings.DEFAULTS.in(folder.resolve("kept")).limitedTo(1);

        assertThatThrownBy(() -> job.runHere(cache)).hasMessageContaining("killed");
        dies.set(false);

        assertThat(job.runHere(cache).reuse().reused()).isEqualTo(256);
        assertThat(computed).hasValue(300);
    }

    @Test
    void batch02AtAProjectsMarketThePriceLimitIsOnlyACeiling() {
        var order = new BatchOrder(
                BatchOrder.Payer.of(LocalMarket.key("buyer")),
                Optional.empty(),
                Optional.of(Amount.ofTokens(100)),
                Set.of(),
                OptionalLong.empty(),
                Optional.of("market"),
                Optional.empty(),
                false,
                10_000,
                Optional.empty(),
                BatchOrder.Consent.DEFAULT);
        var round = new SoldWork(
                Optional.empty(),
                true,
                1,
                ModelFormats.embeddings(),
                () -> (request, units, cancelled) -> new MarketModel.Output(request, units));
        BatchPolicy policy = order.policy(round);

        assertThat(policy.accepts(Amount.ofTokens(50), Amount.ofTokens(49))).isFalse();
        assertThat(policy.accepts(Amount.ofTokens(50), Amount.ofTokens(50))).isTrue();
        assertThat(policy.accepts(Amount.ofTokens(101), Amount.ofTokens(101))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"8,16,0,local", "1500,1,0,local", "1500,16,0,network", "1500,16,4000000000,local"})
    void anEstimateAdvisesAgainstShortJobsOneMachineAndSlowUploads(
            double seconds, int machines, long bytes, String sooner) {
        var estimate = new JobEstimate(
                new JobTiming(2, seconds, 10_000, 100, bytes, 0),
                machines,
                Amount.ofTokens(2),
                BatchPolicy.DEFAULT_CHECK,
                10,
                0,
                0);

        JobForecast.Comparison compared = estimate.compare(estimate.timing());

        assertThat(compared.localIsSooner()).isEqualTo(sooner.equals("local"));
        assertThat(compared.cost()).isEqualTo(Amount.ofTokens(200));
    }

    @ParameterizedTest
    @CsvSource({"5000000000,2000,true", "0,0,false"})
    void batch15AnEstimateCountsTheTransferOfTheWeights(long unpublished, long uploadSeconds, boolean local) {
        var timing = new JobTiming(1, 2_000, 1_000, 1_000, 0, 0);

        JobForecast.Comparison compared = new JobEstimate(
                        timing, 8, Amount.ofTokens(1), BatchPolicy.DEFAULT_CHECK, 10, 0, 0, 5_000_000_000L, unpublished)
                .compare(timing);

        assertThat(compared.uploadSeconds()).isEqualTo(uploadSeconds);
        assertThat(compared.downloadSeconds()).isEqualTo(400);
        assertThat(compared.localIsSooner()).isEqualTo(local);
    }

    @Test
    void idsThatShareABucketAreToldApart() throws IOException {
        try (var ids = new CustomIds(3)) {
            IntStream.range(0, 30).forEach(i -> ids.add("id " + i, i));

            IntStream.range(0, 30)
                    .forEach(i ->
                            assertThatThrownBy(() -> ids.add("id " + i, 99)).hasMessageContaining("line " + i + ";"));
        }
    }
}
