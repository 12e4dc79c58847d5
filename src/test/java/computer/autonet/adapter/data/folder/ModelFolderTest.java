package computer.autonet.adapter.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFolderTest {
    @TempDir
    Path temp;

    @Test
    void data12FilesThatAreNotAModelsAreNeverReplaced() throws IOException {
        Path readme = Files.writeString(temp.resolve("README.md"), "mine");
        assertThatThrownBy(() -> ModelFolder.requireWritable(temp)).hasMessageContaining("README.md would be replaced");
        assertThatThrownBy(() -> ModelFolder.requireWritable(readme.resolve("model")))
                .hasMessageContaining("is not a folder");
        assertThatThrownBy(() -> ModelFolder.read(temp)).hasMessageStartingWith("MODEL_NOT_FOUND");
        ModelFolder.requireWritable(temp.resolve("new/model"));
        assertThat(temp.toFile().list()).containsExactly("README.md");
    }
}
