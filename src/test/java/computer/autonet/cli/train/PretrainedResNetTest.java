package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TestData;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transfer learning from ImageNet with the default options. */
@Tag("models")
@Timeout(1_800)
class PretrainedResNetTest {
    @TempDir
    Path folder;

    @Test
    void aTrainedHeadReaches70PercentOnTheClothesPhotos() throws Exception {
        Path archive = TestData.require("data/clothes/clothes64.zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive);
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.toList()) {
                Files.copy(entry, folder.resolve("photos" + entry));
            }
        }
        Path graph = folder.resolve("resnet18.onnx");
        PythonPeer.run(Path.of("src/test/python/onnx_exports.py"), "pretrained", graph.toString());

        double accuracy = new TrainRuns(folder)
                .train("clothes", folder.resolve("photos"), "--model", graph, "--train", "fc.*")
                .at("/metrics/accuracy")
                .asDouble();
        System.out.println("accuracy on the clothes photos " + accuracy);
        assertThat(accuracy).isGreaterThanOrEqualTo(0.70);
    }
}
