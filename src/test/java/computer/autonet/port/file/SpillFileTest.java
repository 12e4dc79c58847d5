package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpillFileTest {
    @ParameterizedTest
    @ValueSource(ints = {100, 5_000, 2 * SpillFile.BUFFER_BYTES})
    void everyRangeReadsBackBetweenAppends(int longest) throws IOException {
        var random = new Random(longest);
        var expected = new ByteArrayOutputStream();
        try (var file = new SpillFile()) {
            for (int i = 0; i < 100; i++) {
                byte[] bytes = new byte[random.nextInt(longest)];
                random.nextBytes(bytes);
                file.append(bytes);
                expected.write(bytes);

                int from = random.nextInt(expected.size() + 1);
                int to = from + random.nextInt(expected.size() - from + 1);
                assertThat(file.read(from, to - from).array())
                        .isEqualTo(Arrays.copyOfRange(expected.toByteArray(), from, to));
            }
        }
    }

    @Test
    void onlyALargeOneHasAFileAndClosingDeletesIt() throws IOException {
        var file = new SpillFile();
        try (file) {
            file.append(new byte[SpillFile.BUFFER_BYTES]);
            assertThat(file.path()).isDirectory();

            file.append(new byte[1]);
            assertThat(file.path()).isRegularFile();
        }
        assertThat(file.path().getParent()).doesNotExist();
    }

    @Test
    void aNamedFileKeepsItsBytes(@TempDir Path folder) throws IOException {
        for (byte each = 1; each <= 2; each++) {
            try (var file = new SpillFile(folder.resolve("kept"))) {
                file.append(new byte[] {each});
            }
        }
        assertThat(folder.resolve("kept")).hasBinaryContent(new byte[] {1, 2});
    }
}
