package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.testkit.FloatAssertions;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** KERNEL-11 */
class ClassWeightsTest {
    private static final ClassWeights WEIGHTS = ClassWeights.balanced(new long[] {80, 10, 0, 30});

    @Test
    void classesGetEqualTotalsUpToACap() {
        assertThat(IntStream.range(0, 4).mapToObj(WEIGHTS::weight)).containsExactly(0.5f, 4f, 1f, 4f / 3);
        assertThat(ClassWeights.balanced(new long[] {1, 999_999_999}).weight(0)).isEqualTo(10_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"TABLE", "TINY_IMAGE", "GRAPH", "FROZEN_TEXT"})
    void trainingAndValidationWeightTheSameLoss(SampleModel sample) {
        ModelFamily.Design design = sample.design();
        CpuModel plain = sample.open();
        var weighted = (CpuModel) sample.family().open(WEIGHTS.applyTo(design.manifest()), design.frozen(), 1);
        EncodedExamples examples = sample.examples(6);
        float[] parameters = sample.randomParameters();
        float[] expected = new float[parameters.length];
        float[] actual = new float[parameters.length];
        double expectedLoss = 0;
        for (int i = 0; i < 6; i++) {
            int[] one = {i};
            float weight = WEIGHTS.weight(examples, i);
            expectedLoss += weight
                    * plain.backend().run(ops -> plain.addGradient(ops, parameters, examples, one, weight, expected));
        }

        double loss = weighted.backend()
                .run(ops -> weighted.addGradient(ops, parameters, examples, new int[] {5, 4, 3, 2, 1, 0}, 1, actual));

        FloatAssertions.assertClose("gradient", actual, expected);
        assertThat(loss).isCloseTo(expectedLoss, within(1e-4));
        assertThat(6 * weighted.evaluate(parameters, examples).loss()).isCloseTo(expectedLoss, within(1e-4));
    }

    @Test
    void removingTheWeightsRestoresTheManifest() {
        ModelManifest plain = SampleModel.TABLE.design().manifest();
        assertThat(ClassWeights.UNIFORM.applyTo(WEIGHTS.applyTo(plain))).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource({"TABLE, ''", "TABLE, '1,2,3'", "TABLE, '1,2,3,-4'", "TABLE, '1,2,3,9999999999'", "REGRESSION, 1"})
    void countsThatDoNotFitTheSchemaAreRefused(SampleModel sample, String counts) {
        ExampleSchema schema = sample.examples(1).schema();
        var settings = new ModelSettings(Map.of("class_counts", counts));
        assertThatThrownBy(() -> ClassWeights.read(settings, schema)).hasMessageStartingWith("RECIPE_INVALID");
    }
}
