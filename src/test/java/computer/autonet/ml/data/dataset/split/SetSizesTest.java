package computer.autonet.ml.data.dataset.split;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetSizesTest {
    @TempDir
    Path folder;

    @Test
    void data10ASharedShardIsHalvedAbove48MiB() throws IOException {
        SetSizes sizes = sizes(new SplitLayout(1, 1, true, false));

        assertThat(sizes.shards(430_000).applyAsLong(0)).isEqualTo(430_000);
        assertThat(IntStream.of(0, 1).mapToLong(sizes.shards(440_001))).containsExactly(220_001L, 220_000L);
        assertThat(sizes.validationTarget(1_000_000)).isEqualTo(2_000);
    }

    @ParameterizedTest
    @CsvSource({"1, true, 990000", "3, true, 330000", "1, false, 141429"})
    void learn17OnlyALoneSolverOfTreesGetsAMillionRowsInOneShard(int solvers, boolean shared, long shard)
            throws IOException {
        SetSizes sizes = sizes(new SplitLayout(solvers, 1, shared, true));

        assertThat(sizes.shards(990_000).applyAsLong(0)).isEqualTo(shard);
        assertThat(LongStream.of(100_000, 200_000, 1_000_000).map(sizes::validationTarget))
                .containsExactly(2_000L, 4_000L, 10_000L);
    }

    private SetSizes sizes(SplitLayout layout) throws IOException {
        var table = new StringBuilder(
                IntStream.range(0, 28).mapToObj(i -> "x" + i).collect(Collectors.joining(",", "", ",y\n")));
        for (int row = 0; row < 20; row++) {
            table.append((row * 7 % 13 + ".5,").repeat(28)).append(row % 2).append('\n');
        }
        try (var importer = new DataImporter(ReadOptions.labelled("y"), line -> {})) {
            return layout.sizes(importer.analyze(Files.writeString(folder.resolve("t.csv"), table), () -> folder));
        }
    }
}
