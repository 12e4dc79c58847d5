package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.Cores;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real model of 1.7 billion parameters, or the one that {@code -Dautonet.model} names, in JVMs that have room for it. */
@Tag("models")
@Tag("alone")
class LargeModelTest {
    private static final String MODEL = System.getProperty("autonet.model", "HuggingFaceTB/SmolLM2-1.7B-Instruct");
    private static final int WINDOWS = 4;
    private static final int WINDOW_TOKENS = 256;
    private static final int STEP_TOKENS = 128;

    @BeforeEach
    void download() {
        assumeTrue(Files.isReadable(Path.of("/proc/self/status")), "the peak resident memory is read from /proc");
        var hub = new ModelHub(System.getenv(), note -> {});
        hub.file(MODEL, ModelHub.WEIGHTS);
    }

    @Test
    void llama10QuantizingRaisesTheHeldOutLossByAtMostOnePercent() throws Exception {
        double exact = run("loss", "NONE").get("loss").asDouble();
        double rounded = run("loss", "INT8").get("loss").asDouble();
        assertThat(exact).isBetween(1.0, 5.0);
        assertThat(rounded).isNotEqualTo(exact).isLessThanOrEqualTo(1.01 * exact);
    }

    @Test
    void aCheckerInAnotherProcessReplaysALoraStepWithOtherThreads() throws Exception {
        JsonNode solver = run("train", "2");
        JsonNode checker = run("replay", "3");
        assertThat(solver.get("changedParameters").asLong()).isPositive();
        assertThat(checker.get("end")).isEqualTo(solver.get("end"));
    }

    private JsonNode run(String task, String argument) throws IOException, InterruptedException {
        List<String> options = Subprocess.output(
                        List.of("env", "AUTONET_HEAP=6g", "./autonet", "--jvm-options", "worker"))
                .lines()
                .toList();
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        options.stream().filter(option -> option.startsWith("-")).forEach(command::add);
        command.addAll(List.of(
                "-Dautonet.model=" + MODEL,
                "-cp",
                System.getProperty("java.class.path"),
                LargeModelTest.class.getName(),
                task,
                argument,
                LanguageReference.shakespeare().toString()));
        String result = Subprocess.output(command);
        System.out.print(task + " " + argument + ": " + result);
        return JsonMappers.JSON.readTree(result);
    }

    public static void main(String[] arguments) throws IOException {
        SavedModel base = LanguageModels.load(MODEL, note -> {});
        String text = Files.readString(Path.of(arguments[2]));
        List<int[]> windows;
        try (var tokenizer = new ChatTokenizer(base.preprocessing(), Integer.MAX_VALUE)) {
            windows = IntStream.range(0, WINDOWS)
                    .map(i -> i * (text.length() / WINDOWS))
                    .mapToObj(at -> Arrays.copyOf(
                            tokenizer.encode(text.substring(at, at + 8 * WINDOW_TOKENS), true), WINDOW_TOKENS))
                    .toList();
        }
        ObjectNode result = JsonMappers.JSON.createObjectNode();
        if (arguments[0].equals("loss")) {
            result.put("loss", loss(Quantization.valueOf(arguments[1]).apply(base), windows));
        } else {
            step(base, windows.get(0), arguments[0].equals("replay"), Integer.parseInt(arguments[1]), result);
        }
        String peak = Files.readString(Path.of("/proc/self/status")).replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1");
        System.out.println(result.put("peakMegabytes", Long.parseLong(peak) * 1_024 / 1_000_000));
    }

    private static double loss(SavedModel model, List<int[]> windows) {
        try (TextGenerator generator = ModelLoader.cpu(Cores.DEFAULT_THREADS).generator(model, BlobOrigin.UNKNOWN)) {
            return -windows.stream()
                    .flatMap(window -> generator.score(window, 0, () -> false).stream())
                    .mapToDouble(GeneratedToken::logprob)
                    .average()
                    .orElseThrow();
        }
    }

    /** Calls the trainer as a solver or a checker does. */
    private static void step(SavedModel base, int[] tokens, boolean replays, int threads, ObjectNode result) {
        PretrainedDecoder files = PretrainedDecoder.fetch(MODEL, note -> {});
        var schema = new ExampleSchema(
                new ExampleSchema.Tokens(files.shape().vocabulary(), STEP_TOKENS), new ExampleSchema.NextToken());
        EncodedExamples example = EncodedExamples.builder(schema)
                .addTokens(Arrays.copyOf(tokens, STEP_TOKENS), 0)
                .build();
        var family = new LlamaFamily();
        ModelManifest manifest = family.designForGeneration(
                        new ModelFamily.Request(Map.of(), example, 1, Optional.of(files.folder()), 0),
                        Quantization.NONE)
                .manifest();
        Trainer trainer = DispatchingTrainer.withThreads(threads).withBlobs(base.frozenSource());
        float[] start = trainer.initial(manifest, 1);
        var plan = new TrainingPlan(manifest, 1, 1, 1, 4_000);

        long began = System.nanoTime();
        float[] end = replays
                ? trainer.advance(plan, TrainingPoint.start(start), example)
                        .toCompletableFuture()
                        .join()
                        .parameters()
                : trainer.train(plan, start, example)
                        .toCompletableFuture()
                        .join()
                        .parameters();
        result.put("stepSeconds", (System.nanoTime() - began) / 1e9)
                .put(
                        "changedParameters",
                        IntStream.range(0, end.length)
                                .filter(i -> end[i] != start[i])
                                .count())
                .put("end", Hash.digest(Parameters.of(end).encode()).toHex());
    }
}
