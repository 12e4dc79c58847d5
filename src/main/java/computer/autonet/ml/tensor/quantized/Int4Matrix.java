package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import java.nio.ByteBuffer;

/**
 * A matrix of 4-bit codes, each of which selects one of 16 levels (KERNEL-17).
 *
 * <p>Word r of each line belongs to the rows r and r + 16 of the block. In the line of scales they have its low and high half. Each
 * further line holds four columns, one in each byte of the word, where the two rows have the low and high nibble. So a processor's dot
 * product of four bytes gives one row in each lane, and no sum across lanes is needed.
 */
public final class Int4Matrix extends QuantizedMatrix {
    static final int GROUP = 32;
    public static final int GROUP_BYTES = (1 + GROUP / 4) * LINE;
    static final int HALF_BLOCK = BLOCK_ROWS / 2;

    /**
     * The level of each code, as in int4.c. The levels are closer near zero, where most weights are. They span less than 128, so the sum
     * of two products with an input fits the 16 bits that AVX2 has for it.
     */
    private static final byte[] LEVELS = {0, 5, 10, 16, 23, 30, 40, 51, -64, -51, -40, -30, -23, -16, -10, -5};

    Int4Matrix(int rows, int columns, ByteBuffer packed) {
        super(WeightFormat.INT4, rows, columns, packed);
    }

    /** Uses the low four bits of {@code code}. */
    static int level(int code) {
        return LEVELS[code & 15];
    }

    @Override
    int scaleIndex(int rowInBlock) {
        return rowInBlock % HALF_BLOCK * 2 + rowInBlock / HALF_BLOCK;
    }

    @Override
    void readLevels(int row, int group, int[] levels) {
        int offset = offset(row, group) + LINE + row % HALF_BLOCK * Integer.BYTES;
        for (int k = 0; k < GROUP; k += 4, offset += LINE) {
            int word = bytes().getInt(offset) >> (row % BLOCK_ROWS / HALF_BLOCK * 4);
            for (int i = 0; i < 4; i++) {
                levels[k + i] = level(word >> (8 * i));
            }
        }
    }
}
