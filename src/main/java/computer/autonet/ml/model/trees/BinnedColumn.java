package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One input of the training rows, reduced to a byte per row (TREE-04). Bin 0 holds missing numbers, or categories without a bin.
 *
 * @param thresholds for bin {@code b} from 1 on, entry {@code b - 1} is its largest number or its category code; a numeric column has
 *     a last bin without an upper bound
 * @param bins each row's bin, unsigned
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record BinnedColumn(int input, boolean categorical, float[] thresholds, byte[] bins) {
    static final int MAX_BINS = 256;

    /** The bins for missing numbers, and for numbers below every threshold that a tree can store. */
    static final int RESERVED_BINS = 2;

    private static final int MAX_QUANTILE_ROWS = 1 << 16;
    private static final int COST_PER_CELL = 20;

    /** The inputs that one pass over the examples reads. Alone, each cell would cost a cache miss. */
    private static final int GROUP = 4;

    /** The inputs whose rows are not all in one bin, in order. */
    static List<BinnedColumn> of(EncodedExamples examples, int numericBins, ParallelLoop loop) {
        var features = (ExampleSchema.Features) examples.schema().input();
        var columns =
                new BinnedColumn[features.numeric() + features.categories().size()];
        loop.run(columns.length, (long) COST_PER_CELL * columns.length * examples.count(), (from, to) -> {
            float[][] group = new float[Math.min(to - from, GROUP)][examples.count()];
            for (int first = from; first < to; first += GROUP) {
                int end = Math.min(to, first + GROUP);
                read(examples, first, end, group);
                for (int input = first; input < end; input++) {
                    float[] values = group[input - first];
                    columns[input] = input < features.numeric()
                            ? ofNumbers(input, values, numericBins)
                            : ofCategories(input, values, features.categories().get(input - features.numeric()));
                }
            }
        });
        return Arrays.stream(columns).filter(BinnedColumn::varies).toList();
    }

    private static void read(EncodedExamples examples, int firstInput, int endInput, float[][] group) {
        int numeric = ((ExampleSchema.Features) examples.schema().input()).numeric();
        for (int row = 0; row < examples.count(); row++) {
            for (int input = firstInput; input < endInput; input++) {
                group[input - firstInput][row] = TreeScorer.cell(examples, numeric, row, input);
            }
        }
    }

    private static BinnedColumn ofNumbers(int input, float[] values, int maxBins) {
        float[] thresholds = quantiles(sortedSample(values), maxBins - RESERVED_BINS);
        long[] keys = new long[MAX_BINS];
        Arrays.setAll(keys, i -> i < thresholds.length ? orderKey(thresholds[i]) : Integer.MAX_VALUE);
        byte[] bins = new byte[values.length];
        for (int row = 0; row < bins.length; row++) {
            bins[row] = (byte) (values[row] == 0 ? 0 : 1 + countBelow(keys, orderKey(values[row])));
        }
        return new BinnedColumn(input, false, thresholds, bins);
    }

    /** An integer with the order of the float, and 0 for both zeros. The sign of a difference compares two without a branch. */
    static int orderKey(float value) {
        int bits = Float.floatToRawIntBits(value);
        return ((bits & Integer.MAX_VALUE) ^ (bits >> 31)) - (bits >> 31);
    }

    /** The length of {@code sorted} is a power of two, and its last element is not below the key. */
    static int countBelow(long[] sorted, int key) {
        int count = 0;
        for (int half = sorted.length / 2; half > 0; half >>= 1) {
            count += half & (int) ((sorted[count + half - 1] - key) >> 63);
        }
        return count;
    }

    private static float[] sortedSample(float[] values) {
        float[] sample = new float[Math.min(values.length, MAX_QUANTILE_ROWS)];
        int count = 0;
        for (long i = 0; i < sample.length; i++) {
            float value = values[(int) (i * values.length / sample.length)];
            if (value != 0) {
                sample[count++] = Math.max(-Tree.MAX_VALUE, Math.min(Tree.MAX_VALUE, value));
            }
        }
        return sorted(Arrays.copyOf(sample, count));
    }

    /** A radix sort, which takes a fraction of the time of {@link Arrays#sort(float[])}. */
    private static float[] sorted(float[] values) {
        float[] scratch = new float[values.length];
        for (int shift = 0; shift < Integer.SIZE; shift += 2 * Byte.SIZE) {
            sortByDigit(values, shift, scratch);
            sortByDigit(scratch, shift + Byte.SIZE, values);
        }
        return values;
    }

    private static void sortByDigit(float[] values, int shift, float[] target) {
        int[] next = new int[(1 << Byte.SIZE) + 1];
        for (float value : values) {
            next[digit(value, shift) + 1]++;
        }
        for (int digit = 1; digit < next.length; digit++) {
            next[digit] += next[digit - 1];
        }
        for (float value : values) {
            target[next[digit(value, shift)]++] = value;
        }
    }

    private static int digit(float value, int shift) {
        return ((orderKey(value) ^ Integer.MIN_VALUE) >>> shift) & 0xff;
    }

    /** The first threshold lies below all ordinary numbers, so that a split can separate the missing ones from the rest. */
    static float[] quantiles(float[] sorted, int maxBins) {
        int[] runEnds = IntStream.rangeClosed(1, sorted.length)
                .filter(end -> end == sorted.length || sorted[end] != sorted[end - 1])
                .toArray();
        // A frequent value counts as one full bin, so that it does not use up the bins of the others.
        int fullBin = 1 + sorted.length / maxBins;
        int[] weights = new int[runEnds.length];
        Arrays.setAll(weights, run -> Math.min(fullBin, runEnds[run] - (run == 0 ? 0 : runEnds[run - 1])));
        int remaining = Arrays.stream(weights).sum();
        float[] thresholds = new float[maxBins];
        thresholds[0] = -Tree.MAX_VALUE;
        int count = 1;
        int filled = 0;
        for (int run = 0; run + 1 < runEnds.length && count < maxBins; run++) {
            filled += weights[run];
            int openBins = maxBins - count + 1;
            if (runEnds.length - run <= openBins || (2 * filled + weights[run + 1]) * openBins >= 2 * remaining) {
                float below = sorted[runEnds[run] - 1];
                float above = sorted[runEnds[run]];
                float middle = (below + above) / 2;
                thresholds[count++] = middle < above ? middle : below;
                remaining -= filled;
                filled = 0;
            }
        }
        return Arrays.copyOf(thresholds, count);
    }

    private static BinnedColumn ofCategories(int input, float[] codes, int categories) {
        int[] counts = new int[categories];
        for (float code : codes) {
            counts[(int) code]++;
        }
        List<Integer> kept = IntStream.range(0, Math.min(categories, Tree.MAX_VALUE + 1))
                .filter(code -> counts[code] > 0)
                .boxed()
                .sorted(Comparator.comparingInt(code -> -counts[code]))
                .limit(MAX_BINS - 1)
                .toList();
        float[] thresholds = new float[kept.size()];
        byte[] binOfCode = new byte[categories];
        for (int i = 0; i < thresholds.length; i++) {
            thresholds[i] = kept.get(i);
            binOfCode[kept.get(i)] = (byte) (i + 1);
        }
        byte[] bins = new byte[codes.length];
        for (int row = 0; row < bins.length; row++) {
            bins[row] = binOfCode[(int) codes[row]];
        }
        return new BinnedColumn(input, true, thresholds, bins);
    }

    private boolean varies() {
        return !Arrays.equals(bins, 1, bins.length, bins, 0, bins.length - 1);
    }

    int binCount() {
        return thresholds.length + (categorical ? 1 : 2);
    }
}
