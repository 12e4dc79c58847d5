package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.evaluation.LinearProbe;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Trains an encoder with default options, and compares it with its untrained start and raw pixels, as train --probe does. The
 * properties {@code autonet.jepa.model} and {@code autonet.jepa.data} choose another family, or only one data set.
 */
@Tag("soak")
class JepaSoak {
    private static final String MODEL = System.getProperty("autonet.jepa.model", "conv-jepa");
    private static final String DATA = System.getProperty("autonet.jepa.data", "fashion,clothes");

    @TempDir
    Path folder;

    @Test
    void trainingKeepsOrImprovesTheInitialEncoder() throws Exception {
        Map<String, Path> sets = new LinkedHashMap<>();
        for (String name : DATA.split(",", -1)) {
            sets.put(name, name.equals("clothes") ? TestData.require("data/clothes/clothes64.zip") : Path.of(name));
        }
        Campaign.run("jepa", seed -> {
            Map<String, String> results = new LinkedHashMap<>();
            for (var set : sets.entrySet()) {
                results.put(set.getKey(), trial(set.getValue(), seed));
            }
            return MODEL + " " + results;
        });
    }

    /** Probes only the last round, which is faster than {@code --probe}. */
    private String trial(Path data, long seed) throws IOException {
        String name = data.getFileName() + "-" + seed;
        JsonNode metrics = new TrainRuns(folder)
                .train(name, data, "--model", MODEL, "--threads=1", "--seed", seed)
                .get("metrics");
        SavedModel saved = ModelFolder.read(folder.resolve(name));
        TrainableModel model = saved.open(1);
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            LinearProbe probe = LinearProbe.of(
                    importer.split(importer.analyzeProbe(data, saved.preprocessing()), Optional.empty(), seed, 1));
            double trained =
                    probe.accuracy(images -> model.predict(saved.parameters().toArray(), images));
            double untrained = probe.accuracy(images -> model.predict(model.initial(seed), images));
            String result = String.format(
                    Locale.ROOT,
                    "trained %.4f, untrained %.4f, pixels %.4f, %s",
                    trained,
                    untrained,
                    probe.pixelAccuracy(),
                    metrics);
            double standardError =
                    Math.sqrt(untrained * (1 - untrained) / probe.test().count());
            assertThat(trained).as(result).isGreaterThan(untrained - 2 * standardError);
            assertThat(metrics.get("collapsed").asBoolean()).as(result).isFalse();
            return result;
        }
    }
}
