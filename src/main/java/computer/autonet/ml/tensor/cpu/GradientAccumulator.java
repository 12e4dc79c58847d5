package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import org.jspecify.annotations.Nullable;

/**
 * The gradient of a {@link CpuTensor}. A backward step that holds only this lets the tensor's values be collected, instead of
 * being copied by the garbage collector while all kernel threads wait.
 */
final class GradientAccumulator {
    private final int rows;
    private final int columns;
    private final boolean needed;
    private @Nullable FloatMatrix sum;

    GradientAccumulator(int rows, int columns, boolean needed) {
        this.rows = rows;
        this.columns = columns;
        this.needed = needed;
    }

    boolean isNeeded() {
        return needed;
    }

    /** The sum so far, zero at first. */
    FloatMatrix sum() {
        if (sum == null) {
            sum = FloatMatrix.zeros(rows, columns);
        }
        return sum;
    }

    /** The caller gives up {@code addend}, which may become the sum. */
    void add(float[] addend) {
        if (!needed) {
            return;
        }
        if (sum == null) {
            sum = new FloatMatrix(rows, columns, addend);
            return;
        }
        float[] values = sum.values();
        for (int i = 0; i < values.length; i++) {
            values[i] += addend[i];
        }
    }
}
