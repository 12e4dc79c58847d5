package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.QuantizedDelta;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScaledDefaultsTest {
    @ParameterizedTest
    @EnumSource
    void fewSolversOrExamplesKeepThePlainSchedule(SampleModel sample) {
        CpuFamily family = sample.family();
        ModelManifest manifest = sample.design().manifest();

        for (int solvers = 1; solvers <= 3; solvers++) {
            assertThat(family.scaledDefaults(manifest, 50_000, solvers))
                    .isEqualTo(family.defaults(manifest, 50_000, solvers));
        }
        assertThat(family.scaledDefaults(manifest, 300, 8))
                .isEqualTo(family.defaults(manifest, 300, 8).withEightBitUpdates());
    }

    @ParameterizedTest
    @EnumSource(names = {"TABLE", "IMAGE"})
    void manySolversGetMomentumAndTheSameWorkInMoreRounds(SampleModel sample) {
        ModelManifest manifest = sample.design().manifest();
        for (int solvers = 4; solvers <= 64; solvers++) {
            Hyperparameters plain = sample.family().defaults(manifest, 9_000, solvers);
            Hyperparameters scaled = sample.family().scaledDefaults(manifest, 9_000, solvers);

            assertThat(scaled.optimization().isValid()).isTrue();
            assertThat(scaled.optimization().momentumMicros()).isPositive();
            assertThat(scaled.rounds()).isGreaterThan(plain.rounds());
            assertThat(scaled.rounds() * scaled.steps() - plain.rounds() * plain.steps())
                    .isBetween(0, scaled.rounds());
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEightBitUpdateKeepsTheGainOfItsTraining(SampleModel sample) {
        CpuModel model = sample.open();
        EncodedExamples examples = sample.examples(8);
        float[] start = model.initial(1);
        var plan = new TrainingPlan(sample.design().manifest(), 1, 4, 8, 1_000);
        float[] trained =
                model.advance(plan, TrainingPoint.start(start), examples).end().parameters();
        Parameters received = QuantizedDelta.between(Parameters.of(start), Parameters.of(trained))
                .applyTo(Parameters.of(start));

        double before = model.evaluate(start, examples).loss();
        assertThat(before - model.evaluate(received.toArray(), examples).loss())
                .isPositive()
                .isCloseTo(before - model.evaluate(trained, examples).loss(), withinPercentage(1));
    }
}
