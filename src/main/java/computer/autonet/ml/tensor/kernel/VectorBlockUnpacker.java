package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.FrozenBlock.HIGH_HALF;
import static computer.autonet.ml.tensor.FrozenBlock.PAIRS;
import static computer.autonet.ml.tensor.FrozenBlock.ROWS;
import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.INT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;

import computer.autonet.ml.tensor.FrozenBlock;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link BlockUnpacker} on the Vector API, for the panels of {@link VectorKernels}. */
final class VectorBlockUnpacker extends BlockUnpacker {
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;

    private VectorBlockUnpacker() {
        super(LANES);
    }

    static BlockUnpacker create() {
        return LANES <= PAIRS ? new VectorBlockUnpacker() : new BlockUnpacker(LANES);
    }

    /** Fills all lanes, whatever the count: a block is padded to whole vectors. */
    @Override
    void rowsToLanes(FrozenBlock block, int row, int count, int column, int depth, float[] panel, int offset) {
        if (block.format() == FrozenBlock.Format.F32) {
            copyWords(block.words(), column * ROWS + row, depth, panel, offset);
            return;
        }
        copyHalves(block.words(), column * PAIRS + row % PAIRS, row < PAIRS ? 16 : 0, depth, panel, offset);
        if (block.format() == FrozenBlock.Format.F16) {
            widenF16(panel, offset, offset + depth * LANES);
        }
    }

    private static void copyWords(int[] words, int from, int depth, float[] panel, int to) {
        for (int p = 0; p < depth; p++) {
            FLOAT.cast(INT.cast(IntVector.fromArray(INTS, words, from + p * ROWS))
                            .reinterpretAsFloats())
                    .intoArray(panel, to + p * LANES);
        }
    }

    private static void copyHalves(int[] words, int from, int shift, int depth, float[] panel, int to) {
        for (int p = 0; p < depth; p++) {
            FLOAT.cast(INT.cast(IntVector.fromArray(INTS, words, from + p * PAIRS))
                            .lanewise(VectorOperators.LSHL, shift)
                            .and(HIGH_HALF)
                            .reinterpretAsFloats())
                    .intoArray(panel, to + p * LANES);
        }
    }

    @Override
    void columnsToLanes(FrozenBlock block, int column, int count, float[] panel, int offset) {
        if (count < LANES) {
            super.columnsToLanes(block, column, count, panel, offset);
        } else if (block.format() == FrozenBlock.Format.F32) {
            gatherWords(block.words(), column * ROWS, panel, offset);
        } else {
            gatherHalves(block.words(), column * PAIRS, panel, offset);
            if (block.format() == FrozenBlock.Format.F16) {
                widenF16(panel, offset, offset + ROWS * LANES);
            }
        }
    }

    /** Scalar, because the Vector API's gather makes vectors of its own, which it allocates unless C2 has their profile. */
    private static void gatherWords(int[] words, int from, float[] panel, int to) {
        for (int row = 0; row < ROWS; row++) {
            for (int lane = 0; lane < LANES; lane++) {
                panel[to + row * LANES + lane] = Float.intBitsToFloat(words[from + row + lane * ROWS]);
            }
        }
    }

    private static void gatherHalves(int[] words, int from, float[] panel, int to) {
        for (int row = 0; row < PAIRS; row++) {
            for (int lane = 0; lane < LANES; lane++) {
                int pair = words[from + row + lane * PAIRS];
                panel[to + row * LANES + lane] = Float.intBitsToFloat(pair << 16);
                panel[to + (PAIRS + row) * LANES + lane] = Float.intBitsToFloat(pair & HIGH_HALF);
            }
        }
    }

    /** Replaces words with an F16 value in their high half by that value, as {@link FrozenBlock} does. */
    private static void widenF16(float[] panel, int from, int to) {
        for (int i = from; i < to; i += LANES) {
            var word = INT.cast(FLOAT.cast(FloatVector.fromArray(VectorKernels.SPECIES, panel, i))
                    .reinterpretAsInts());
            var normal = word.lanewise(VectorOperators.LSHR, 3)
                    .and(FrozenBlock.F16_MAGNITUDE)
                    .add(FrozenBlock.F16_REBIAS);
            var subnormal = FLOAT.cast(normal.reinterpretAsFloats()).fma(2f, -FrozenBlock.F16_MIN_NORMAL);
            FLOAT.cast(INT.cast(subnormal.reinterpretAsInts())
                            .min(normal)
                            .or(word.and(Integer.MIN_VALUE))
                            .reinterpretAsFloats())
                    .intoArray(panel, i);
        }
    }
}
