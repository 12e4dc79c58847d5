package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.kernel.ScalarKernels.ROUNDER;
import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.INT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.SPECIES;
import static computer.autonet.ml.tensor.quantized.Int4Matrix.GROUP;
import static computer.autonet.ml.tensor.quantized.Int4Matrix.HALF_BLOCK;
import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * Decodes a group of an {@link Int4Matrix} to floats on the Vector API. Its table look-ups are slow on JDK 17, so a level is computed
 * from its signed code u, as the integer nearest to u (39/8 + 25/512 u²).
 */
public final class VectorInt4Levels {
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;

    /** The XOR of a signed code with the bits of this value gives their sum as a float. */
    private static final float BIAS = 0x1p23f + 8;

    private VectorInt4Levels() {}

    /** Writes the levels by column, and then by row. */
    public static void widen(int[] words, float[] panel) {
        var mask = INT.cast(IntVector.broadcast(INTS, 15));
        var exponent = INT.cast(IntVector.broadcast(INTS, Float.floatToRawIntBits(BIAS)));
        var bias = FLOAT.cast(FloatVector.broadcast(SPECIES, BIAS));
        var linear = FLOAT.cast(FloatVector.broadcast(SPECIES, 39f / 8));
        var cubic = FLOAT.cast(FloatVector.broadcast(SPECIES, 25f / 512));
        var rounder = FLOAT.cast(FloatVector.broadcast(SPECIES, ROUNDER));
        for (int i = 0; i < GROUP / 4 * HALF_BLOCK; i += LANES) {
            var word = INT.cast(IntVector.fromArray(INTS, words, HALF_BLOCK + i));
            int to = i / HALF_BLOCK * 4 * BLOCK_ROWS + i % HALF_BLOCK;
            for (int nibble = 0; nibble < 8; nibble++) {
                var code = FLOAT.cast(word.lanewise(LSHR, 4 * nibble)
                                .and(mask)
                                .lanewise(XOR, exponent)
                                .reinterpretAsFloats())
                        .sub(bias);
                code.mul(code)
                        .fma(cubic, linear)
                        .fma(code, rounder)
                        .sub(rounder)
                        .intoArray(panel, to + nibble * HALF_BLOCK);
            }
        }
    }

    /** The products of one row of inputs with a panel. */
    public static void sumRow(float[] inputs, int from, float[] panel, float[] sums) {
        for (int lane = 0; lane < HALF_BLOCK; lane += LANES) {
            var low = FLOAT.cast(FloatVector.broadcast(SPECIES, 0f));
            var high = low;
            for (int k = 0; k < GROUP; k++) {
                var x = FLOAT.cast(FloatVector.broadcast(SPECIES, inputs[from + k]));
                low = x.fma(FLOAT.cast(FloatVector.fromArray(SPECIES, panel, k * BLOCK_ROWS + lane)), low);
                high = x.fma(
                        FLOAT.cast(FloatVector.fromArray(SPECIES, panel, k * BLOCK_ROWS + HALF_BLOCK + lane)), high);
            }
            FLOAT.cast(low).intoArray(sums, lane);
            FLOAT.cast(high).intoArray(sums, HALF_BLOCK + lane);
        }
    }
}
