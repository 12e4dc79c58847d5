package computer.autonet.ml.model.trees;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * The bins of a table, with one array for each bit of a column in a block of rows. Bit i of word j belongs to the block's row
 * 64 j + i, so a few vector operations compare 256 rows with a threshold.
 */
final class BitPlanes {
    /** One set of this many rows for each leaf of a tree fits the processor's cache. */
    static final int BLOCK_ROWS = 16_384;

    private static final long LOW_BITS = 0x0101010101010101L;

    /** Multiplying by it moves the lowest bit of byte i to bit 56 + i. */
    private static final long COLLECT = 0x0102040810204080L;

    private final int rows;

    /** By block, input and bit. Each input has an even number of bits. */
    private final long[][][][] planes;

    /** By input, whether any row is in bin 0. */
    private final boolean[] missing;

    BitPlanes(List<BinnedColumn> columns, int rows) {
        this.rows = rows;
        int inputs =
                columns.stream().mapToInt(column -> column.input() + 1).max().orElse(0);
        planes = new long[(rows + BLOCK_ROWS - 1) / BLOCK_ROWS][inputs][][];
        missing = new boolean[inputs];
        ByteBuffer padded = ByteBuffer.allocate(BLOCK_ROWS).order(ByteOrder.LITTLE_ENDIAN);
        long[] eights = new long[BLOCK_ROWS / Long.BYTES];
        for (BinnedColumn column : columns) {
            int bits = Integer.SIZE - Integer.numberOfLeadingZeros(column.binCount() - 1);
            for (int block = 0; block < planes.length; block++) {
                padded.put(0, column.bins(), block * BLOCK_ROWS, rows(block));
                padded.asLongBuffer().get(eights);
                long[][] own = new long[bits + bits % 2][words(block)];
                for (int bit = 0; bit < bits; bit++) {
                    transpose(eights, bit, own[bit]);
                }
                planes[block][column.input()] = own;
            }
            missing[column.input()] = hasZero(column.bins());
        }
    }

    private static void transpose(long[] eights, int bit, long[] plane) {
        for (int word = 0; word < plane.length; word++) {
            long bits = 0;
            for (int i = 0; i < Long.BYTES; i++) {
                bits |= (((eights[Long.BYTES * word + i] >>> bit) & LOW_BITS) * COLLECT >>> 56) << (Byte.SIZE * i);
            }
            plane[word] = bits;
        }
    }

    private static boolean hasZero(byte[] bins) {
        for (byte bin : bins) {
            if (bin == 0) {
                return true;
            }
        }
        return false;
    }

    int blocks() {
        return planes.length;
    }

    int rows(int block) {
        return Math.min(BLOCK_ROWS, rows - block * BLOCK_ROWS);
    }

    int words(int block) {
        return (rows(block) + Long.SIZE - 1) / Long.SIZE;
    }

    /** Sets the bits of a block's rows that go right. Bits after the last row are arbitrary, and {@code scratch} is overwritten. */
    void goesRight(SplitSearch.Split split, int block, long[] right, long[] scratch) {
        BinnedColumn column = split.column();
        long[][] own = planes[block][column.input()];
        if (column.categorical()) {
            differs(own, split.bin(), right);
            return;
        }
        exceeds(own, split.bin(), right);
        if (missing[column.input()] && !split.missingLeft()) {
            differs(own, 0, scratch);
            addComplement(scratch, right, words(block));
        }
    }

    private static void differs(long[][] planes, int bin, long[] result) {
        Arrays.fill(result, 0, planes[0].length, 0);
        for (int bit = 0; bit < planes.length; bit += 2) {
            addDifferences(planes[bit], planes[bit + 1], mask(bin, bit), mask(bin, bit + 1), result);
        }
    }

    /** A number exceeds the bin if adding the bin's complement to it overflows. The result holds the carry. */
    private static void exceeds(long[][] planes, int bin, long[] result) {
        Arrays.fill(result, 0, planes[0].length, 0);
        for (int bit = 0; bit < planes.length; bit += 2) {
            carry(planes[bit], planes[bit + 1], ~mask(bin, bit), ~mask(bin, bit + 1), result);
        }
    }

    private static long mask(int bin, int bit) {
        return -((bin >> bit) & 1);
    }

    // C2 vectorizes only short loops in which all arrays have the same index.

    private static void carry(long[] low, long[] high, long lowAddend, long highAddend, long[] carries) {
        for (int i = 0; i < low.length; i++) {
            long carry = (low[i] & carries[i]) | (lowAddend & (low[i] | carries[i]));
            carries[i] = (high[i] & carry) | (highAddend & (high[i] | carry));
        }
    }

    private static void addDifferences(long[] low, long[] high, long lowBit, long highBit, long[] result) {
        for (int i = 0; i < low.length; i++) {
            result[i] |= (low[i] ^ lowBit) | (high[i] ^ highBit);
        }
    }

    private static void addComplement(long[] set, long[] result, int words) {
        for (int i = 0; i < words; i++) {
            result[i] |= ~set[i];
        }
    }
}
