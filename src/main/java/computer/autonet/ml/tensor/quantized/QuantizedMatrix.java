package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A matrix of small integers, its levels, with one scale for each group of values in a row. Its bytes are used where they lie, such as
 * in a mapped file. Thread-safe.
 *
 * <p>They are ordered by block of rows, and then by group of columns; both are padded with zeros. A group consists of lines with two
 * bytes for each row: first a line of little-endian BF16 scales, then the levels.
 */
public abstract sealed class QuantizedMatrix implements FrozenMatrix.RowReader permits Int8Matrix, Int4Matrix {
    public static final int LINE = 2 * BLOCK_ROWS;
    static final int BF16_NAN = 0x7FC0;

    private final WeightFormat format;
    private final int rows;
    private final int columns;
    private final ByteBuffer bytes;

    QuantizedMatrix(WeightFormat format, int rows, int columns, ByteBuffer packed) {
        long size = format.byteSize(rows, columns);
        if (rows < 1 || columns < 1 || !packed.isDirect() || packed.remaining() < size) {
            throw new IllegalArgumentException(
                    "%d x %d weights need a direct buffer of %d bytes, not %s".formatted(rows, columns, size, packed));
        }
        this.format = format;
        this.rows = rows;
        this.columns = columns;
        this.bytes = packed.slice(packed.position(), (int) size).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** NaN if any value is: magnitudes are ordered as their bits, with NaN last. */
    static float largestMagnitude(float[] values, int from, int to) {
        int largest = 0;
        for (int i = from; i < to; i++) {
            largest = Math.max(largest, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
        }
        return Float.intBitsToFloat(largest);
    }

    /** Whether a group with this largest magnitude has a finite scale whose inverse is finite. */
    static boolean isScalable(float largest) {
        return largest >= 0x1p-100f && largest < Float.POSITIVE_INFINITY;
    }

    /** The nearest integer to a value in the range of a short, with ties to even. */
    static short round(float value) {
        return (short) Float.floatToRawIntBits(value + ScalarKernels.ROUNDER);
    }

    /** The position of a block's row in the line of scales. */
    abstract int scaleIndex(int rowInBlock);

    /** Reads the integers of a row's group. */
    abstract void readLevels(int row, int group, int[] levels);

    WeightFormat format() {
        return format;
    }

    public int rows() {
        return rows;
    }

    public int columns() {
        return columns;
    }

    int groups() {
        return Gemm.ceilDiv(columns, format.group);
    }

    /** Direct and little-endian; for absolute reads only. */
    public ByteBuffer bytes() {
        return bytes;
    }

    /** Where a group of the row's block starts. */
    int offset(int row, int group) {
        return (row / BLOCK_ROWS * groups() + group) * format.groupBytes;
    }

    float scale(int row, int group) {
        return Float.intBitsToFloat(bytes.getShort(offset(row, group) + 2 * scaleIndex(row % BLOCK_ROWS)) << 16);
    }

    @Override
    public void read(int row, float[] target, int offset) {
        int[] levels = new int[format.group];
        for (int group = 0, first = 0; first < columns; group++, first += levels.length) {
            readLevels(row, group, levels);
            float scale = scale(row, group);
            for (int k = 0; k < Math.min(levels.length, columns - first); k++) {
                target[offset + first + k] = levels[k] * scale;
            }
        }
    }
}
