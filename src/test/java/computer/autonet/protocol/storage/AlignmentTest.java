package computer.autonet.protocol.storage;

import static computer.autonet.protocol.storage.Layout.SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** STOR-19, DURABLE-04 */
class AlignmentTest {
    @Test
    void noTensorOfAnAdapterSpansTwoSegments() {
        int tensor = 4 * 8 * 576;
        List<Long> starts =
                LongStream.range(0, 100).mapToObj(i -> 8 + i * tensor).toList();

        Alignment alignment = Alignment.atBorders(8 + 100 * tensor, starts);

        assertThat(starts)
                .allMatch(start -> alignment.stored(start) / SEGMENT == alignment.stored(start + tensor - 1) / SEGMENT);
        assertThat(alignment.layout(new Policy(4, 1)).size()).isEqualTo(8L * SEGMENT);
    }

    @Test
    void anyTensorsAreCutAtTheirBordersWithinTheLimits() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            long size = random.nextLong(1 << 20, 2L << (20 + seed % 8));
            List<Long> starts = random.longs(1 + random.nextInt(500), 0, size)
                    .sorted()
                    .boxed()
                    .toList();

            Alignment alignment = Alignment.atBorders(size, starts);

            assertThat(alignment.cuts())
                    .as("seed %d", seed)
                    .allMatch(cut -> starts.contains(cut) && alignment.stored(cut) % SEGMENT == 0);
            assertThat(alignment.layout(new Policy(10, 4)).size())
                    .as("seed %d", seed)
                    .isBetween(size, size + size / 4);
        }
    }

    @Test
    void unorderedWastefulOrTooManyCutsAreRefused() {
        for (List<Long> cuts : List.of(
                List.of(0L),
                List.of(1L << 30),
                List.of(9L, 9L),
                LongStream.rangeClosed(1, 129).boxed().toList())) {
            assertThatIllegalArgumentException().isThrownBy(() -> new Alignment(1 << 30, cuts));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> new Alignment(1 << 20, List.of(1L, 2L)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Alignment(Long.MAX_VALUE, List.of(1L)));
    }
}
