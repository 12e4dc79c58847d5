package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExampleTimeTest {
    @ParameterizedTest
    @EnumSource(names = {"REGRESSION", "TINY_IMAGE", "TEXT_AND_TABLE"})
    void work25ValidationIsTimedForEveryKindOfInput(SampleModel sample) {
        ModelFamily.Design design = sample.design();
        Trainer trainer = DispatchingTrainer.withLazyPyTorch(1)
                .withBlobs(BlobSource.of(design.frozen().values()));

        assertThat(trainer.exampleTime(new TrainingPlan(design.manifest(), 1, 1, 1, 1_000))
                        .toCompletableFuture()
                        .join())
                .isPositive();
    }
}
