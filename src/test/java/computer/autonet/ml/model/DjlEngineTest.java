package computer.autonet.ml.model;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.jepa.ConvJepaFamily;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.testkit.FloatAssertions;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each family trains and predicts on PyTorch as it does on the reproducible kernels, up to rounding. */
class DjlEngineTest {
    @ParameterizedTest
    @EnumSource
    void supervisedModelsAgree(SampleModel sample) {
        assertAgree(sample.design(), sample.examples(140));
    }

    @Test
    void jepaAgrees() {
        EncodedExamples images = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, 9, 11), new ExampleSchema.Unlabelled()), 50, 1);
        assertAgree(new JepaFamily().design(RandomExamples.request(images, 0), 16, true), images);
        assertAgree(new ConvJepaFamily().design(RandomExamples.request(images, 0), 16), images);
    }

    private static void assertAgree(ModelFamily.Design design, EncodedExamples examples) {
        List<float[]> expected = run(DispatchingTrainer.withThreads(1), design, examples);
        List<float[]> actual = run(DispatchingTrainer.onDjl(1), design, examples);
        for (int i = 0; i < expected.size(); i++) {
            FloatAssertions.assertClose("result " + i, actual.get(i), expected.get(i));
        }
        assertThat(actual.get(0)).as("another engine rounds differently").isNotEqualTo(expected.get(0));
    }

    /** The mean gradient and the losses of three steps, and the last prediction. */
    private static List<float[]> run(Trainer engine, ModelFamily.Design design, EncodedExamples examples) {
        Trainer trainer = engine.withBlobs(BlobSource.of(design.frozen().values()));
        ModelManifest model = design.manifest();
        float[] parameters = FloatMatrix.uniform(1, model.parameterCount(), 0.2, new SplittableRandom(2))
                .values();
        TrainedSegment segment = trainer.segment(
                        new TrainingPlan(model, 1, 3, 4, 10), TrainingPoint.start(parameters), examples)
                .toCompletableFuture()
                .join();
        return List.of(
                segment.end().first(),
                segment.losses(),
                trainer.predict(model, parameters, examples)
                        .toCompletableFuture()
                        .join()[examples.count() - 1]);
    }
}
