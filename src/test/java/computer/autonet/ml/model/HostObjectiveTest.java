package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Trainer;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** KERNEL-05, KERNEL-06, TREE-05 */
class HostObjectiveTest {
    private static CpuModel open(SampleTarget sample) {
        return (CpuModel) new MlpFamily().open(sample.mlp().manifest(), Map.of(), 1);
    }

    @ParameterizedTest
    @CsvSource({"NORMAL, 0", "POISSON, 1", "TWEEDIE, 1.5", "GAMMA, 2"})
    void theDevianceIsTwiceTheIntegralOfTheErrorOverTheVariance(Distribution distribution, double power) {
        double integral = IntStream.range(0, 1_000)
                .mapToDouble(i -> 2 + 3 * (i + 0.5) / 1_000)
                .map(mean -> 3e-3 * (5 - mean) / Math.pow(mean, power))
                .sum();

        assertThat(distribution.deviance(5, 2)).isCloseTo(2 * integral, within(1e-5));
        assertThat(distribution.deviance(2, 2)).isZero();
        assertThat(distribution.deviance(0, 2)).isFinite().isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void theGradientIsThatOfTheMeasuredLoss(SampleTarget sample) {
        CpuModel model = open(sample);
        EncodedExamples examples = sample.examples(2);
        float[] parameters = model.initial(1);
        float[] gradient = new float[parameters.length];
        model.addGradient(new CpuOps(1), parameters, examples, new int[] {1, 0}, 0.5f, gradient);

        for (int i = parameters.length - 7; i < parameters.length; i++) {
            float[] moved = parameters.clone();
            moved[i] += 0.01f;
            double above = model.evaluate(moved, examples).loss();
            moved[i] -= 0.02f;
            assertThat((above - model.evaluate(moved, examples).loss()) / 0.02).isCloseTo(gradient[i], within(1e-3));
        }
    }

    @ParameterizedTest
    @EnumSource
    void overflowingParametersGiveFiniteMeasurements(SampleTarget sample) {
        float[] huge = FloatMatrix.uniform(
                        1, sample.mlp().manifest().parameterCount(), Float.MAX_VALUE, new SplittableRandom(1))
                .values();
        Trainer.Measured measured = open(sample).evaluate(huge, sample.examples(20));

        assertThat(measured.loss()).isBetween(0.0, Objective.MAX_LOSS);
        assertThat(measured.metric()).isFinite();
    }

    @Test
    void trainingGivesTheRecordedBits() {
        assertThat(PortabilityProbe.HASHES).contains(SampleTarget.hashes(2));
    }

    /** SEAM-02. Release 0.4 refuses any letter but its own five. */
    @ParameterizedTest
    @EnumSource
    void theTargetHasANewLetterAndIsCheckedOnReading(SampleTarget sample) {
        EncodedExamples examples = sample.examples(1);
        byte[] bytes = examples.toBytes();
        assertThat((char) bytes[15]).isIn('P', 'W', 'G', 'M');
        assertThat(EncodedExamples.parse(bytes).schema()).isEqualTo(examples.schema());

        bytes[bytes.length - examples.schema().input().maxBytes() - Integer.BYTES] |= (byte) 0x80;
        assertThatThrownBy(() -> EncodedExamples.parse(bytes)).hasMessageContaining("out of range");
    }
}
