package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.PortabilityProbe;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.testkit.FloatAssertions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-01, LLAMA-03 */
class LlamaModelTest {
    private final LlamaModel model = SampleDecoder.open(1);
    private final float[] parameters = SampleDecoder.parameters();
    private final EncodedExamples examples = SampleDecoder.examples(5);

    @Test
    void trainingAndGenerationGiveTheRecordedHashes() {
        assertThat(PortabilityProbe.HASHES).contains(SampleDecoder.hashes(2));
    }

    @Test
    void pyTorchGivesTheSameLossGradientsAndLogits() {
        var djl = (LlamaModel) ComputeEngine.DJL.apply(model, 1);
        float[] actual = new float[parameters.length];
        float[] expected = new float[parameters.length];
        int[] batch = {0, 1, 2};
        EncodedExamples mixed = EncodedExamples.builder(
                        new ExampleSchema(new ExampleSchema.Tokens(601, 200), new ExampleSchema.NextToken()))
                .addTokens(examples.tokens(0), 4)
                .addTokens(IntStream.range(0, DecoderOps.MAX_KEPT_ATTENTION + 2).toArray(), 0)
                .addTokens(examples.tokens(1), 2)
                .build();
        assertThat(model.addGradient(parameters, mixed, batch, actual))
                .isCloseTo(djl.addGradient(parameters, mixed, batch, expected), within(1e-4));
        model.layout()
                .slots()
                .forEach(slot -> FloatAssertions.assertClose(
                        slot.name(),
                        slot.read(actual).values(),
                        slot.read(expected).values()));

        LlamaDecoder.Sequence own = sequence(model);
        LlamaDecoder.Sequence other = sequence(djl);
        IntStream.range(0, 4)
                .forEach(token -> FloatAssertions.assertClose("logits", own.append(token), other.append(token)));
    }

    private LlamaDecoder.Sequence sequence(LlamaModel opened) {
        return new LlamaDecoder(opened, parameters).newSequence();
    }

    @Test
    void cachedLogitsEqualThoseOfTheWholeSequence() {
        LlamaDecoder.Sequence cached = sequence(model);
        int length = 0;
        for (int count : new int[] {3, 1, 1, 70, 1, 200, 1}) {
            int[] all = IntStream.range(0, length + count).toArray();
            assertThat(cached.append(Arrays.copyOfRange(all, length, all.length)))
                    .isEqualTo(sequence(model).append(all));
            length += count;
        }
    }

    @Test
    void theLossIsTheMeanOverTheScoredTokensWhateverTheBatch() {
        int[] ids = examples.tokens(3);
        double expected = IntStream.range(4, ids.length)
                .mapToDouble(i -> -Math.log(RowSoftmax.of(sequence(model).append(Arrays.copyOf(ids, i)), 1)[ids[i]]))
                .average()
                .orElseThrow();
        assertThat(model.evaluate(parameters, examples).losses()[3])
                .isCloseTo(expected, within(1e-5))
                .isEqualTo(model.evaluate(parameters, examples.select(new int[] {3}))
                        .metric());
    }

    @Test
    void overflowIsMeasuredAsTheCapAndEndsTrainingAsDiverged() {
        Arrays.fill(parameters, 1e30f);
        assertThat(model.evaluate(parameters, examples).losses()).containsOnly(64);
        Trainer trainer = DispatchingTrainer.withThreads(1)
                .withBlobs(BlobSource.of(SampleDecoder.DESIGN.frozen().values()));
        assertThatThrownBy(() -> trainer.train(
                                new TrainingPlan(SampleDecoder.DESIGN.manifest(), 1, 1, 1, 100), parameters, examples)
                        .toCompletableFuture()
                        .join())
                .hasMessageContainingAll("DIVERGED", "--learning-rate");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 2", "3, -1"})
    void anExampleWithoutAScoredTokenIsMalformed(int length, float unscored) {
        assertThatThrownBy(() -> EncodedExamples.builder(examples.schema())
                        .addTokens(new int[length], unscored)
                        .build())
                .hasMessageContaining("no token to predict");
    }

    @ParameterizedTest
    @CsvSource({
        "tied, 1, surplus tensor 'lm_head.weight'",
        "lora_rank, 4, must declare",
        "key_value_heads, 4, groups equal",
        "vocabulary, 600, do not fit",
        "dropout, 1, are unknown"
    })
    void anInconsistentManifestIsRefused(String setting, String value, String message) {
        ModelManifest good = SampleDecoder.DESIGN.manifest();
        Map<String, String> settings = new HashMap<>(good.settings());
        settings.put(setting, value);
        var bad = new ModelManifest(
                good.family(),
                good.schema(),
                settings,
                good.frozen(),
                Map.of(),
                good.parameterCount(),
                good.costPerExample());
        assertThatThrownBy(() -> new LlamaFamily().build(bad, SampleDecoder.DESIGN.frozen(), 1))
                .hasMessageContaining(message);
    }

    @Test
    void sequencesTooLongForTheHeapAreRefusedBeforeTraining() {
        var schema = new ExampleSchema(new ExampleSchema.Tokens(9, 8_192), new ExampleSchema.NextToken());
        var shape = new DecoderShape(64, 2_048, 1, 1, 2, 8, 9, 8_192, 1e-5f, true, false);
        assertThatThrownBy(() -> new LlamaFamily().withRandomWeights(shape, RandomExamples.of(schema, 1, 1), 1))
                .hasMessageContainingAll("AUTONET_HEAP", "--max-tokens");
    }
}
