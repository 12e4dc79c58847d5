package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A matrix of signed bytes (KERNEL-16). Each line of levels holds a pair of columns. */
public final class Int8Matrix extends QuantizedMatrix {
    static final int GROUP = 64;
    public static final int GROUP_BYTES = (1 + GROUP / 2) * LINE;

    private static final int MAX_LEVEL = 127;

    public Int8Matrix(int rows, int columns, ByteBuffer packed) {
        super(WeightFormat.INT8, rows, columns, packed);
    }

    /** As {@link WeightFormat#quantize}. */
    static void quantize(int rows, int columns, FrozenMatrix.RowReader reader, ByteBuffer target) {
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

    @Override
    int scaleIndex(int rowInBlock) {
        return rowInBlock;
    }

    @Override
    void readLevels(int row, int group, int[] levels) {
        int offset = offset(row, group) + LINE + 2 * (row % BLOCK_ROWS);
        for (int k = 0; k < GROUP; k += 2, offset += LINE) {
            short pair = bytes().getShort(offset);
            levels[k] = (byte) pair;
            levels[k + 1] = pair >> 8;
        }
    }
}
