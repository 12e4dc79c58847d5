package computer.autonet.ml.model.trees;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackedBinsTest {
    private static final int ROWS = 40_000;

    @Test
    void packedBinsGiveTheSameHistogramForEveryWidth() {
        var random = new SplittableRandom(1);
        var gradients = new Gradients(random.longs(ROWS).toArray(), 1, 1);
        int[] rows =
                IntStream.range(0, ROWS).filter(row -> random.nextInt(4) > 0).toArray();
        List<BinnedColumn> columns = new ArrayList<>();
        for (int width = 1; width <= 33; width++) {
            int binCount = width % 2 == 0 ? BinnedColumn.MAX_BINS : 3 + random.nextInt(12);
            byte[] bins = new byte[ROWS];
            for (int row = 0; row < ROWS; row++) {
                bins[row] = (byte) random.nextInt(width % 3, binCount);
            }
            columns.add(new BinnedColumn(width, true, new float[binCount - 1], bins));
            var plain = new Histograms(columns, gradients, new ParallelLoop(1));
            long[] expected = new long[plain.size()];
            long[] found = new long[plain.size()];
            plain.fill(expected, rows, width, rows.length);
            var packed =
                    new Histograms(columns, Optional.of(new PackedBins(columns, ROWS)), gradients, new ParallelLoop(3));
            packed.fill(found, rows, 0, 100);
            packed.fill(found, rows, width, rows.length);
            assertThat(found).as("%d columns", width).isEqualTo(expected);
        }
    }
}
