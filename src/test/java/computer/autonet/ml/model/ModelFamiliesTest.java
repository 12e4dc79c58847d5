package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.cnn.CnnFamily;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.training.djl.DjlOps;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.testkit.FloatAssertions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ModelFamiliesTest {
    /** KERNEL-07 */
    @ParameterizedTest
    @EnumSource
    void bothBackEndsGiveTheSameLossAndGradients(SampleModel sample) {
        float[] parameters = sample.randomParameters();
        float[] actual = new float[parameters.length];
        float[] expected = new float[parameters.length];
        int[] batch = {4, 0, 2, 2};
        CpuModel model = sample.open();
        double loss = model.addGradient(new CpuOps(1), parameters, sample.examples(5), batch, 0.25f, actual);
        try (var djl = new DjlOps()) {
            assertThat(loss)
                    .isCloseTo(
                            sample.open().addGradient(djl, parameters, sample.examples(5), batch, 0.25f, expected),
                            within(1e-4));
        }
        model.network()
                .layout()
                .slots()
                .forEach(slot -> FloatAssertions.assertClose(
                        slot.name(),
                        slot.read(actual).values(),
                        slot.read(expected).values()));
    }

    /** KERNEL-06 */
    @ParameterizedTest
    @CsvSource({"0", "0.5"})
    void inferenceEqualsTheForwardPassWhetherOrNotTheHeadIsZero(float lastWeight) {
        SampleModel sample = SampleModel.LORA_TEXT;
        NeuralNetwork network = sample.open().network();
        float[] parameters = sample.randomParameters();
        var ops = new CpuOps(1);
        var weights = network.layout().bind(slot -> ops.constant(slot.read(parameters)));
        float[] head = ops.values(weights.apply("head.weight"));
        Arrays.fill(head, 0);
        head[head.length - 1] = lastWeight;
        int[] batch = {0, 1, 2};

        assertThat(ops.values(network.infer(ops, weights, sample.examples(3), batch)))
                .containsExactly(ops.values(network.forward(ops, weights, sample.examples(3), batch)));
    }

    /** KERNEL-05 */
    @ParameterizedTest
    @EnumSource
    void trainingLowersTheLossAndAFreshModelReplaysItsLastSegment(SampleModel sample) {
        CpuModel model = sample.open();
        EncodedExamples examples = sample.examples(7);
        ModelManifest manifest = sample.design().manifest();
        TrainingPoint start = TrainingPoint.start(model.initial(1));
        // The uncentred features of a random transformer differ little between images, so its head converges slowly.
        int steps = sample == SampleModel.FROZEN_VIT ? 300 : 30;
        TrainedSegment whole = model.advance(new TrainingPlan(manifest, 3, steps, 4, 10_000, steps), start, examples);
        var segmented = new TrainingPlan(manifest, 3, steps, 4, 10_000, steps - 3);
        TrainedSegment last = sample.open()
                .advance(segmented, model.advance(segmented, start, examples).end(), examples);

        assertThat(last.end().root()).isEqualTo(whole.end().root());
        assertThat(whole.losses()).endsWith(last.losses());
        assertThat(whole.end().hasOrdinaryMoments()).isTrue();
        assertThat(Arrays.stream(model.evaluate(whole.end().parameters(), examples)
                                .losses())
                        .sum())
                .isLessThan(0.6
                        * Arrays.stream(model.evaluate(start.parameters(), examples)
                                        .losses())
                                .sum());
    }

    @Test
    void everyEpochUsesEveryExampleOnceInANewOrder() {
        var sampler = new BatchSampler(1, 20);
        assertThat(sampler.batch(5, 20))
                .containsExactlyInAnyOrder(IntStream.range(0, 20).toArray())
                .isNotEqualTo(sampler.batch(6, 20));
    }

    /** KERNEL-06 */
    @ParameterizedTest
    @EnumSource
    void aPredictionDoesNotDependOnItsBatchAndAgreesWithTheMetric(SampleModel sample) {
        EncodedExamples examples = sample.examples(130);
        float[] parameters = sample.randomParameters();
        float[][] all = sample.open().predict(parameters, examples);
        assertThat(sample.open().predict(parameters, examples.select(new int[] {129, 3})))
                .isDeepEqualTo(new float[][] {all[129], all[3]});

        IntStream indices = IntStream.range(0, 130);
        double metric = sample == SampleModel.REGRESSION
                ? Math.sqrt(indices.mapToDouble(i -> Math.pow(all[i][0] - (100 + 20 * examples.target(i)), 2))
                                .sum()
                        / 130)
                : indices.filter(i -> IntStream.range(0, 4).allMatch(c -> all[i][c] <= all[i][examples.label(i)]))
                                .count()
                        / 130.0;
        assertThat(sample.open().evaluate(parameters, examples).metric()).isCloseTo(metric, within(1e-3));
    }

    @ParameterizedTest
    @EnumSource
    void overflowingParametersGiveFiniteMeasurements(SampleModel sample) {
        float[] parameters = FloatMatrix.uniform(
                        1, sample.randomParameters().length, Float.MAX_VALUE, new SplittableRandom(1))
                .values();
        CpuModel model = sample.open();
        Trainer.Measured measured = model.evaluate(parameters, sample.examples(5));
        assertThat(Arrays.stream(measured.losses()))
                .allMatch(loss -> loss >= 0 && loss <= model.objective().maxLoss());
        assertThat(measured.metric()).isFinite();
    }

    @ParameterizedTest
    @CsvSource({
        "TABLE, width, 99999, setting width", "TABLE, width, 99, must declare",
                "TABLE, width, 4096, trainable parameters",
        "TABLE, l2, NaN, setting l2", "IMAGE, dropout, 1, [dropout] are unknown", "LORA_TEXT, heads, 5, do not divide",
        "LORA_TEXT, vocabulary, 99, tokenizer", "LORA_TEXT, positions, 13, position_embeddings.weight"
    })
    void anInconsistentManifestIsRefused(SampleModel sample, String setting, String value, String message) {
        ModelManifest good = sample.design().manifest();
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
        assertThatThrownBy(() -> ModelFamily.named(bad.family())
                        .open(bad, sample.design().frozen(), 1))
                .isInstanceOf(TrainingException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aRequestThatDoesNotFitTheFamilyIsRefused() {
        EncodedExamples table = SampleModel.TABLE.examples(2);
        assertThatThrownBy(() -> new CnnFamily().design(RandomExamples.request(table, 0)))
                .hasMessageContaining("mlp for tables");
        assertThatThrownBy(() -> new MlpFamily().design(RandomExamples.request(table, 8)))
                .hasMessageContaining("--lora");
    }

    @Test
    void anEncoderTooLargeForTheHeapIsRefusedBeforeItIsAllocated() {
        var huge = new EncoderShape(48, 2_048, 32, 8_192, 1 << 20, 512, 1e-12f);
        assertThatThrownBy(() -> new BertFamily().withRandomWeights(huge, SampleModel.LORA_TEXT.examples(1), 8))
                .hasMessageContaining("AUTONET_HEAP");
    }

    /** KERNEL-04 */
    @Test
    void aWrongKnownAnswerIsRefused() {
        ReproducibleFamily family = new MlpFamily();
        KnownAnswer right = family.knownAnswer();
        assertThatThrownBy(() -> new KnownAnswer(right.design(), right.examples(), "00").require(family))
                .hasMessageStartingWith("NOT_REPRODUCIBLE: the known-answer test of mlp gave " + right.expected());
    }
}
