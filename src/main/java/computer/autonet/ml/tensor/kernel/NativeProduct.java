package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.MatrixView;

/** A right operand of the native kernels. It is packed part by part for each product, which is too cheap to be worth a lasting copy. */
record NativeProduct(int depth, int columns, Packer packer) implements RightOperand.Frozen {
    /** Rows of a left operand that are copied at a time, if it is not stored as a matrix. */
    private static final int COPIED_ROWS = 264;

    private static final ThreadLocal<float[]> COPIED =
            ThreadLocal.withInitial(() -> new float[COPIED_ROWS * Kernels.DEPTH]);

    /** Fills the panels with the part of the operand that starts at the given element. */
    interface Packer {
        void pack(NativePanels panels, int row, int column);
    }

    /** One thread's share of the result. */
    private interface Share {
        void compute(int row, int column, MatrixView c);
    }

    @Override
    public void multiplyAdd(MatrixView a, MatrixView c, ParallelLoop loop) {
        RightOperand.checkShapes(a, depth, columns, c);
        int step = evenStep(depth, NativeCalls.MAX_DEPTH);
        split(c, loop, (row, column, share) -> {
            for (int p = 0; p < depth; p += step) {
                multiplyPart(a.block(row, p, share.rows(), Math.min(step, depth - p)), p, column, share);
            }
        });
    }

    @Override
    public void multiplyAdd(FrozenProduct.LeftOperand a, MatrixView c, ParallelLoop loop) {
        split(c, loop, (row, column, share) -> {
            float[] copy = COPIED.get();
            for (int i = 0; i < share.rows(); i += COPIED_ROWS) {
                MatrixView sums = share.block(i, 0, Math.min(COPIED_ROWS, share.rows() - i), share.columns());
                for (int p = 0; p < depth; p += Kernels.DEPTH) {
                    int count = Math.min(Kernels.DEPTH, depth - p);
                    a.copy(row + i, sums.rows(), p, count, copy);
                    multiplyPart(new MatrixView(copy, 0, sums.rows(), count, Kernels.DEPTH, 1), p, column, sums);
                }
            }
        });
    }

    private void split(MatrixView c, ParallelLoop loop, Share share) {
        // Packing costs about as much as eight more rows.
        long cost = (c.rows() + 8L) * depth * NativePanels.padded(columns) / 16;
        if (c.rows() > columns) {
            loop.run(c.rows(), cost, (from, to) -> share.compute(from, 0, c.block(from, 0, to - from, columns)));
            return;
        }
        loop.run(Gemm.ceilDiv(columns, FrozenBlock.ROWS), cost, (from, to) -> {
            int first = from * FrozenBlock.ROWS;
            share.compute(0, first, c.block(0, first, c.rows(), Math.min(columns, to * FrozenBlock.ROWS) - first));
        });
    }

    /** Adds the product of {@code a} with the part of this operand that starts at the given element. */
    private void multiplyPart(MatrixView a, int row, int column, MatrixView c) {
        int step = evenStep(c.columns(), NativePanels.maxColumns(a.columns()));
        for (int j = 0; j < c.columns(); j += step) {
            int width = Math.min(step, c.columns() - j);
            NativePanels panels = NativePanels.shaped(/* depth= */ a.columns(), /* columns= */ width);
            packer.pack(panels, row, column + j);
            panels.multiplyAdd(a, c.block(0, j, c.rows(), width));
        }
    }

    /** Divides a size into the fewest parts within the limit, of whole blocks and nearly equal. */
    private static int evenStep(int size, int limit) {
        return NativePanels.padded(Gemm.ceilDiv(size, Math.max(1, Gemm.ceilDiv(size, limit))));
    }
}
