package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.app.Main;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.testkit.Printed;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user's own graph through the commands. */
@Tag("integration")
@Timeout(600)
class TrainOnnxTest {
    @TempDir
    Path folder;

    @Test
    void aGraphIsCheckedTrainedAndUsedAtItsOwnImageSize() throws IOException {
        var graph = new OnnxGraphBuilder();
        String x = graph.node("Conv", graph.input("x", 1, 6, 4), graph.weight("conv.weight", 2, 1, 3, 3));
        x = graph.node(
                "Gemm",
                graph.node("Flatten", x),
                graph.uniform("fc.weight", 0, 0, 16, 2),
                graph.uniform("fc.bias", 0, 0, 2));
        Path file = Files.write(folder.resolve("My Net.ONNX"), graph.finish(x, 2));
        for (int i = 0; i < 40; i++) {
            var image = new BufferedImage(2, 2, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, i % 2, 0x010101 * (200 + i));
            Path label = Files.createDirectories(folder.resolve(i % 2 == 0 ? "photos/top" : "photos/bottom"));
            ImageIO.write(image, "png", label.resolve(i + ".png").toFile());
        }

        JsonNode check = new ObjectMapper()
                .readTree(Printed.by(TrainRuns.words("model", "check", file, "--train", "fc.*", "--json")));
        assertThat(check.get("parameters").asInt()).isEqualTo(52);
        assertThat(check.get("trainable").asInt()).isEqualTo(34);

        var runs = new TrainRuns(folder);
        List<Object> arguments = List.of(folder.resolve("photos"), "--model", file, "--train", "fc.*", "--rounds", 1);
        assertThat(Main.run(runs.command("refused", arguments, "--image-size", 32)))
                .isEqualTo(2);
        assertThat(Main.run(runs.command("refused", folder.resolve("photos"), "--train", "fc.*")))
                .isEqualTo(2);
        assertThat(folder.resolve("refused-run")).doesNotExist();

        assertThat(runs.train("model", arguments).at("/metrics/accuracy").asDouble())
                .isEqualTo(1);
        assertThat(runs.assertReproduced("model", folder.resolve("photos"))).contains("--base");
        assertThat(runs.assertReproduced("model", folder.resolve("photos"), "--base", file))
                .doesNotContain("--base");
        Path photo = Files.copy(folder.resolve("photos/top/0.png"), folder.resolve("new.png"));
        assertThat(Printed.by(TrainRuns.words("predict", folder.resolve("model"), photo)))
                .contains("top")
                .doesNotContain("bottom");
        assertThat(ServerUnderTest.predict(folder.resolve("model"), photo)
                        .get("class")
                        .asText())
                .isEqualTo("top");
        assertThat(Files.readAllBytes(folder.resolve("model/model.onnx")))
                .hasSameSizeAs(Files.readAllBytes(file))
                .isNotEqualTo(Files.readAllBytes(file));
    }
}
