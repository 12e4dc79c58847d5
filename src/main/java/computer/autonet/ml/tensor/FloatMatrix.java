package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.RightOperand;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A row-major matrix whose values do not change once an operator has read them. It caches its packed forms, so the
 * Java kernels pack a frozen weight only once.
 */
public final class FloatMatrix {
    private final int rows;
    private final int columns;
    private final float[] values;
    private @Nullable Packed packed;
    private @Nullable Packed packedTranspose;

    private record Packed(Kernels kernels, RightOperand operand) {}

    /** Wraps {@code values} without copying. */
    public FloatMatrix(int rows, int columns, float[] values) {
        if (rows < 1 || columns < 1 || (long) rows * columns != values.length) {
            throw new IllegalArgumentException(values.length + " values for shape " + rows + " x " + columns);
        }
        this.rows = rows;
        this.columns = columns;
        this.values = values;
    }

    public static FloatMatrix zeros(int rows, int columns) {
        return new FloatMatrix(rows, columns, new float[Math.multiplyExact(rows, columns)]);
    }

    public static FloatMatrix filled(int rows, int columns, float value) {
        FloatMatrix matrix = zeros(rows, columns);
        Arrays.fill(matrix.values, value);
        return matrix;
    }

    /** Values drawn uniformly from [-bound, bound), row by row. */
    public static FloatMatrix uniform(int rows, int columns, double bound, SplittableRandom random) {
        FloatMatrix matrix = zeros(rows, columns);
        for (int i = 0; i < matrix.values.length; i++) {
            matrix.values[i] = (float) ((2 * random.nextDouble() - 1) * bound);
        }
        return matrix;
    }

    public int rows() {
        return rows;
    }

    public int columns() {
        return columns;
    }

    public float[] values() {
        return values;
    }

    public MatrixView view() {
        return new MatrixView(values, 0, rows, columns, columns, 1);
    }

    public synchronized RightOperand packed(Kernels kernels) {
        if (packed == null || !packed.kernels().equals(kernels)) {
            packed = new Packed(kernels, kernels.reusedOperand(view()));
        }
        return packed.operand();
    }

    public synchronized RightOperand packedTranspose(Kernels kernels) {
        if (packedTranspose == null || !packedTranspose.kernels().equals(kernels)) {
            packedTranspose = new Packed(kernels, kernels.reusedOperand(view().transpose()));
        }
        return packedTranspose.operand();
    }
}
