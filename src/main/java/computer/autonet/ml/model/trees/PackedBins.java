package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A copy of the bins in row order, with the codes of eight {@link ColumnBundle}s in a word. A leaf's rows are scattered over the
 * table, so in column order each of their cells would cost a cache miss. It sums one leaf at a time.
 */
final class PackedBins {
    private static final int BLOCK_ROWS = 512;
    private static final int WORDS_PER_CACHE_LINE = 8;

    /** Fewer do not repay merging the thread's sums. */
    private static final int MIN_ROWS_PER_THREAD = 8_192;

    private static final int CODES = BinnedColumn.MAX_BINS;

    private final List<ColumnBundle> bundles;
    private final int wordsPerRow;
    private final long[] words;

    /** For each word of a row, the sums of its bundles by code. They are zero between leaves. */
    private final long[][] sums;

    /** The same for each part of a leaf's rows. The first is {@link #sums}. */
    private final List<long[][]> partSums = new ArrayList<>();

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

    /** Shares the bins, and has its own sums. */
    PackedBins(PackedBins shared) {
        bundles = shared.bundles;
        wordsPerRow = shared.wordsPerRow;
        words = shared.words;
        sums = new long[wordsPerRow][Long.BYTES * CODES];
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
        long cost = (long) bundles.size() * (to - from);
        if (wordsPerRow > WORDS_PER_CACHE_LINE) {
            loop.run(wordsPerRow, cost, (first, end) -> sum(gradients, rows, from, to, first, end, sums));
            return;
        }
        // Threads that shared the words of short rows would each wait for every row's cache line.
        int parts = Math.max(1, Math.min(loop.threads(), (to - from) / MIN_ROWS_PER_THREAD));
        while (partSums.size() < parts) {
            partSums.add(partSums.isEmpty() ? sums : new long[wordsPerRow][Long.BYTES * CODES]);
        }
        loop.runEach(parts, cost, part -> {
            int start = from + (int) ((long) (to - from) * part / parts);
            int end = from + (int) ((long) (to - from) * (part + 1) / parts);
            sum(gradients, rows, start, end, 0, wordsPerRow, partSums.get(part));
        });
        partSums.subList(1, parts).forEach(this::merge);
    }

    private void sum(long[] gradients, int[] rows, int from, int to, int firstWord, int endWord, long[][] target) {
        long[] codes = new long[Math.min(BLOCK_ROWS, to - from)];
        long[] values = new long[codes.length];
        for (int start = from; start < to; start += BLOCK_ROWS) {
            int count = Math.min(BLOCK_ROWS, to - start);
            gather(gradients, 1, 0, rows, start, count, values);
            for (int word = firstWord; word < endWord; word++) {
                gather(words, wordsPerRow, word, rows, start, count, codes);
                add(target[word], codes, values, count);
            }
        }
    }

    /** Moves another thread's sums to {@link #sums}. */
    private void merge(long[][] part) {
        for (int word = 0; word < wordsPerRow; word++) {
            for (int i = 0; i < part[word].length; i++) {
                sums[word][i] += part[word][i];
            }
            Arrays.fill(part[word], 0);
        }
    }

    /** A loop this short keeps many cache misses in flight at once. */
    private static void gather(long[] table, int width, int column, int[] rows, int from, int count, long[] target) {
        for (int i = 0; i < count; i++) {
            target[i] = table[rows[from + i] * width + column];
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
