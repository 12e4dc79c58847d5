package computer.autonet.ml.model.jepa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvJepaFamilyTest {
    private final ConvJepaFamily family = new ConvJepaFamily();
    private final EncodedExamples images = images(3, 10, 20, 32);
    private final ModelManifest manifest = design(images);
    private final ConvJepaModel model = (ConvJepaModel) family.open(manifest, Map.of(), 1);
    private final TrainingPoint start = TrainingPoint.start(model.initial(1));

    private static EncodedExamples images(int channels, int height, int width, int count) {
        var image = new ExampleSchema.Pixels(channels, height, width);
        return RandomExamples.of(new ExampleSchema(image, new ExampleSchema.Unlabelled()), count, 1);
    }

    private ModelManifest design(EncodedExamples examples) {
        return family.design(RandomExamples.request(examples, 0), 16).manifest();
    }

    /** JEPA-08 */
    @ParameterizedTest
    @CsvSource({"1, 5, 5", "1, 28, 28", "3, 17, 33", "3, 5, 256", "3, 256, 256"})
    void everyImageSizeTrainsAndGivesFourQuadrantsThatIgnoreOtherImages(int channels, int height, int width) {
        EncodedExamples three = images(channels, height, width, 3);
        TrainableModel sized = family.open(design(three), Map.of(), 1);
        float[] trained = sized.advance(
                        new TrainingPlan(design(three), 1, 1, 3, 1_000), TrainingPoint.start(sized.initial(1)), three)
                .end()
                .parameters();

        float[][] embeddings = sized.predict(trained, three);

        assertThat(embeddings[2])
                .hasSize(4 * 16)
                .isNotEqualTo(embeddings[1])
                .isEqualTo(sized.predict(trained, (EncodedExamples) three.select(new int[] {2}))[0]);
    }

    /** JEPA-09 */
    @Test
    void twoViewsOfAGreyImageDifferOnlyInContrastAndMask() {
        var views = new ImageViews(new ExampleSchema.Pixels(1, 10, 20));
        for (int seed = 0; seed < 50; seed++) {
            float[] pair = views.pairs(images(1, 10, 20, 1), new int[] {0}, new SplittableRandom(seed))
                    .values();
            var ratios = IntStream.range(0, 200)
                    .filter(i -> pair[i] != 0 && pair[200 + i] != 0)
                    .mapToDouble(i -> pair[i] / pair[200 + i])
                    .summaryStatistics();

            assertThat(IntStream.range(0, 400).filter(i -> pair[i] == 0))
                    .as("seed %d", seed)
                    .hasSize(2 * 4 * 8);
            assertThat(ratios.getMin()).as("seed %d", seed).isPositive().isCloseTo(ratios.getMax(), within(1e-5));
        }
    }

    /** JEPA-10 */
    @Test
    void aCellIsMatchedWithTheOtherViewAtItsOwnPosition() {
        var head = new ContrastiveHead(2, 64);
        var layout = new ParameterLayout();
        head.declare(layout);
        var ops = new CpuOps(1);
        var weights = layout.bind(slot -> ops.constant(slot.read(layout.initial(1))));
        FloatMatrix features = FloatMatrix.uniform(2 * 16 * 2, 64, 1, new SplittableRandom(2));
        // The views agree in their first cell only.
        for (int image = 0; image < 16; image++) {
            System.arraycopy(features.values(), image * 128, features.values(), (16 + image) * 128, 64);
        }

        var logits = head.logits(ops, weights, ops.constant(features), 16);
        float[] byViewAndCell = ops.values(ops.meanPool(head.losses(ops, logits, 16), new int[] {16, 16, 16, 16}));

        assertThat(Math.max(byViewAndCell[0], byViewAndCell[2])).isLessThan(0.1f);
        assertThat(Math.min(byViewAndCell[1], byViewAndCell[3])).isGreaterThan(2.5f);
        assertThat(ContrastiveHead.predictionError(ops.values(logits), 16)).isCloseTo(0.5, within(0.1));
    }

    @Test
    void replayDependsOnNeitherSegmentsNorThreads() {
        var stepwise = new TrainingPlan(manifest, 3, 2, 33, 5_000, 1);
        TrainingPoint middle = model.advance(stepwise, start, images).end();
        TrainingPoint end = family.open(manifest, Map.of(), 2)
                .advance(stepwise, middle, images)
                .end();

        assertThat(model.advance(new TrainingPlan(manifest, 3, 2, 33, 5_000, 2), start, images)
                        .end()
                        .root())
                .isEqualTo(end.root());
        assertThat(end.parameters()).doesNotContain(Float.NaN);
    }

    @Test
    void aConstantEncoderGuessesAndAnOverflowingOneIsCapped() {
        float[] parameters = new float[manifest.parameterCount()];
        assertThat(model.evaluate(parameters, images).loss()).isCloseTo(Math.log(16), within(1e-6));

        Arrays.fill(parameters, Float.MAX_VALUE);
        Trainer.Measured measured = model.evaluate(parameters, images);
        assertThat(measured.loss()).isBetween(2.77, JepaLosses.MAX_LOSS);
        assertThat(measured.metric()).isFinite();
    }

    @Test
    void narrowImagesAndOddWidthsAreRefused() {
        assertThatThrownBy(() -> design(images(1, 4, 64, 1))).hasMessageContaining("--image-size");
        assertThatThrownBy(() -> family.design(RandomExamples.request(images, 0), 12))
                .hasMessageContaining("multiple of 8");
    }
}
