package computer.autonet.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stands where a command shall write stays what it is: a link, a pipe or device, a folder. */
class OutputFileTest {
    @TempDir
    Path temp;

    private static void write(Path named) throws IOException {
        OutputFile.write(named, draft -> Files.writeString(draft, "new"));
    }

    @Test
    void aLinkStaysAndWhatItLeadsToIsReplaced() throws IOException {
        Path file =
                Files.writeString(Files.createDirectory(temp.resolve("disk")).resolve("file"), "old");
        Path link = Files.createSymbolicLink(temp.resolve("link"), Path.of("disk/file"));
        write(link);
        assertThat(link).isSymbolicLink().hasContent("new");
        assertThat(file).hasContent("new");

        Path early = Files.createSymbolicLink(temp.resolve("early"), Path.of("disk/later"));
        write(early);
        assertThat(early).isSymbolicLink();
        assertThat(temp.resolve("disk/later")).hasContent("new");
    }

    @Test
    void aPipeIsWrittenInto() throws Exception {
        Path pipe = temp.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        var read = CompletableFuture.supplyAsync(() -> {
            try {
                return Files.readString(pipe);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        write(pipe);
        assertThat(read.join()).isEqualTo("new");
        assertThat(Files.isRegularFile(pipe)).isFalse();
    }

    @Test
    void aFolderIsRefused() throws IOException {
        Path empty = Files.createDirectory(temp.resolve("empty"));
        assertThatThrownBy(() -> write(empty)).hasMessageContaining("is a folder; name a file in it");
        assertThat(empty).isDirectory();
    }

    @Test
    void cli08AFailureLeavesTheOldFileAndNothingElse() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "old");
        assertThatThrownBy(() -> OutputFile.write(file, draft -> {
                    Files.writeString(draft, "half");
                    throw new IOException("cut");
                }))
                .hasMessage("cut");
        assertThat(file).hasContent("old");
        assertThat(temp.toFile().list()).containsExactly("file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rwxrwxr-x", "r--r-----"})
    void cli08AReplacedFileKeepsItsMode(String mode) throws IOException {
        Path file = Files.setPosixFilePermissions(
                Files.createFile(temp.resolve("file")), PosixFilePermissions.fromString(mode));
        write(file);
        assertThat(file).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo(mode);
    }
}
