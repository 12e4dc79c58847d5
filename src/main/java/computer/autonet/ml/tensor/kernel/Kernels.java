package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.RoundedInputs;
import computer.autonet.ml.tensor.quantized.WeightFormat;

/** The inner loops that have a SIMD form. Every implementation gives the bits of {@link ScalarKernels}. */
public interface Kernels {
    /** The longest inner dimension of a tile, and the row stride of its left operand. */
    int DEPTH = 192;

    /** The width of a vector register in bits, or 0 for scalar code. */
    int vectorBits();

    /** A right operand for one product. */
    RightOperand operand(MatrixView matrix);

    /** A right operand for many products, which may keep a packed copy. */
    RightOperand reusedOperand(MatrixView matrix);

    /** The weight's transpose as a right operand. */
    RightOperand.Frozen forward(FrozenMatrix weight);

    /** The weight as a right operand. */
    RightOperand backward(FrozenMatrix weight);

    /** {@code y += x weightᵀ}, by the fastest method for the number of rows. */
    void project(FloatMatrix x, FrozenMatrix weight, FloatMatrix y, ParallelLoop loop);

    /** Rounds up to {@link RoundedInputs#MAX_ROWS} contiguous rows. */
    RoundedInputs roundInputs(WeightFormat format, MatrixView x);

    PageKernel pageKernel();

    /** Replaces each value in the range, which must be at most 88, by its exponential. */
    void exp(float[] values, int from, int to);

    /** {@code sum += source} for ranges at different offsets, which C2 does not vectorize. */
    void addTo(float[] source, int from, float[] sum, int to, int length);

    /** {@code sum = fma(a, b, sum)} for each element of the ranges. */
    void addProducts(float[] a, int aFrom, float[] b, int bFrom, float[] sum, int to, int length);

    /** The largest value of a range, as by {@link Math#max}, whose result does not depend on the order. */
    float max(float[] values, int from, int to);

    /** {@code maxima = max(maxima, source)} for each element of the ranges. */
    void maxTo(float[] source, int from, float[] maxima, int to, int length);

    /** Replaces each value in the range by {@code (value - shift) * scale}. C2's own vector loops are slow on short ranges. */
    void shiftAndScale(float[] values, int from, int to, float shift, float scale);

    /** Writes GELU of {@code x} to {@code y} and its derivative to {@code slope}; if they are one array, only GELU. */
    void gelu(float[] x, float[] y, float[] slope, int from, int to);

    /** Replaces each contiguous row by the softmax of its scaled values. If causal, each row ends one value before the next. */
    void softmax(MatrixView scores, boolean causal, float scale);

    /** {@code y = sigmoid(gate) gate x} for a range that fits the L1 cache. */
    void swiGlu(float[] gate, float[] x, float[] y, int from, int to);

    /** Turns {@code dx} from the gradient of {@link #swiGlu}'s result into that of {@code x}, and writes the gate's to {@code dg}. */
    void swiGluGradient(float[] gate, float[] x, float[] dg, float[] dx, int from, int to);

    /** Replaces each value by its maximum with zero. */
    void relu(float[] y);

    /** Turns the gradient of {@code y}, a result of {@link #relu}, into that of its input. */
    void reluGradient(float[] y, float[] gradient);
}
