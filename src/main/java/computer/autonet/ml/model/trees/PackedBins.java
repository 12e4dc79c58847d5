package computer.autonet.ml.model.trees;

import java.util.List;

/**
 * A copy of the bins in row order, with eight columns in a word. A leaf's rows are scattered over the table, so in column order
 * each of their cells would cost a cache miss.
 */
final class PackedBins {
    static final int COLUMNS_PER_WORD = Long.BYTES;

    private static final int BLOCK_ROWS = 512;
    private static final int NO_COLUMN = -1;

    private final long[] words;
    private final int wordsPerRow;

    PackedBins(List<BinnedColumn> columns, int rows) {
        wordsPerRow = (columns.size() + COLUMNS_PER_WORD - 1) / COLUMNS_PER_WORD;
        words = new long[wordsPerRow * rows];
        for (int from = 0; from < rows; from += BLOCK_ROWS) {
            for (int column = 0; column < columns.size(); column++) {
                pack(column, columns.get(column).bins(), from, Math.min(rows, from + BLOCK_ROWS));
            }
        }
    }

    private void pack(int column, byte[] bins, int from, int to) {
        int word = column / COLUMNS_PER_WORD;
        int shift = Byte.SIZE * (column % COLUMNS_PER_WORD);
        for (int row = from; row < to; row++) {
            words[row * wordsPerRow + word] |= (bins[row] & 0xffL) << shift;
        }
    }

    int wordsPerRow() {
        return wordsPerRow;
    }

    /** Copies one word of each row in a range. A loop this short keeps many cache misses in flight at once. */
    void gather(int word, int[] rows, int from, int count, long[] target) {
        for (int i = 0; i < count; i++) {
            target[i] = words[rows[from + i] * wordsPerRow + word];
        }
    }

    /**
     * Adds gradients to the bins in gathered words.
     *
     * @param offsets where each column starts in the histogram, and where the last one ends
     */
    static void add(long[] histogram, int[] offsets, int word, long[] bins, long[] gradients, int count) {
        int offset0 = offset(offsets, word, 0);
        int offset1 = offset(offsets, word, 1);
        int offset2 = offset(offsets, word, 2);
        int offset3 = offset(offsets, word, 3);
        int offset4 = offset(offsets, word, 4);
        int offset5 = offset(offsets, word, 5);
        int offset6 = offset(offsets, word, 6);
        int offset7 = offset(offsets, word, 7);
        for (int i = 0; i < count; i++) {
            long packed = bins[i];
            long gradient = gradients[i];
            addCell(histogram, offset0, packed, gradient);
            addCell(histogram, offset1, packed >>> 8, gradient);
            addCell(histogram, offset2, packed >>> 16, gradient);
            addCell(histogram, offset3, packed >>> 24, gradient);
            addCell(histogram, offset4, packed >>> 32, gradient);
            addCell(histogram, offset5, packed >>> 40, gradient);
            addCell(histogram, offset6, packed >>> 48, gradient);
            addCell(histogram, offset7, packed >>> 56, gradient);
        }
    }

    private static int offset(int[] offsets, int word, int position) {
        int column = COLUMNS_PER_WORD * word + position;
        return column < offsets.length - 1 ? offsets[column] : NO_COLUMN;
    }

    private static void addCell(long[] histogram, int offset, long bins, long gradient) {
        if (offset != NO_COLUMN) {
            histogram[offset + ((int) bins & 0xff)] += gradient;
        }
    }
}
