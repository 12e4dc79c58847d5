package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.NativeRoundedInputs;
import computer.autonet.ml.tensor.quantized.RoundedInputs;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import java.util.Objects;

/** The kernels of the native library. Loops over a pixel's channels are too short for a native call, and stay in Java. */
public final class NativeKernels implements Kernels {
    /** A native call costs about as much as this many values in scalar code. */
    private static final int MIN_VALUES = 24;

    private static final int VALUES_PER_CALL = 1 << 18;

    private final int vectorBits;

    /** The library must be loaded. */
    NativeKernels(int vectorBits) {
        this.vectorBits = vectorBits;
    }

    @Override
    public int vectorBits() {
        return vectorBits;
    }

    @Override
    public RightOperand operand(MatrixView matrix) {
        return new NativeProduct(
                matrix.rows(), matrix.columns(), (panels, row, column) -> panels.pack(matrix, row, column));
    }

    @Override
    public RightOperand reusedOperand(MatrixView matrix) {
        return operand(matrix);
    }

    @Override
    public RightOperand.Frozen forward(FrozenMatrix weight) {
        return new NativeProduct(
                /* depth= */ weight.columns(),
                /* columns= */ weight.rows(),
                (panels, row, column) -> panels.widenTransposed(weight, row, column));
    }

    @Override
    public RightOperand backward(FrozenMatrix weight) {
        return new NativeProduct(
                weight.rows(), weight.columns(), (panels, row, column) -> panels.widen(weight, row, column));
    }

    @Override
    public void project(FloatMatrix x, FrozenMatrix weight, FloatMatrix y, ParallelLoop loop) {
        if (x.rows() <= NativeFewRowsProduct.MAX_ROWS) {
            new NativeFewRowsProduct(x.view(), weight, y.view()).run(loop);
        } else {
            forward(weight).multiplyAdd(x.view(), y.view(), loop);
        }
    }

    @Override
    public RoundedInputs roundInputs(WeightFormat format, MatrixView x) {
        return new NativeRoundedInputs(format, x);
    }

    @Override
    public PageKernel pageKernel() {
        return new PageKernel() {
            @Override
            public void multiplyRows(
                    int rows,
                    int depth,
                    float[] a,
                    int aFrom,
                    int aStride,
                    float[] b,
                    int bFrom,
                    float[] c,
                    int cFrom,
                    int cStride) {
                new MatrixView(a, aFrom, rows, depth, aStride, 1).checkBounds();
                new MatrixView(b, bFrom, depth, COLUMNS, COLUMNS, 1).checkBounds();
                new MatrixView(c, cFrom, rows, COLUMNS, cStride, 1).checkBounds();
                NativeCalls.multiplyInPlace(rows, depth, COLUMNS, a, aFrom, aStride, b, bFrom, c, cFrom, cStride);
            }
        };
    }

    @Override
    public void softmax(MatrixView scores, boolean causal, float scale) {
        scores.checkContiguousRows();
        int growth = causal ? 1 : 0;
        int firstLength = scores.columns() - Objects.checkIndex(growth * (scores.rows() - 1), scores.columns());
        for (int i = 0, rows; i < scores.rows(); i += rows) {
            rows = Math.min(1 + VALUES_PER_CALL / scores.columns(), scores.rows() - i);
            NativeCalls.softmax(
                    scores.values(),
                    scores.index(i, 0),
                    rows,
                    scores.rowStride(),
                    firstLength + i * growth,
                    growth,
                    scale);
        }
    }

    @Override
    public void exp(float[] values, int from, int to) {
        Objects.checkFromToIndex(from, to, values.length);
        for (int i = from; i < to; i += count(i, to)) {
            NativeCalls.exp(values, i, count(i, to));
        }
    }

    @Override
    public float max(float[] values, int from, int to) {
        if (to - from < MIN_VALUES) {
            return ScalarKernels.INSTANCE.max(values, from, to);
        }
        Objects.checkFromToIndex(from, to, values.length);
        return NativeCalls.max(values, from, to - from);
    }

    @Override
    public void shiftAndScale(float[] values, int from, int to, float shift, float scale) {
        if (to - from < MIN_VALUES) {
            ScalarKernels.INSTANCE.shiftAndScale(values, from, to, shift, scale);
            return;
        }
        Objects.checkFromToIndex(from, to, values.length);
        for (int i = from; i < to; i += count(i, to)) {
            NativeCalls.shiftAndScale(values, i, count(i, to), shift, scale);
        }
    }

    @Override
    public void gelu(float[] x, float[] y, float[] slope, int from, int to) {
        Objects.checkFromToIndex(from, to, x.length);
        Objects.checkFromToIndex(from, to, y.length);
        Objects.checkFromToIndex(from, to, slope.length);
        for (int i = from; i < to; i += count(i, to)) {
            NativeCalls.gelu(x, y, slope, i, count(i, to));
        }
    }

    @Override
    public void swiGlu(float[] gate, float[] x, float[] y, int from, int to) {
        Objects.checkFromToIndex(from, to, gate.length);
        Objects.checkFromToIndex(from, to, x.length);
        Objects.checkFromToIndex(from, to, y.length);
        for (int i = from; i < to; i += count(i, to)) {
            NativeCalls.swiGlu(gate, x, y, i, count(i, to));
        }
    }

    @Override
    public void swiGluGradient(float[] gate, float[] x, float[] dg, float[] dx, int from, int to) {
        Objects.checkFromToIndex(from, to, gate.length);
        Objects.checkFromToIndex(from, to, x.length);
        Objects.checkFromToIndex(from, to, dg.length);
        Objects.checkFromToIndex(from, to, dx.length);
        for (int i = from; i < to; i += count(i, to)) {
            NativeCalls.swiGluGradient(gate, x, dg, dx, i, count(i, to));
        }
    }

    @Override
    public void relu(float[] y) {
        for (int i = 0; i < y.length; i += count(i, y.length)) {
            NativeCalls.relu(y, i, count(i, y.length));
        }
    }

    @Override
    public void reluGradient(float[] y, float[] gradient) {
        Objects.checkFromToIndex(0, y.length, gradient.length);
        for (int i = 0; i < y.length; i += count(i, y.length)) {
            NativeCalls.reluGradient(y, gradient, i, count(i, y.length));
        }
    }

    private static int count(int from, int to) {
        return Math.min(VALUES_PER_CALL, to - from);
    }

    @Override
    public void addTo(float[] source, int from, float[] sum, int to, int length) {
        KernelChoice.javaKernels().addTo(source, from, sum, to, length);
    }

    @Override
    public void addProducts(float[] a, int aFrom, float[] b, int bFrom, float[] sum, int to, int length) {
        KernelChoice.javaKernels().addProducts(a, aFrom, b, bFrom, sum, to, length);
    }

    @Override
    public void maxTo(float[] source, int from, float[] maxima, int to, int length) {
        KernelChoice.javaKernels().maxTo(source, from, maxima, to, length);
    }
}
