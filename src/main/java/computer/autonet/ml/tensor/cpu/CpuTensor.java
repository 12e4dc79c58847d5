package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;

/** A value in a pass of {@link CpuOps}, with its gradient. */
public final class CpuTensor {
    private final FloatMatrix matrix;
    private final GradientAccumulator accumulator;

    CpuTensor(FloatMatrix matrix, boolean needsGradient) {
        this.matrix = matrix;
        this.accumulator = new GradientAccumulator(matrix.rows(), matrix.columns(), needsGradient);
    }

    public FloatMatrix matrix() {
        return matrix;
    }

    public float[] values() {
        return matrix.values();
    }

    int rows() {
        return matrix.rows();
    }

    int columns() {
        return matrix.columns();
    }

    boolean needsGradient() {
        return accumulator.isNeeded();
    }

    GradientAccumulator accumulator() {
        return accumulator;
    }

    /** The gradient so far, zero at first. */
    FloatMatrix gradient() {
        return accumulator.sum();
    }

    /** Adds to the gradient. The caller gives up {@code addend}, which may become the sum. */
    void accumulate(float[] addend) {
        accumulator.add(addend);
    }
}
