package computer.autonet.ml.tensor.kernel;

/** Sums in a fixed order (KERNEL-03). */
public final class Reductions {
    private Reductions() {}

    /** Four interleaved partial sums; the remainder goes to the first. */
    public static float sum(float[] values, int from, int to) {
        float s0 = 0;
        float s1 = 0;
        float s2 = 0;
        float s3 = 0;
        int i = from;
        for (; i < to - 3; i += 4) {
            s0 += values[i];
            s1 += values[i + 1];
            s2 += values[i + 2];
            s3 += values[i + 3];
        }
        for (; i < to; i++) {
            s0 += values[i];
        }
        return (s0 + s1) + (s2 + s3);
    }

    /** Adds each row of {@code matrix} to {@code sum}, from the first row to the last. */
    public static void addRows(float[] matrix, float[] sum) {
        for (int row = 0; row < matrix.length; row += sum.length) {
            for (int j = 0; j < sum.length; j++) {
                sum[j] += matrix[row + j];
            }
        }
    }

    /** Replaces each row by {@code scale (row - max(row))}, so that its exponentials cannot overflow. */
    public static void subtractRowMaximum(Kernels kernels, float[] values, int columns, float scale) {
        for (int row = 0; row < values.length; row += columns) {
            kernels.shiftAndScale(values, row, row + columns, kernels.max(values, row, row + columns), scale);
        }
    }

    /** Scales each row so that it sums to one, and returns the former sums. */
    public static float[] normalizeRows(Kernels kernels, float[] values, int columns) {
        float[] sums = new float[values.length / columns];
        for (int row = 0; row < sums.length; row++) {
            int start = row * columns;
            sums[row] = sum(values, start, start + columns);
            kernels.shiftAndScale(values, start, start + columns, 0, 1 / sums[row]);
        }
        return sums;
    }
}
