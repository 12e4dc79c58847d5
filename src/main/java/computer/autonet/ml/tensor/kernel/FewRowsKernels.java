package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.FrozenBlock.HIGH_HALF;
import static computer.autonet.ml.tensor.FrozenBlock.PAIRS;

import computer.autonet.ml.tensor.FrozenBlock;

/**
 * The inner loops of {@link FewRowsProduct}, in plain Java. They add products with the words of BF16 blocks to {@code sums},
 * which has rows of {@link #COLUMNS} values, block after block.
 */
class FewRowsKernels {
    static final int ROWS = 4;
    static final int BLOCKS = 4;
    static final int COLUMNS = BLOCKS * FrozenBlock.ROWS;

    static FewRowsKernels of(Kernels kernels) {
        boolean vectorFits = kernels.vectorBits() > 0 && kernels.vectorBits() <= PAIRS * Integer.SIZE;
        return vectorFits ? new VectorFewRowsKernels() : new FewRowsKernels();
    }

    /** The row of {@code depth} values at {@code from}, times four blocks. */
    void oneRow(int depth, float[] x, int from, int[] w0, int[] w1, int[] w2, int[] w3, float[] sums) {
        addRow(depth, x, from, w0, sums, 0);
        addRow(depth, x, from, w1, sums, FrozenBlock.ROWS);
        addRow(depth, x, from, w2, sums, 2 * FrozenBlock.ROWS);
        addRow(depth, x, from, w3, sums, 3 * FrozenBlock.ROWS);
    }

    /** Four consecutive rows, times two blocks. */
    void fourRows(int depth, float[] x, int from, int[] w0, int[] w1, float[] sums) {
        for (int i = 0; i < ROWS; i++) {
            addRow(depth, x, from + i * depth, w0, sums, i * COLUMNS);
            addRow(depth, x, from + i * depth, w1, sums, i * COLUMNS + FrozenBlock.ROWS);
        }
    }

    private static void addRow(int depth, float[] x, int from, int[] words, float[] sums, int to) {
        for (int k = 0; k < depth; k++) {
            float factor = x[from + k];
            for (int j = 0; j < PAIRS; j++) {
                int word = words[k * PAIRS + j];
                sums[to + j] = Math.fma(factor, Float.intBitsToFloat(word << 16), sums[to + j]);
                sums[to + PAIRS + j] = Math.fma(factor, Float.intBitsToFloat(word & HIGH_HALF), sums[to + PAIRS + j]);
            }
        }
    }
}
