package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.ParallelLoop;
import java.util.Arrays;
import java.util.List;

/**
 * A copy of the bins in row order, with the codes of eight {@link ColumnBundle}s in a word. A leaf's rows are scattered over the
 * table, so in column order each of their cells would cost a cache miss. It sums one leaf at a time.
 */
final class PackedBins {
    private static final int BLOCK_ROWS = 512;
    private static final int CODES = BinnedColumn.MAX_BINS;

    private final List<ColumnBundle> bundles;
    private final int wordsPerRow;
    private final long[] words;

    /** For each word of a row, the sums of its bundles by code. They are zero between leaves. */
    private final long[][] sums;

    PackedBins(List<BinnedColumn> columns, int rows) {
        bundles = ColumnBundle.of(columns);
        wordsPerRow = (bundles.size() + Long.BYTES - 1) / Long.BYTES;
        words = new long[wordsPerRow * rows];
        sums = new long[wordsPerRow][Long.BYTES * CODES];
        long[] block = new long[BLOCK_ROWS];
        for (int from = 0; from < rows; from += BLOCK_ROWS) {
            for (int word = 0; word < wordsPerRow; word++) {
                pack(word, from, Math.min(BLOCK_ROWS, rows - from), block);
            }
        }
    }

    private List<ColumnBundle> bundlesOf(int word) {
        return bundles.subList(Long.BYTES * word, Math.min(bundles.size(), Long.BYTES * (word + 1)));
    }

    private void pack(int word, int firstRow, int count, long[] block) {
        Arrays.fill(block, 0);
        List<ColumnBundle> own = bundlesOf(word);
        for (int i = 0; i < own.size(); i++) {
            own.get(i).encode(firstRow, count, Byte.SIZE * i, block);
        }
        for (int i = 0; i < count; i++) {
            words[(firstRow + i) * wordsPerRow + word] = block[i];
        }
    }

    /** Sums the gradients of a range of {@code rows}, for {@link #drainTo}. */
    void sum(long[] gradients, int[] rows, int from, int to, ParallelLoop loop) {
        loop.run(wordsPerRow, (long) bundles.size() * (to - from), (firstWord, endWord) -> {
            long[] codes = new long[Math.min(BLOCK_ROWS, to - from)];
            long[] values = new long[codes.length];
            for (int start = from; start < to; start += BLOCK_ROWS) {
                int count = Math.min(BLOCK_ROWS, to - start);
                for (int i = 0; i < count; i++) {
                    values[i] = gradients[rows[start + i]];
                }
                for (int word = firstWord; word < endWord; word++) {
                    gather(word, rows, start, count, codes);
                    add(sums[word], codes, values, count);
                }
            }
        });
    }

    /** A loop this short keeps many cache misses in flight at once. */
    private void gather(int word, int[] rows, int from, int count, long[] target) {
        for (int i = 0; i < count; i++) {
            target[i] = words[rows[from + i] * wordsPerRow + word];
        }
    }

    private static void add(long[] sums, long[] codes, long[] values, int count) {
        for (int i = 0; i < count; i++) {
            int low = (int) codes[i];
            int high = (int) (codes[i] >>> 32);
            long value = values[i];
            sums[low & 0xff] += value;
            sums[CODES + ((low >>> 8) & 0xff)] += value;
            sums[2 * CODES + ((low >>> 16) & 0xff)] += value;
            sums[3 * CODES + (low >>> 24)] += value;
            sums[4 * CODES + (high & 0xff)] += value;
            sums[5 * CODES + ((high >>> 8) & 0xff)] += value;
            sums[6 * CODES + ((high >>> 16) & 0xff)] += value;
            sums[7 * CODES + (high >>> 24)] += value;
        }
    }

    /** Adds the sums to a histogram, and clears them. */
    void drainTo(long[] histogram, Histograms layout) {
        for (int word = 0; word < wordsPerRow; word++) {
            List<ColumnBundle> own = bundlesOf(word);
            for (int i = 0; i < own.size(); i++) {
                own.get(i).distribute(sums[word], CODES * i, layout, histogram);
            }
            Arrays.fill(sums[word], 0);
        }
    }
}
