package computer.autonet.ml.tensor.quantized;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;

/**
 * The weights of an encoder's linear layer at 8 bits (KERNEL-19), ordered by row and then by group. A group has its levels, four in a
 * word from the low byte on and padded with zeros, and then as floats its scale and the sum of its levels. The words are
 * little-endian, and are used where they lie, such as in a mapped file. Thread-safe.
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
    private final ByteBuffer bytes;

    /** A view of what {@link #round} wrote, in a direct buffer. Any bytes are safe to read. */
    public RoundedMatrix(int rows, int columns, ByteBuffer rounded) {
        if (!rounded.isDirect() || rounded.remaining() != byteSize(rows, columns)) {
            throw new IllegalArgumentException(
                    "%d x %d rounded weights are not in %s".formatted(rows, columns, rounded));
        }
        this.columns = columns;
        this.groups = Gemm.ceilDiv(columns, GROUP);
        this.bytes = rounded.slice().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Rounds finite values into the start of {@code target}, and returns that part. Rows are independent of each other. */
    public static ByteBuffer round(FloatMatrix weight, ByteBuffer target) {
        int columns = weight.columns();
        ByteBuffer rounded = target.slice(0, Math.toIntExact(byteSize(weight.rows(), columns)));
        IntBuffer out = rounded.order(ByteOrder.LITTLE_ENDIAN).asIntBuffer();
        int[] words = new int[GROUP_WORDS];
        for (int row = 0; row < weight.rows(); row++) {
            for (int first = 0; first < columns; first += GROUP) {
                roundGroup(weight.values(), row * columns + first, Math.min(GROUP, columns - first), words);
                out.put(words);
            }
        }
        return rounded;
    }

    private static void roundGroup(float[] values, int from, int size, int[] words) {
        Arrays.fill(words, 0);
        float largest = QuantizedMatrix.largestMagnitude(values, from, from + size);
        if (largest < MIN_RANGE) {
            return;
        }
        float factor = MAX_LEVEL / largest;
        int sum = 0;
        for (int k = 0; k < size; k++) {
            int level = (byte) Float.floatToRawIntBits(values[from + k] * factor + ScalarKernels.ROUNDER);
            words[k >> 2] |= (level & 0xFF) << (k << 3);
            sum += level;
        }
        words[SCALE] = Float.floatToRawIntBits(largest / MAX_LEVEL);
        words[SUM] = Float.floatToRawIntBits(sum);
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
        return (row * groups + group) * GROUP_WORDS * Integer.BYTES;
    }

    /** Writes the levels of a row's group as floats. */
    public void readLevels(int row, int group, float[] target, int offset) {
        int start = start(row, group);
        for (int k = 0; k < size(group); k++) {
            target[offset + k] = bytes.get(start + k);
        }
    }

    public float scale(int row, int group) {
        return bytes.getFloat(start(row, group) + SCALE * Integer.BYTES);
    }

    public float sumOfLevels(int row, int group) {
        return bytes.getFloat(start(row, group) + SUM * Integer.BYTES);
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

    /** Direct and little-endian; for absolute reads only. */
    public ByteBuffer bytes() {
        return bytes;
    }
}
