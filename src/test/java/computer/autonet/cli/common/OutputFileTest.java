package computer.autonet.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stands where a command shall write stays what it is: a link, a pipe or device, a folder. */
class OutputFileTest {
    @TempDir
    Path temp;

    /** As all commands do it: a file beside, then a move. */
    private static void write(Path named) throws IOException {
        OutputFile.write(named, file -> {
            Path beside = Files.writeString(file.resolveSibling(file.getFileName() + ".part"), "new");
            return Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING);
        });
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
}
