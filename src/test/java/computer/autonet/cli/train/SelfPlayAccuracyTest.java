package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.TinyGrpo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SmolLM2-135M-Instruct on the shipped environments. It prints the figures of docs/measurements.md. */
@Tag("models")
@Tag("computing")
@Timeout(3_600)
class SelfPlayAccuracyTest {
    private static final Path MINIMUM = Path.of("examples/minimum.lua");
    private static final int WINDOWS = 24;
    private static final int WINDOW_TOKENS = 64;

    @TempDir
    Path folder;

    private JsonNode train(Path environment, int seed, String... options) throws IOException {
        long began = System.nanoTime();
        JsonNode metrics = new TrainRuns(folder)
                .train(
                        "model-" + seed,
                        "--environment",
                        environment,
                        "--model",
                        LanguageReference.SMOL_LM,
                        "--seed",
                        seed,
                        "--threads=1",
                        List.of(options))
                .get("metrics");
        System.out.println(environment.getFileName() + " " + List.of(options) + ": " + metrics + " in "
                + (System.nanoTime() - began) / 1_000_000_000 + " s");
        return metrics;
    }

    /** The change in nats per token, on passages from all over the text. */
    private double lossChange(int seed) throws IOException {
        String text = Files.readString(LanguageReference.shakespeare());
        SavedModel saved = ModelFolder.read(folder.resolve("model-" + seed));
        var windows = EncodedExamples.builder(saved.manifest().schema());
        try (var tokenizer = new ChatTokenizer(saved.preprocessing(), Integer.MAX_VALUE)) {
            for (int i = 0; i < WINDOWS; i++) {
                int start = text.indexOf("\n\n", i * (text.length() / WINDOWS)) + 2;
                windows.addTokens(
                        Arrays.copyOf(tokenizer.encode(text.substring(start, start + 1_000), true), WINDOW_TOKENS), 0);
            }
        }
        TrainableModel model = saved.open(1);
        double before = model.evaluate(model.initial(1), windows.build()).loss();
        double after =
                model.evaluate(saved.parameters().toArray(), windows.build()).loss();
        System.out.printf(Locale.ROOT, "loss on Shakespeare %.3f before, %.3f after%n", before, after);
        return after - before;
    }

    @Test
    void theMinimumReaches85Percent() throws IOException {
        JsonNode metrics = train(MINIMUM, 1);

        assertThat(lossChange(1)).isLessThan(0.5);
        assertThat(metrics.get("reward").asDouble()).isGreaterThanOrEqualTo(0.85);
    }

    @Test
    void aRewardForAnyListedNumberDoesNotTeachTheMinimum() throws IOException {
        String minimum = Files.readString(MINIMUM);
        Path control = Files.writeString(folder.resolve("format.lua"), minimum + """
                local original = task
                function task(level) local prompt = original(level) return prompt, prompt end
                function score(answer, list) return answer:find('^%d%d$') ~= nil and list:find(answer) ~= nil end
                """);

        JsonNode metrics = train(control, 1, "--rounds=1", "--solvers=1", "--steps=36", "--learning-rate=0.0008");

        TinyGrpo real = TinyGrpo.of(LanguageReference.smolLm(), minimum, TinyGrpo.settings(2, false), 1_024);
        float[] trained =
                ModelFolder.read(folder.resolve("model-1")).parameters().toArray();
        double correct =
                real.model().evaluate(trained, real.data().test().get(0)).metric();
        System.out.println("correct minimum after the control: " + correct);
        assertThat(metrics.get("reward").asDouble()).isGreaterThan(0.9);
        assertThat(correct).isLessThan(0.5);
    }

    @Test
    void sortingEarns70PercentAsTheMeanOfThreeSeeds() throws IOException {
        double sum = 0;
        for (int seed = 1; seed <= 3; seed++) {
            JsonNode metrics = train(Path.of("examples/sort.lua"), seed);
            assertImproves(metrics, seed);
            sum += metrics.get("reward").asDouble();
        }
        assertThat(sum / 3).isGreaterThanOrEqualTo(0.7);
    }

    @Test
    void predictingOutputsImproves() throws IOException {
        assertImproves(train(Path.of("examples/program-output.lua"), 1), 1);
    }

    private void assertImproves(JsonNode metrics, int seed) throws IOException {
        assertThat(lossChange(seed)).isLessThan(0.5);
        assertThat(metrics.get("reward").asDouble())
                .isGreaterThan(metrics.get("baselineReward").asDouble());
    }
}
