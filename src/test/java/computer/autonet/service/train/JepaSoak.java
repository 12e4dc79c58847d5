package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.evaluation.LinearProbe;
import computer.autonet.ml.evaluation.PixelFeatures;
import computer.autonet.ml.model.jepa.RandomEncoder;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.testkit.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a trained JEPA encoder with untrained encoders and raw pixels on Fashion-MNIST, all with the same tuned probe. */
@Tag("soak")
class JepaSoak {
    private static final Path DATA = Path.of("fashion");

    @TempDir
    Path folder;

    @Test
    void trainingImprovesOnTheInitialEncoder() throws Exception {
        Campaign.run("jepa", this::trial);
    }

    private String trial(long seed) throws IOException {
        String name = "encoder-" + seed;
        new TrainRuns(folder).train(name, DATA, "--model=jepa", "--threads=1", "--seed", seed);
        SavedModel saved = ModelFolder.read(folder.resolve(name));
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            LinearProbe probe = LinearProbe.of(
                    importer.split(importer.analyzeProbe(DATA, saved.preprocessing()), Optional.empty(), seed, 1));
            Map<String, Double> accuracies = accuracies(probe, saved, seed);
            assertThat(accuracies.get("trained")).as("%s", accuracies).isGreaterThan(accuracies.get("initial"));
            return accuracies.toString();
        }
    }

    private static Map<String, Double> accuracies(LinearProbe probe, SavedModel saved, long seed) {
        TrainableModel model = saved.open(1);
        var image = (ExampleSchema.Pixels) saved.manifest().schema().input();
        Map<String, Double> accuracies = new LinkedHashMap<>();
        accuracies.put(
                "trained",
                probe.tunedAccuracy(images -> model.predict(saved.parameters().toArray(), images)));
        accuracies.put("initial", probe.tunedAccuracy(images -> model.predict(model.initial(seed), images)));
        accuracies.put("larger weights", probe.tunedAccuracy(new RandomEncoder(image, 1.0 / 3, false, seed)));
        accuracies.put("random positions", probe.tunedAccuracy(new RandomEncoder(image, 1.0 / 3, true, seed)));
        accuracies.put("pixels", probe.tunedAccuracy(PixelFeatures::of));
        return accuracies;
    }
}
