package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.folder.RecordedFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class RepeatedTrainingTest {
    @TempDir
    Path temp;

    private final List<Progress> events = new ArrayList<>();
    private int runs;

    private void train(Path data, String label, int steps) {
        Autonet.train(
                TrainOptions.of(data)
                        .label(label)
                        .model("trees")
                        .rounds(1)
                        .solvers(1)
                        .steps(steps)
                        .out(temp.resolve("models/model"))
                        .dataDir(temp.resolve("run-" + runs++)),
                events::add);
    }

    @Test
    void data12OnlyAnUneditedModelOfTheSameDataAndLabelIsReplaced() throws IOException {
        Path models = temp.resolve("models");
        train(LocalModels.PENGUINS, "species", 2);
        train(LocalModels.PENGUINS, "species", 3);
        assertThat(models.toFile().list()).containsExactly("model");
        var species = RecordedFolder.open(models.resolve("model")).model().id();

        train(LocalModels.PENGUINS, "island", 2);
        assertThat(RecordedFolder.open(models.resolve("model-replaced-1"))
                        .model()
                        .id())
                .isEqualTo(species);
        assertThat(events.toString()).contains("model-replaced-1");

        Files.writeString(models.resolve("model/README.md"), "Approved.", StandardOpenOption.APPEND);
        train(LocalModels.PENGUINS, "island", 2);
        assertThat(models.resolve("model-replaced-2/README.md")).content().endsWith("Approved.");

        train(
                Files.write(
                        temp.resolve("fewer.csv"),
                        Files.readAllLines(LocalModels.PENGUINS).subList(0, 300)),
                "island",
                2);
        assertThat(models.resolve("model-replaced-3")).isDirectory();

        assertThat(Files.getPosixFilePermissions(temp.resolve("run-0")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(temp.resolve("run-0/.gitignore")).hasContent("*");
    }
}
