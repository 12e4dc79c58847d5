package computer.autonet.ml.model.trees;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The cells in which the members of a federation count one standardized input, to agree on its bins (FEDT-02). */
final class QuantileGrid {
    private static final int COARSE_CELLS = 1_024;

    /** A refinement adds at most this many cells. */
    private static final int FINE_CELLS = 2_048;

    static final int MAX_CELLS = COARSE_CELLS + FINE_CELLS;

    /** In asinh of the value, which is 74 standard deviations. */
    private static final double REACH = 5;

    private static final int SAMPLE_ROWS = 1 << 15;

    static final QuantileGrid COARSE = new QuantileGrid(IntStream.rangeClosed(0, COARSE_CELLS)
            .mapToDouble(edge -> StrictMath.sinh(REACH * (2.0 * edge / COARSE_CELLS - 1)))
            .toArray());

    /** Each cell's lower edge, then the last one's upper edge. The outer cells also take all values beyond them. */
    private final double[] edges;

    private QuantileGrid(double[] edges) {
        this.edges = edges;
    }

    int cells() {
        return edges.length - 1;
    }

    /** The values in each cell. Zeros are missing values, and do not count. */
    long[] count(float[] values) {
        long[] counts = new long[cells()];
        for (float value : values) {
            if (value != 0) {
                int found = Arrays.binarySearch(edges, 1, cells(), value);
                counts[found >= 0 ? found : ~found - 1]++;
            }
        }
        return counts;
    }

    /** Divides each cell by its share of the rows. Most values of a heavy-tailed column lie in a few coarse cells. */
    QuantileGrid refined(long[] counts) {
        long rows = Math.max(1, Arrays.stream(counts).sum());
        DoubleStream.Builder finer = DoubleStream.builder();
        for (int cell = 0; cell < counts.length; cell++) {
            int parts = 1 + (int) (counts[cell] * Math.min(FINE_CELLS, rows / 2) / rows);
            for (int part = 0; part < parts; part++) {
                finer.add(edges[cell] + (edges[cell + 1] - edges[cell]) * part / parts);
            }
        }
        return new QuantileGrid(finer.add(edges[cells()]).build().toArray());
    }

    /** The {@link BinnedColumn#thresholds} of at most {@code maxBins} bins, as if each value lay in the middle of its cell. */
    float[] thresholds(long[] counts, int maxBins) {
        long stride = 1 + Arrays.stream(counts).sum() / SAMPLE_ROWS;
        float[] sample = new float[SAMPLE_ROWS + counts.length];
        int size = 0;
        for (int cell = 0; cell < counts.length; cell++) {
            int copies = (int) ((counts[cell] + stride - 1) / stride);
            Arrays.fill(sample, size, size + copies, (float) ((edges[cell] + edges[cell + 1]) / 2));
            size += copies;
        }
        return BinnedColumn.quantiles(Arrays.copyOf(sample, size), maxBins - BinnedColumn.RESERVED_BINS);
    }
}
