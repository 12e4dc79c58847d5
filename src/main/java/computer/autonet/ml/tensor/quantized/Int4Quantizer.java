package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.Int4Matrix.GROUP;
import static computer.autonet.ml.tensor.quantized.Int4Matrix.GROUP_BYTES;
import static computer.autonet.ml.tensor.quantized.Int4Matrix.HALF_BLOCK;
import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Rounds weights to an {@link Int4Matrix} (KERNEL-17). For each group it tries eight scales, and keeps the one with the least squared
 * error. The search works on integers from a table, so it is exact, and costs one addition for each weight and candidate.
 */
final class Int4Quantizer {
    /** The search rounds a group to integers, of which this is the one with the largest magnitude. */
    private static final int STEPS = 256;

    /** The candidates: where on the axis of levels the value with the largest magnitude lies. */
    private static final int[] TARGETS = {-64, -61, -67, -58, -70, 52, 55, 58};

    /** By integer and candidate: the integer times its level in the high half, and the square of its level in the low half. */
    private static final long[] TERMS = terms();

    private static final int GROUP_WORDS = GROUP_BYTES / Integer.BYTES;

    /** By twice a value, rounded down, plus 128: the code of the nearest level. */
    private static final byte[] CODES = codes();

    private Int4Quantizer() {}

    private static long[] terms() {
        long[] terms = new long[(2 * STEPS + 1) * TARGETS.length];
        for (int i = 0; i < terms.length; i++) {
            int step = i / TARGETS.length - STEPS;
            long level = Int4Matrix.level(nearestCode(step * TARGETS[i % TARGETS.length], STEPS));
            terms[i] = ((step * level) << 32) + level * level;
        }
        return terms;
    }

    private static byte[] codes() {
        byte[] codes = new byte[256];
        for (int i = 0; i < codes.length; i++) {
            codes[i] = (byte) nearestCode(i - 128, 2);
        }
        return codes;
    }

    /** The code of the level that is nearest to a fraction. A tie goes to the higher level. */
    private static int nearestCode(int numerator, int denominator) {
        int code = -8;
        while (code < 7 && 2 * numerator >= (Int4Matrix.level(code) + Int4Matrix.level(code + 1)) * denominator) {
            code++;
        }
        return code & 15;
    }

    /** As {@link WeightFormat#quantize}. */
    static void quantize(int rows, int columns, FrozenMatrix.RowReader reader, ByteBuffer target) {
        int groups = Gemm.ceilDiv(columns, GROUP);
        float[] values = new float[groups * GROUP];
        int[] block = new int[groups * GROUP_WORDS];
        for (int first = 0; first < rows; first += BLOCK_ROWS) {
            Arrays.fill(block, 0);
            for (int i = 0; i < Math.min(BLOCK_ROWS, rows - first); i++) {
                reader.read(first + i, values, 0);
                for (int group = 0; group < groups; group++) {
                    quantizeGroup(values, group * GROUP, block, group * GROUP_WORDS + i % HALF_BLOCK, i / HALF_BLOCK);
                }
            }
            target.slice().order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(block);
            target.position(target.position() + groups * GROUP_BYTES);
        }
    }

    private static void quantizeGroup(float[] values, int from, int[] block, int to, int half) {
        float extreme = extreme(values, from);
        if (!QuantizedMatrix.isScalable(Math.abs(extreme))) {
            block[to] |= Float.isFinite(extreme) ? 0 : QuantizedMatrix.BF16_NAN << (16 * half);
            return;
        }
        int scale = (Float.floatToRawIntBits(bestScale(values, from, extreme)) + 0x8000) >>> 16;
        float factor = 2 / Float.intBitsToFloat(scale << 16);
        block[to] |= scale << (16 * half);
        for (int k = 0; k < GROUP; k += 4) {
            int word = code(values[from + k] * factor)
                    | (code(values[from + k + 1] * factor) << 8)
                    | (code(values[from + k + 2] * factor) << 16)
                    | (code(values[from + k + 3] * factor) << 24);
            block[to + (1 + k / 4) * HALF_BLOCK] |= word << (4 * half);
        }
    }

    /** The value with the largest magnitude, the negative one of two, or NaN. Rotating the sign to the end orders them so. */
    private static float extreme(float[] values, int from) {
        int largest = Integer.MIN_VALUE;
        for (int k = from; k < from + GROUP; k++) {
            largest = Math.max(largest, Integer.rotateLeft(Float.floatToRawIntBits(values[k]), 1) ^ Integer.MIN_VALUE);
        }
        return Float.intBitsToFloat(Integer.rotateRight(largest ^ Integer.MIN_VALUE, 1));
    }

    /** The least-squares scale for the levels of the best candidate. */
    private static float bestScale(float[] values, int from, float extreme) {
        float factor = STEPS / extreme;
        // Local variables stay in registers, and an array would not.
        long s0 = 0, s1 = 0, s2 = 0, s3 = 0, s4 = 0, s5 = 0, s6 = 0, s7 = 0;
        for (int k = from; k < from + GROUP; k++) {
            int i = (QuantizedMatrix.round(values[k] * factor) + STEPS) * TARGETS.length;
            s0 += TERMS[i];
            s1 += TERMS[i + 1];
            s2 += TERMS[i + 2];
            s3 += TERMS[i + 3];
            s4 += TERMS[i + 4];
            s5 += TERMS[i + 5];
            s6 += TERMS[i + 6];
            s7 += TERMS[i + 7];
        }
        long best = better(better(better(s0, s1), better(s2, s3)), better(better(s4, s5), better(s6, s7)));
        return (float) (best >> 32) / (int) best / factor;
    }

    /** Of two sums of terms (p, q), the one with the larger p² ÷ q, which leaves less error; the first if they are equal. */
    private static long better(long a, long b) {
        return (b >> 32) * (b >> 32) * (int) a > (a >> 32) * (a >> 32) * (int) b ? b : a;
    }

    private static int code(float doubled) {
        int floor = QuantizedMatrix.round(doubled - 0.5f);
        return CODES[Math.max(0, Math.min(255, floor + 128))];
    }
}
