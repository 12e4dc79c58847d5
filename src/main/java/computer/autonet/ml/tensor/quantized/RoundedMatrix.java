package computer.autonet.ml.tensor.quantized;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The weights of an encoder's linear layer at 8 bits (KERNEL-19), ordered by row and then by group. A group has its levels, four in a
 * word from the low byte on and padded with zeros, and then as floats its scale and the sum of its levels. Thread-safe.
 */
public final class RoundedMatrix implements FrozenMatrix.RowReader {
    public static final int GROUP = 128;
    public static final int GROUP_WORDS = GROUP / 4 + 2;

    /** A smaller range counts as zero, so that its inverse is finite. */
    public static final float MIN_RANGE = 0x1p-100f;

    private static final int SCALE = GROUP / 4;
    private static final int SUM = SCALE + 1;
    private static final int MAX_LEVEL = 127;

    private final int columns;
    private final int groups;
    private final int[] words;

    /** Rounds finite values. */
    public RoundedMatrix(FloatMatrix weight) {
        columns = weight.columns();
        groups = Gemm.ceilDiv(columns, GROUP);
        words = new int[weight.rows() * groups * GROUP_WORDS];
        for (int row = 0; row < weight.rows(); row++) {
            for (int group = 0; group < groups; group++) {
                round(weight.values(), row * columns + group * GROUP, size(group), start(row, group));
            }
        }
    }

    private void round(float[] values, int from, int size, int to) {
        float largest = QuantizedMatrix.largestMagnitude(values, from, from + size);
        if (largest < MIN_RANGE) {
            return;
        }
        float factor = MAX_LEVEL / largest;
        int sum = 0;
        for (int k = 0; k < size; k++) {
            int level = (byte) Float.floatToRawIntBits(values[from + k] * factor + ScalarKernels.ROUNDER);
            words[to + (k >> 2)] |= (level & 0xFF) << (k << 3);
            sum += level;
        }
        words[to + SCALE] = Float.floatToRawIntBits(largest / MAX_LEVEL);
        words[to + SUM] = Float.floatToRawIntBits(sum);
    }

    public static long byteSize(int rows, int columns) {
        return (long) Integer.BYTES * rows * Gemm.ceilDiv(columns, GROUP) * GROUP_WORDS;
    }

    public int groups() {
        return groups;
    }

    /** The number of columns in a group. */
    public int size(int group) {
        return Math.min(GROUP, columns - group * GROUP);
    }

    private int start(int row, int group) {
        return (row * groups + group) * GROUP_WORDS;
    }

    /** Writes the levels of a row's group as floats. */
    public void readLevels(int row, int group, float[] target, int offset) {
        int start = start(row, group);
        for (int k = 0; k < size(group); k++) {
            target[offset + k] = (byte) (words[start + (k >> 2)] >> (k << 3));
        }
    }

    public float scale(int row, int group) {
        return Float.intBitsToFloat(words[start(row, group) + SCALE]);
    }

    public float sumOfLevels(int row, int group) {
        return Float.intBitsToFloat(words[start(row, group) + SUM]);
    }

    @Override
    public void read(int row, float[] target, int offset) {
        for (int group = 0; group < groups; group++) {
            readLevels(row, group, target, offset + group * GROUP);
            for (int k = 0; k < size(group); k++) {
                target[offset + group * GROUP + k] *= scale(row, group);
            }
        }
    }

    /** The caller must not modify them. */
    public int[] words() {
        return words;
    }

    /** A little-endian copy of the words. */
    public ByteBuffer bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * words.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asIntBuffer().put(words);
        return bytes;
    }
}
