package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.file.Folders;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pretrained image models through the commands. */
class TrainVisionTest {
    @TempDir
    Path folder;

    @Test
    @Tag("integration")
    @Timeout(600)
    void aBackboneFromAFolderIsTrainedSavedAndServed() throws IOException {
        Path photos = LocalModels.images(folder.resolve("photos"));
        Path backbone = TinyBackbone.write(folder.resolve("backbone"));

        new TrainRuns(folder).train("model", photos, "--model", backbone, "--rounds=1", "--learning-rate=0.1");
        Folders.delete(backbone);

        Path model = folder.resolve("model");
        assertThat(model.resolve("model.onnx")).isNotEmptyFile();
        assertThat(Files.readString(model.resolve("config.json"))).contains("\"vision\"", "resampled-image");
        Path photo = Files.copy(photos.resolve("blue/0.png"), folder.resolve("new.png"));
        assertThat(Printed.by(TrainRuns.words("predict", model, photo))).contains("blue");
        assertThat(ServerUnderTest.predict(model, photos.resolve("red/1.png"))
                        .get("class")
                        .asText())
                .isEqualTo("red");
    }

    @Test
    @Tag("models")
    @Timeout(3_000)
    void theDefaultBackboneReaches78PercentOnTheClothesPhotos() throws Exception {
        JsonNode result = new TrainRuns(folder)
                .trainForked("clothes", TestData.require("data/clothes/clothes64.zip"), "--model=auto");

        assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThanOrEqualTo(0.78);
    }
}
