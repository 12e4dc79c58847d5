package computer.autonet.adapter.tensor;

import org.jspecify.annotations.Nullable;

/** A value in a pass of {@link CpuOps}, with its gradient. */
public final class CpuTensor {
    private final FloatMatrix matrix;
    private final boolean needsGradient;
    private @Nullable FloatMatrix gradient;

    CpuTensor(FloatMatrix matrix, boolean needsGradient) {
        this.matrix = matrix;
        this.needsGradient = needsGradient;
    }

    FloatMatrix matrix() {
        return matrix;
    }

    float[] values() {
        return matrix.values();
    }

    int rows() {
        return matrix.rows();
    }

    int columns() {
        return matrix.columns();
    }

    boolean needsGradient() {
        return needsGradient;
    }

    /** The accumulator of the gradient, zero at first. */
    FloatMatrix gradient() {
        if (gradient == null) {
            gradient = FloatMatrix.zeros(rows(), columns());
        }
        return gradient;
    }

    /** Adds to the gradient. The caller gives up {@code addend}, which may become the accumulator. */
    void accumulate(float[] addend) {
        if (!needsGradient) {
            return;
        }
        if (gradient == null) {
            gradient = new FloatMatrix(rows(), columns(), addend);
            return;
        }
        float[] sum = gradient.values();
        for (int i = 0; i < sum.length; i++) {
            sum[i] += addend[i];
        }
    }
}
