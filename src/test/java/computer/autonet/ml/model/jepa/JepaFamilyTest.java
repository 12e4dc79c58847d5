package computer.autonet.ml.model.jepa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.cnn.CnnFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JepaFamilyTest {
    private final EncodedExamples images = images(9, 11);
    private final JepaFamily family = new JepaFamily();
    private final ModelManifest manifest =
            family.design(RandomExamples.request(images, 0), 16, true).manifest();
    private final JepaModel model = (JepaModel) family.open(manifest, Map.of(), 1);
    private final TrainingPoint start = TrainingPoint.start(model.initial(1));

    private static EncodedExamples images(int height, int width) {
        return RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, height, width), new ExampleSchema.Unlabelled()), 32, 1);
    }

    /** JEPA-02 */
    @Test
    void everyMaskHasAContextAndOtherPatchesAsTargets() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            int rows = random.nextInt(PatchMask.MIN_GRID_SIDE, 9);
            int columns = random.nextInt(PatchMask.MIN_GRID_SIDE, 9);
            PatchMask mask = PatchMask.draw(rows, columns, random);
            assertThat(mask.targets()).isNotEmpty();
            assertThat(mask.context()).isNotEmpty().doesNotContain(mask.targets());
            assertThat(IntStream.concat(IntStream.of(mask.context()), IntStream.of(mask.targets()))
                            .max()
                            .orElseThrow())
                    .isLessThan(rows * columns);
        }
    }

    /** JEPA-01 */
    @Test
    void predictionsDependOnTheContextAndNotOnTheMaskedPatches() {
        assertThat(predictAfterChanging(7)).isEqualTo(predictAfterChanging(8)).isNotEqualTo(predictAfterChanging(2));
    }

    private float[] predictAfterChanging(int patch) {
        FloatMatrix patches = model.network().grid().cut(images, new int[] {0});
        patches.values()[patch * patches.columns()] += 1;
        var ops = new CpuOps(1);
        var weights = model.network().layout().bind(slot -> ops.constant(slot.read(start.parameters())));
        return ops.values(model.network()
                .predict(ops, weights, patches, List.of(new PatchMask(new int[] {1, 2}, new int[] {7, 8}))));
    }

    /** JEPA-03 */
    @Test
    void theTargetEncoderGetsNoGradientAndFollowsTheContextEncoder() {
        TrainingPoint end = model.advance(new TrainingPlan(manifest, 1, 1, 4, 100_000), start, images)
                .end();

        int size = model.network().encoderSize();
        assertThat(Arrays.copyOfRange(end.first(), size, 2 * size)).containsOnly(0);
        float moved = end.parameters()[0] - start.parameters()[0];
        assertThat(Math.abs(moved)).isGreaterThan(0.05f);
        assertThat(end.parameters()[size] - start.parameters()[size])
                .isCloseTo((1 - model.momentum()) * moved, within(1e-6f));
    }

    @Test
    void aSegmentReplaysAlone() {
        var segmented = new TrainingPlan(manifest, 3, 4, 18, 5_000, 3);
        TrainingPoint middle = model.advance(segmented, start, images).end();

        assertThat(family.open(manifest, Map.of(), 2)
                        .advance(segmented, middle, images)
                        .end()
                        .root())
                .isEqualTo(model.advance(new TrainingPlan(manifest, 3, 4, 18, 5_000, 4), start, images)
                        .end()
                        .root());
    }

    /** JEPA-04 */
    @Test
    void anEncoderThatIgnoresThePixelsMatchesByChance() {
        Trainer.Measured measured = model.evaluate(new float[manifest.parameterCount()], images);

        assertThat(measured.loss()).isCloseTo(Math.log(16), within(1e-9));
    }

    @Test
    void overflowingParametersGiveFiniteMeasurements() {
        Trainer.Measured measured = model.evaluate(
                FloatMatrix.uniform(1, manifest.parameterCount(), Float.MAX_VALUE, new SplittableRandom(1))
                        .values(),
                images);

        assertThat(measured.metric() + measured.loss()).isFinite();
    }

    @Test
    void unsuitableImagesAndManifestsAreRefused() {
        assertThatThrownBy(() -> family.design(RandomExamples.request(images(4, 64), 0)))
                .hasMessageContaining("--image-size");
        assertThatThrownBy(() -> new CnnFamily().design(RandomExamples.request(images, 0)))
                .isInstanceOf(TrainingException.class);
        var cheap = new ModelManifest(
                "jepa", manifest.schema(), manifest.settings(), Map.of(), Map.of(), manifest.parameterCount(), 1);
        assertThatThrownBy(() -> family.open(cheap, Map.of(), 1)).hasMessageContaining("must declare");
    }
}
