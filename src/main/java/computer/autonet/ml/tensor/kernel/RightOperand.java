package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.MatrixView;

/** The matrix B in {@code C += A B} (KERNEL-01), in the form that one set of {@link Kernels} reads. */
public interface RightOperand {
    /** The rows of {@code c} must be contiguous. */
    void multiplyAdd(MatrixView a, MatrixView c, ParallelLoop loop);

    /** A frozen weight, which also multiplies a matrix that is not stored as one. */
    interface Frozen extends RightOperand {
        void multiplyAdd(FrozenProduct.LeftOperand a, MatrixView c, ParallelLoop loop);
    }

    static void checkShapes(MatrixView a, int depth, int columns, MatrixView c) {
        if (a.columns() != depth || a.rows() != c.rows() || columns != c.columns()) {
            throw new IllegalArgumentException("cannot multiply %d x %d by %d x %d into %d x %d"
                    .formatted(a.rows(), a.columns(), depth, columns, c.rows(), c.columns()));
        }
    }
}
