package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Gemm;

/** The definition of products with quantized weights (KERNEL-16, KERNEL-17). Levels and scales are ordered by group, and then by row. */
public record ScalarRoundedInputs(int[] levels, float[] scales) implements RoundedInputs {
    public static ScalarRoundedInputs of(WeightFormat format, MatrixView x) {
        x.checkContiguousRows();
        float[] scales = new float[Gemm.ceilDiv(x.columns(), format.group) * x.rows()];
        int[] levels = new int[scales.length * format.group];
        for (int i = 0; i < scales.length; i++) {
            int column = i / x.rows() * format.group;
            int count = Math.min(format.group, x.columns() - column);
            scales[i] = roundGroup(
                    format.maxInput, x.values(), x.index(i % x.rows(), column), count, levels, i * format.group);
        }
        return new ScalarRoundedInputs(levels, scales);
    }

    /** Returns the group's scale. */
    private static float roundGroup(int maxLevel, float[] values, int from, int count, int[] levels, int to) {
        float largest = QuantizedMatrix.largestMagnitude(values, from, from + count);
        if (!QuantizedMatrix.isScalable(largest)) {
            return Float.isFinite(largest) ? 0 : Float.NaN;
        }
        float factor = maxLevel / largest;
        for (int k = 0; k < count; k++) {
            levels[to + k] = QuantizedMatrix.round(values[from + k] * factor);
        }
        return largest / maxLevel;
    }

    @Override
    public void multiplyAdd(QuantizedMatrix weight, int firstBlock, MatrixView c) {
        int[] weights = new int[weight.format().group];
        float[] y = c.values();
        for (int j = 0; j < c.columns(); j++) {
            for (int group = 0; group < weight.groups(); group++) {
                weight.readLevels(firstBlock * BLOCK_ROWS + j, group, weights);
                float scale = weight.scale(firstBlock * BLOCK_ROWS + j, group);
                for (int i = 0; i < c.rows(); i++) {
                    int input = group * c.rows() + i;
                    y[c.index(i, j)] = Math.fma(
                            (float) dot(input * weights.length, weights), scale * scales[input], y[c.index(i, j)]);
                }
            }
        }
    }

    private int dot(int from, int[] weights) {
        int sum = 0;
        for (int k = 0; k < weights.length; k++) {
            sum += levels[from + k] * weights[k];
        }
        return sum;
    }
}
