package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.FewRowsKernels.BLOCKS;
import static computer.autonet.ml.tensor.kernel.FewRowsKernels.COLUMNS;
import static computer.autonet.ml.tensor.kernel.FewRowsKernels.ROWS;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import java.util.Arrays;

/**
 * The product of a few rows with a {@link FrozenMatrix}, straight from its blocks, with the chains of KERNEL-01. Generation is
 * limited by memory, which a core reads about twice as fast from several blocks at once as from one.
 */
final class FewRowsProduct {
    /** With more rows it pays to widen each weight only once, as {@link FrozenProduct} does. */
    static final int MAX_ROWS = 64;

    private static final ThreadLocal<float[]> SUMS = ThreadLocal.withInitial(() -> new float[ROWS * COLUMNS]);

    private final FewRowsKernels kernels;
    private final float[] x;
    private final FrozenMatrix weight;
    private final FloatMatrix y;

    private FewRowsProduct(Kernels kernels, FloatMatrix x, FrozenMatrix weight, FloatMatrix y) {
        this.kernels = FewRowsKernels.of(kernels);
        this.x = x.rows() == 1 || x.rows() % ROWS == 0
                ? x.values()
                : Arrays.copyOf(x.values(), Gemm.ceilDiv(x.rows(), ROWS) * ROWS * x.columns());
        this.weight = weight;
        this.y = y;
    }

    static boolean supports(FrozenMatrix weight, int rows) {
        return rows <= MAX_ROWS && weight.isBf16();
    }

    /** {@code y += x weightᵀ}. */
    static void multiplyAdd(Kernels kernels, FloatMatrix x, FrozenMatrix weight, FloatMatrix y, ParallelLoop loop) {
        if (x.rows() > 1 && kernels.vectorBits() == 0) {
            kernels.forward(weight).multiplyAdd(x.view(), y.view(), loop);
            return;
        }
        var product = new FewRowsProduct(kernels, x, weight, y);
        int blocks = weight.blocks();
        int groups = Gemm.ceilDiv(blocks, x.rows() == 1 ? BLOCKS : BLOCKS / 2);
        // The threads get equally many groups, of nearly equal size.
        int tasks = Math.min(blocks, Gemm.ceilDiv(groups, loop.threads()) * loop.threads());
        loop.runEach(
                tasks,
                2L * x.rows() * weight.rows() * weight.columns(),
                task -> product.multiply((int) ((long) task * blocks / tasks), (int) ((task + 1L) * blocks / tasks)));
    }

    /** A group that is too small repeats its last block, whose surplus sums are discarded. */
    private void multiply(int from, int to) {
        int depth = weight.columns();
        int column = from * FrozenBlock.ROWS;
        int count = Math.min(to * FrozenBlock.ROWS, y.columns()) - column;
        float[] sums = SUMS.get();
        int row = 0;
        for (; row < y.rows() - 1; row += ROWS) {
            int rows = Math.min(ROWS, y.rows() - row);
            y.view().block(row, column, rows, count).copyTo(sums, COLUMNS);
            kernels.fourRows(depth, x, row * depth, words(from, to), words(from + 1, to), sums);
            for (int i = 0; i < rows; i++) {
                System.arraycopy(sums, i * COLUMNS, y.values(), (row + i) * y.columns() + column, count);
            }
        }
        if (row < y.rows()) {
            System.arraycopy(y.values(), row * y.columns() + column, sums, 0, count);
            kernels.oneRow(
                    depth,
                    x,
                    row * depth,
                    words(from, to),
                    words(from + 1, to),
                    words(from + 2, to),
                    words(from + 3, to),
                    sums);
            System.arraycopy(sums, 0, y.values(), row * y.columns() + column, count);
        }
    }

    private int[] words(int block, int end) {
        return weight.block(Math.min(block, end - 1)).words();
    }
}
