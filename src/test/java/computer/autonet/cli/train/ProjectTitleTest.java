package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.port.training.ProjectName;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectTitleTest {
    private static final String KEY = "train mlp 0123456789abcdef";

    @Test
    void aTitleIsOneBoundedLineOfPlainText() {
        assertThat(ProjectTitle.checked("  Größe (v2) 🐧 ")).isEqualTo("Größe (v2) 🐧");
        for (String bad : List.of(" ", "x".repeat(61), "a\nb", "a\tb", "\u001b[2J", "a\u202eb")) {
            assertThatThrownBy(() -> ProjectTitle.checked(bad)).hasMessageStartingWith("FLAG_INVALID: --name");
        }
    }

    @Test
    void theKeySurvivesAnyTitleAndAnEarlierNameIsItsOwnKey() {
        for (String title : List.of("x", "a (b)", "x (train trees fedcba9876543210)")) {
            var name = new ProjectName(Optional.of(title), KEY);
            assertThat(ProjectName.parse(name.stored())).isEqualTo(name);
            assertThat(ProjectName.display(name.stored())).isEqualTo(title);
        }
        assertThat(ProjectName.parse(KEY)).isEqualTo(new ProjectName(Optional.empty(), KEY));
        assertThat(ProjectName.display("digits (second try)")).isEqualTo("digits (second try)");
    }

    @Test
    @Tag("integration")
    void theModelDoesNotDependOnTheName(@TempDir Path folder) throws IOException {
        var runs = new TrainRuns(folder);
        List<String> job = List.of(TrainRuns.PENGUINS, "--label=species", "--rounds=2", "--steps=5");

        assertThat(Printed.by(runs.command("named", job, "--name=Pingüinos"))).contains("name       Pingüinos");
        runs.train("plain", job);

        assertThat(ModelFolder.read(folder.resolve("named")).id())
                .isEqualTo(ModelFolder.read(folder.resolve("plain")).id());
    }
}
