package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundedInputTest {
    @Test
    void cli10TheLimitItselfIsAllowedAndOneMoreByteIsNot(@TempDir Path temp) throws IOException {
        Path file = Files.write(temp.resolve("file"), new byte[1025]);
        assertThat(BoundedInput.read(file, 1025, "a note")).hasSize(1025);
        assertThatThrownBy(() -> BoundedInput.read(file, 1024, "a note"))
                .hasMessageContaining("has 1025 bytes, and the limit for a note is 1 KiB");
    }

    @Test
    void aStreamIsReadOnlyOneBytePastTheLimit() throws IOException {
        var in = new ByteArrayInputStream(new byte[21]);
        assertThatThrownBy(() -> BoundedInput.read(in, "input", 10, "a note"))
                .isInstanceOf(FileTooLargeException.class);
        assertThat(BoundedInput.read(in, "input", 10, "a note")).hasSize(10);
    }
}
