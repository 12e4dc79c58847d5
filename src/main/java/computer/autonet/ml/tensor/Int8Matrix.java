package computer.autonet.ml.tensor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A matrix of signed bytes with one scale for each {@link #GROUP} values of a row (KERNEL-16). Its bytes are the same on every
 * processor, and are used where they lie, such as in a mapped file. Thread-safe.
 *
 * <p>They are ordered by block of {@link #BLOCK_ROWS} rows, and then by group of columns; both are padded with zeros. A group consists
 * of lines with two bytes for each row: first a line of little-endian BF16 scales, then one for each pair of columns.
 */
public final class Int8Matrix {
    public static final int BLOCK_ROWS = 32;

    static final int GROUP = 64;
    static final int LINE = 2 * BLOCK_ROWS;
    static final int GROUP_BYTES = (1 + GROUP / 2) * LINE;

    private static final int MAX_LEVEL = 127;
    private static final int BF16_NAN = 0x7FC0;

    private final int rows;
    private final int columns;
    private final ByteBuffer bytes;

    Int8Matrix(int rows, int columns, ByteBuffer packed) {
        if (rows < 1 || columns < 1 || !packed.isDirect() || packed.remaining() < byteSize(rows, columns)) {
            throw new IllegalArgumentException("%d x %d weights need a direct buffer of %d bytes, not %s"
                    .formatted(rows, columns, byteSize(rows, columns), packed));
        }
        this.rows = rows;
        this.columns = columns;
        this.bytes =
                packed.slice(packed.position(), (int) byteSize(rows, columns)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The size of a packed matrix, a multiple of 64. */
    public static long byteSize(int rows, int columns) {
        return (rows + (BLOCK_ROWS - 1L)) / BLOCK_ROWS * ((columns + (GROUP - 1L)) / GROUP) * GROUP_BYTES;
    }

    /**
     * Reads each row once, in ascending order, and appends {@link #byteSize} bytes to {@code target}. A matrix may be quantized in
     * parts, which are cut at multiples of {@link #BLOCK_ROWS} rows.
     */
    public static void quantize(int rows, int columns, FrozenMatrix.RowReader reader, ByteBuffer target) {
        int groups = Gemm.ceilDiv(columns, GROUP);
        float[] values = new float[groups * GROUP];
        short[] block = new short[groups * GROUP_BYTES / Short.BYTES];
        for (int first = 0; first < rows; first += BLOCK_ROWS) {
            Arrays.fill(block, (short) 0);
            for (int i = 0; i < Math.min(BLOCK_ROWS, rows - first); i++) {
                reader.read(first + i, values, 0);
                for (int group = 0; group < groups; group++) {
                    quantizeGroup(values, group * GROUP, block, group * GROUP_BYTES / Short.BYTES + i);
                }
            }
            target.slice().order(ByteOrder.LITTLE_ENDIAN).asShortBuffer().put(block);
            target.position(target.position() + groups * GROUP_BYTES);
        }
    }

    private static void quantizeGroup(float[] values, int from, short[] block, int to) {
        float largest = largestMagnitude(values, from, from + GROUP);
        if (!isScalable(largest)) {
            block[to] = (short) (Float.isFinite(largest) ? 0 : BF16_NAN);
            return;
        }
        // Rounding the scale up keeps every level in range.
        int scale = (Float.floatToRawIntBits(largest / MAX_LEVEL) + 0xFFFF) >>> 16;
        float inverse = 1 / Float.intBitsToFloat(scale << 16);
        block[to] = (short) scale;
        for (int pair = 0; pair < GROUP / 2; pair++) {
            int even = round(values[from + 2 * pair] * inverse);
            int odd = round(values[from + 2 * pair + 1] * inverse);
            block[to + (1 + pair) * BLOCK_ROWS] = (short) ((even & 0xFF) | (odd << 8));
        }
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

    int rows() {
        return rows;
    }

    int columns() {
        return columns;
    }

    int groups() {
        return Gemm.ceilDiv(columns, GROUP);
    }

    /** Direct and little-endian; for absolute reads only. */
    ByteBuffer bytes() {
        return bytes;
    }

    /** Where the scale of a row's group is. */
    int offset(int row, int group) {
        return (row / BLOCK_ROWS * groups() + group) * GROUP_BYTES + 2 * (row % BLOCK_ROWS);
    }

    float scale(int row, int group) {
        return Float.intBitsToFloat(bytes.getShort(offset(row, group)) << 16);
    }

    /** Reads the {@link #GROUP} integers of a row's group. */
    void readLevels(int row, int group, int[] levels) {
        for (int k = 0, offset = offset(row, group) + LINE; k < GROUP; k += 2, offset += LINE) {
            short pair = bytes.getShort(offset);
            levels[k] = (byte) pair;
            levels[k + 1] = pair >> 8;
        }
    }

    void readRow(int row, float[] target, int offset) {
        int[] levels = new int[GROUP];
        for (int first = 0; first < columns; first += GROUP) {
            readLevels(row, first / GROUP, levels);
            float scale = scale(row, first / GROUP);
            for (int k = 0; k < Math.min(GROUP, columns - first); k++) {
                target[offset + first + k] = levels[k] * scale;
            }
        }
    }
}
