package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetSizesTest {
    @Test
    void data10ASharedShardIsHalvedAbove48MiB(@TempDir Path folder) throws IOException {
        var table = new StringBuilder(
                IntStream.range(0, 28).mapToObj(i -> "x" + i).collect(Collectors.joining(",", "", ",y\n")));
        for (int row = 0; row < 20; row++) {
            table.append((row * 7 % 13 + ".5,").repeat(28)).append(row % 2).append('\n');
        }
        try (var importer = new DataImporter(ReadOptions.labelled("y"), line -> {})) {
            var sizes = new SetSizes(
                    importer.analyze(Files.writeString(folder.resolve("t.csv"), table), () -> folder), 1, true);

            assertThat(sizes.shards(430_000).applyAsLong(0)).isEqualTo(430_000);
            assertThat(IntStream.of(0, 1).mapToLong(sizes.shards(440_001))).containsExactly(220_001L, 220_000L);
        }
    }
}
