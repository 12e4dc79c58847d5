package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both JEPA families on real images, through the embedded network. */
@Tag("models")
@Timeout(1_800)
class JepaAccuracyTest {
    @TempDir
    Path folder;

    @Test
    void convJepaBeatsBothBaselinesByThreePointsOnPhotos() throws IOException {
        Path photos = TestData.require("data/clothes/clothes64.zip");
        JsonNode metrics = new TrainRuns(folder)
                .train("encoder", photos, "--model=conv-jepa", "--probe", photos, "--threads=1")
                .get("metrics");

        System.out.println(metrics);
        assertThat(metrics.get("accuracy").asDouble() - 0.03)
                .isGreaterThan(metrics.get("baselineAccuracy").asDouble())
                .isGreaterThan(metrics.get("pixelAccuracy").asDouble());
        assertThat(metrics.get("collapsed").asBoolean()).isFalse();
    }

    @Test
    void theRankDoublesAndTheProbeGainsThreePoints() throws IOException {
        JsonNode metrics = new TrainRuns(folder)
                .train("encoder", "fashion", "--model=jepa", "--probe=fashion", "--threads=1")
                .get("metrics");

        System.out.println(metrics);
        // A regression floor for this seed.
        assertThat(metrics.get("accuracy").asDouble())
                .isGreaterThanOrEqualTo(metrics.get("baselineAccuracy").asDouble() + 0.03)
                .isGreaterThanOrEqualTo(0.751);
        assertThat(metrics.get("effectiveRank").asDouble())
                .isGreaterThanOrEqualTo(2 * metrics.get("baselineEffectiveRank").asDouble());
        assertThat(metrics.get("collapsed").asBoolean()).isFalse();
    }

    /** JEPA-07 */
    @Test
    void aRunWithoutTheStopGradientIsReportedAsCollapsed() throws IOException {
        Path ablated = folder.resolve("ablated");
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, note -> {})) {
            DataAnalysis data = importer.analyzeUnlabelled(Path.of("fashion"));
            var files =
                    Map.of(Preprocessing.FILE, BlobRef.of(data.preprocessing().toBytes()));
            var family = new JepaFamily();
            ModelManifest manifest = family.design(
                            new ModelFamily.Request(
                                    files, RandomExamples.of(data.schema(), 1, 1), 1, Optional.empty(), 0),
                            64,
                            false)
                    .manifest();
            ModelFolder.write(
                    ablated,
                    new SavedModel(
                            manifest,
                            Map.of(),
                            data.files(),
                            Parameters.of(family.open(manifest, Map.of(), 1).initial(1))),
                    new ModelCard("", List.of(), Map.of(), List.of(), "", List.of(), ""));
        }

        JsonNode metrics = new TrainRuns(folder)
                .train(
                        "encoder",
                        "fashion",
                        "--from",
                        ablated,
                        "--solvers=1",
                        "--rounds=1",
                        "--steps=300",
                        "--threads=1")
                .get("metrics");

        System.out.println(metrics);
        assertThat(metrics.get("collapsed").asBoolean()).isTrue();
    }
}
