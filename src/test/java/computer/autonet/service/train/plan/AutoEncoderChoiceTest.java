package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainingException;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --model auto} on unlabelled images. */
class AutoEncoderChoiceTest {
    private static final List<String> SHORT = List.of("--image-size=10", "--rounds=1", "--steps=2", "--solvers=1");

    @TempDir
    Path folder;

    private Path images;

    @BeforeEach
    void writeImages() throws IOException {
        images = LocalModels.images(folder.resolve("photos"));
    }

    private List<Object> job() {
        return List.of(images, "--task=embedding", SHORT);
    }

    @ParameterizedTest
    @CsvSource({"SECOND, jepa", "FOURTH, jepa", "FIFTH, conv-jepa"})
    void runsAndRecordsOfEarlierReleasesKeepTheirFamily(ReaderRevision revision, String family) {
        TrainSettings settings = ParsedFlags.of("--model=auto", "--task=embedding");
        try (var importer = new DataImporter(settings.reading(), note -> {})) {
            var workflow = new TrainWorkflow(
                    TrainingListener.NONE,
                    importer.earlier(revision),
                    DispatchingTrainer.withThreads(1),
                    TrainWorkflow.Locations.of(settings));

            TrainingInputs read = DataPreparation.of(
                            workflow, images, JobPlanner.local(settings), JobPlanner.Scaling.ON)
                    .inputs();

            assertThat(read.initial().manifest().family()).isEqualTo(family);
        }
    }

    @Test
    void convJepaTakesEveryImageThatJepaTakes() {
        List<Integer> sides = List.of(1, 4, 5, 6, 17, 28, 100, 224);
        for (int channels : List.of(1, 3)) {
            for (int height : sides) {
                for (int width : sides) {
                    var image = new ExampleSchema.Pixels(channels, height, width);
                    assertThat(takes("conv-jepa", image) || !takes("jepa", image))
                            .as(image.toString())
                            .isTrue();
                }
            }
        }
        assertThat(takes("jepa", new ExampleSchema.Pixels(1, 5, 5))).isTrue();
    }

    private static boolean takes(String family, ExampleSchema.Pixels image) {
        var examples = RandomExamples.of(new ExampleSchema(image, new ExampleSchema.Unlabelled()), 1, 1);
        try {
            return ModelFamily.named(family)
                            .design(RandomExamples.request(examples, 0))
                            .manifest()
                            .parameterCount()
                    > 0;
        } catch (TrainingException tooSmall) {
            return false;
        }
    }

    @Test
    @Tag("integration")
    void aLocalRunTakesConvJepaAndVerifies() throws IOException {
        var runs = new TrainRuns(folder);

        runs.train("model", job(), "--model=auto", "--batch=2");

        assertThat(ModelFolder.read(folder.resolve("model")).manifest().family())
                .isEqualTo("conv-jepa");
        runs.assertReproduced("model", images);
    }
}
