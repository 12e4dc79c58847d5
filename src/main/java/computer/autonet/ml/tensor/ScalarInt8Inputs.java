package computer.autonet.ml.tensor;

import static computer.autonet.ml.tensor.Int8Matrix.BLOCK_ROWS;
import static computer.autonet.ml.tensor.Int8Matrix.GROUP;

/** The definition of products with 8-bit weights (KERNEL-16). Levels and scales are ordered by group, and then by row. */
record ScalarInt8Inputs(int[] levels, float[] scales) implements Int8Inputs {
    /** The most for which the sum of a group stays below 2²⁴, where floats are exact. */
    private static final int MAX_LEVEL = 2047;

    static ScalarInt8Inputs of(MatrixView x) {
        x.checkContiguousRows();
        float[] scales = new float[Gemm.ceilDiv(x.columns(), GROUP) * x.rows()];
        int[] levels = new int[scales.length * GROUP];
        for (int i = 0; i < scales.length; i++) {
            int column = i / x.rows() * GROUP;
            int count = Math.min(GROUP, x.columns() - column);
            scales[i] = roundGroup(x.values(), x.index(i % x.rows(), column), count, levels, i * GROUP);
        }
        return new ScalarInt8Inputs(levels, scales);
    }

    /** Returns the group's scale. */
    private static float roundGroup(float[] values, int from, int count, int[] levels, int to) {
        float largest = Int8Matrix.largestMagnitude(values, from, from + count);
        if (!Int8Matrix.isScalable(largest)) {
            return Float.isFinite(largest) ? 0 : Float.NaN;
        }
        float factor = MAX_LEVEL / largest;
        for (int k = 0; k < count; k++) {
            levels[to + k] = Int8Matrix.round(values[from + k] * factor);
        }
        return largest / MAX_LEVEL;
    }

    @Override
    public void multiplyAdd(Int8Matrix weight, int firstBlock, MatrixView c) {
        int[] weights = new int[GROUP];
        float[] y = c.values();
        for (int j = 0; j < c.columns(); j++) {
            for (int group = 0; group < weight.groups(); group++) {
                weight.readLevels(firstBlock * BLOCK_ROWS + j, group, weights);
                float scale = weight.scale(firstBlock * BLOCK_ROWS + j, group);
                for (int i = 0; i < c.rows(); i++) {
                    int input = group * c.rows() + i;
                    y[c.index(i, j)] =
                            Math.fma((float) dot(input * GROUP, weights), scale * scales[input], y[c.index(i, j)]);
                }
            }
        }
    }

    private int dot(int from, int[] weights) {
        int sum = 0;
        for (int k = 0; k < GROUP; k++) {
            sum += levels[from + k] * weights[k];
        }
        return sum;
    }
}
