package computer.autonet.ml.model.trees;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * The leaf of every row of a table in one tree. It divides sets of rows as {@link BitsetScorer} does, so the time does not depend on
 * the tree's depth, and gradients and scores are then read in row order.
 */
final class RowLeaves {
    /**
     * By leaf, over all its rows.
     *
     * @param sums of the packed gradients
     * @param squares the sums of the gradients' squares, in units
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Totals(long[] sums, long[] squares) {}

    private final BitPlanes planes;
    private final byte[] leaves;

    /** For each leaf, its rows in the current block. */
    private final long[][] sets;

    private final long[] scratch;

    /** The leaves of the current block's rows, eight in a word. */
    private final long[] numbers;

    RowLeaves(BitPlanes planes, int rows, int maxLeaves) {
        this.planes = planes;
        leaves = new byte[rows + Long.SIZE];
        sets = new long[maxLeaves][planes.words(0)];
        scratch = new long[planes.words(0)];
        numbers = new long[Long.BYTES * scratch.length];
    }

    /** Split s keeps the rows that go left in its leaf, and moves the others to leaf s + 1. */
    void assign(List<SplitSearch.Split> splits) {
        for (int block = 0; block < planes.blocks(); block++) {
            int words = planes.words(block);
            Arrays.fill(sets[0], -1);
            for (int i = 0; i < splits.size(); i++) {
                planes.goesRight(splits.get(i), block, sets[i + 1], scratch);
                divide(sets[splits.get(i).leaf()], sets[i + 1], words);
            }
            number(splits.size() + 1, words);
            ByteBuffer.wrap(leaves, block * BitPlanes.BLOCK_ROWS, Long.SIZE * words)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asLongBuffer()
                    .put(numbers, 0, Long.BYTES * words);
        }
    }

    private static void divide(long[] left, long[] right, int words) {
        for (int i = 0; i < words; i++) {
            long moved = left[i] & right[i];
            right[i] = moved;
            left[i] ^= moved;
        }
    }

    /** The rows in the upper half of the sets have the highest bit in their number. Merging both halves exposes the next bit. */
    private void number(int setCount, int words) {
        Arrays.fill(numbers, 0);
        int end = setCount;
        for (int half = Integer.highestOneBit(setCount - 1); half > 0; half >>= 1) {
            Arrays.fill(scratch, 0);
            for (int set = half; set < end; set++) {
                addTo(sets[set], scratch, words);
                addTo(sets[set], sets[set - half], words);
            }
            for (int word = 0; word < words; word++) {
                BitsetScorer.appendBit(scratch[word], numbers, Long.BYTES * word);
            }
            end = half;
        }
    }

    private static void addTo(long[] set, long[] union, int words) {
        for (int i = 0; i < words; i++) {
            union[i] |= set[i];
        }
    }

    Totals totals(Gradients gradients) {
        long[] packed = gradients.packed();
        long[] sums = new long[sets.length];
        long[] squares = new long[sets.length];
        for (int row = 0; row < packed.length; row++) {
            int leaf = leaves[row] & 0xff;
            long gradient = Gradients.gradient(packed[row]);
            sums[leaf] += packed[row];
            squares[leaf] += gradient * gradient;
        }
        return new Totals(sums, squares);
    }

    void addToScores(float[] values, float[] scores) {
        for (int row = 0; row < scores.length; row++) {
            scores[row] += values[leaves[row] & 0xff];
        }
    }
}
