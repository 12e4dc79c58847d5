package computer.autonet.ml.language;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SamplingControlsTest {
    private static final int DRAWS = 4_000;

    private static GenerationSettings settings(double temperature, double topP, SamplingControls controls) {
        return new GenerationSettings(1, temperature, topP, 1, List.of(), 0, LogitAdjustments.NONE, controls);
    }

    @Test
    void llama05TheRepetitionPenaltyCountsEachTokenOfPromptAndAnswerOnce() {
        for (float[] logits : List.of(new float[] {5, 4, 3}, new float[] {-3, -4, -5})) {
            var sampler = new TokenSampler(settings(0, 1, new SamplingControls(0, 0, 2)), 0, 0);
            assertThat(IntStream.range(0, 4).map(i -> sampler.next(logits).id()))
                    .containsExactly(1, 2, 0, 0);
        }
    }

    @Test
    @Tag("models")
    void llama05TokensAreDistributedAsInTransformers() throws Exception {
        JsonNode cases = JSON.readTree(PythonPeer.run(Path.of("src/test/python/sampling_reference.py")));
        assertThat(cases).hasSize(100);
        for (JsonNode each : cases) {
            float[] logits = JSON.treeToValue(each.get("logits"), float[].class);
            int[] prompt = JSON.treeToValue(each.get("prompt"), int[].class);
            GenerationSettings settings = settings(
                    each.get("temperature").asDouble(),
                    each.get("topP").asDouble(),
                    new SamplingControls(
                            each.get("topK").asInt(),
                            each.get("minP").asDouble(),
                            each.get("penalty").asDouble()));
            double[] counts = new double[logits.length];
            IntStream.range(0, DRAWS)
                    .forEach(seed -> counts[
                            new TokenSampler(settings.withSeed(seed), prompt)
                                    .next(logits)
                                    .id()]++);
            for (int id = 0; id < counts.length; id++) {
                double p = each.get("probabilities").get(id).asDouble();
                assertThat(counts[id])
                        .as("token %d of %s", id, each)
                        .isCloseTo(DRAWS * p, within(5 * Math.sqrt(DRAWS * p * (1 - p))));
            }
        }
    }
}
