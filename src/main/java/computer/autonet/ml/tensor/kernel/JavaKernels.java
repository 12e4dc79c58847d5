package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.cpu.ElementwiseOps;
import computer.autonet.ml.tensor.cpu.SwiGluOp;

/** Kernels in Java, which build their products from tiles and their compound functions from simple ones. */
public interface JavaKernels extends Kernels {
    int tileRows();

    int tileColumns();

    /** Rearranges up to {@link #DEPTH} rows and {@link #tileColumns} columns into the layout that {@link #tile} reads. */
    void pack(MatrixView source, float[] panel);

    /** {@code c += a b} for one tile, where {@code b} is a packed panel. */
    void tile(int depth, float[] a, float[] b, float[] c, int cOffset, int cStride);

    @Override
    default RightOperand operand(MatrixView matrix) {
        return Panels.onDemand(this, matrix);
    }

    @Override
    default RightOperand reusedOperand(MatrixView matrix) {
        return Panels.cached(this, matrix);
    }

    @Override
    default RightOperand.Frozen forward(FrozenMatrix weight) {
        return FrozenProduct.forward(this, weight);
    }

    @Override
    default RightOperand backward(FrozenMatrix weight) {
        return FrozenProduct.backward(this, weight);
    }

    @Override
    default void project(FloatMatrix x, FrozenMatrix weight, FloatMatrix y, ParallelLoop loop) {
        if (FewRowsProduct.supports(weight, x.rows())) {
            FewRowsProduct.multiplyAdd(this, x, weight, y, loop);
        } else {
            FrozenProduct.forward(this, weight).multiplyAdd(x.view(), y.view(), loop);
        }
    }

    @Override
    default PageKernel pageKernel() {
        return PageKernel.of(this);
    }

    @Override
    default void softmax(MatrixView scores, boolean causal, float scale) {
        float[] values = scores.values();
        if (!causal && scores.rows() * scores.columns() == values.length) {
            // One exponential of all rows fills the vectors even if the rows are short.
            Reductions.subtractRowMaximum(this, values, scores.columns(), scale);
            exp(values, 0, values.length);
            Reductions.normalizeRows(this, values, scores.columns());
            return;
        }
        for (int i = 0; i < scores.rows(); i++) {
            int from = scores.index(i, 0);
            int to = from + scores.columns() - (causal ? scores.rows() - 1 - i : 0);
            shiftAndScale(values, from, to, max(values, from, to), scale);
            RowSoftmax.normalize(this, values, from, to);
        }
    }

    @Override
    default void swiGlu(float[] gate, float[] x, float[] y, int from, int to) {
        SwiGluOp.sigmoid(this, gate, y, from, to);
        ElementwiseOps.multiply(y, gate, y, from, to);
        ElementwiseOps.multiply(y, x, y, from, to);
    }

    @Override
    default void swiGluGradient(float[] gate, float[] x, float[] dg, float[] dx, int from, int to) {
        SwiGluOp.sigmoid(this, gate, dg, from, to);
        ElementwiseOps.multiply(dx, dg, dx, from, to);
        for (int i = from; i < to; i++) {
            dg[i] = (1 + gate[i] * (1 - dg[i])) * dx[i];
        }
        ElementwiseOps.multiply(dg, x, dg, from, to);
        ElementwiseOps.multiply(dx, gate, dx, from, to);
    }

    @Override
    default void relu(float[] y) {
        for (int i = 0; i < y.length; i++) {
            y[i] = Math.max(y[i], 0f);
        }
    }

    @Override
    default void reluGradient(float[] y, float[] gradient) {
        for (int i = 0; i < y.length; i++) {
            // The factor is 1 where y is positive and 0 where it is zero; a branch would be unpredictable.
            gradient[i] *= Math.min(y[i] * Float.MAX_VALUE * Float.MAX_VALUE, 1f);
        }
    }
}
