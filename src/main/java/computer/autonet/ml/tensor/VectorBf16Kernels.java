package computer.autonet.ml.tensor;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link Bf16Kernels} on the Vector API, for the panels of {@link VectorKernels}. */
final class VectorBf16Kernels extends Bf16Kernels {
    private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
    private static final VectorSpecies<Integer> INTS = IntVector.SPECIES_PREFERRED;
    private static final int LANES = FLOATS.length();
    private static final int STRIP = Kernels.DEPTH / 2 * LANES;
    private static final boolean THIRD_STRIP = VectorKernels.STRIPS == 3;

    VectorBf16Kernels() {
        super(LANES);
    }

    @Override
    void widen(int[] pairs, float[] panel) {
        for (int i = 0; i < pairs.length; i += LANES) {
            var pair = IntVector.fromArray(INTS, pairs, i);
            pair.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats().intoArray(panel, 2 * i);
            pair.and(HIGH_HALF).reinterpretAsFloats().intoArray(panel, 2 * i + LANES);
        }
    }

    @Override
    void multiplyRow(int depth, float[] a, int aOffset, int[] b, float[] c, int cOffset) {
        var high = IntVector.broadcast(INTS, HIGH_HALF);
        var c0 = FloatVector.fromArray(FLOATS, c, cOffset);
        var c1 = FloatVector.fromArray(FLOATS, c, cOffset + LANES);
        var c2 = THIRD_STRIP ? FloatVector.fromArray(FLOATS, c, cOffset + 2 * LANES) : FloatVector.zero(FLOATS);
        for (int p = 0; p < depth / 2; p++) {
            var even = FloatVector.broadcast(FLOATS, a[aOffset + 2 * p]);
            var odd = FloatVector.broadcast(FLOATS, a[aOffset + 2 * p + 1]);
            var b0 = IntVector.fromArray(INTS, b, p * LANES);
            var b1 = IntVector.fromArray(INTS, b, p * LANES + STRIP);
            c0 = even.fma(b0.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats(), c0);
            c1 = even.fma(b1.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats(), c1);
            c0 = odd.fma(b0.and(high).reinterpretAsFloats(), c0);
            c1 = odd.fma(b1.and(high).reinterpretAsFloats(), c1);
            if (THIRD_STRIP) {
                var b2 = IntVector.fromArray(INTS, b, p * LANES + 2 * STRIP);
                c2 = even.fma(b2.lanewise(VectorOperators.LSHL, 16).reinterpretAsFloats(), c2);
                c2 = odd.fma(b2.and(high).reinterpretAsFloats(), c2);
            }
        }
        c0.intoArray(c, cOffset);
        c1.intoArray(c, cOffset + LANES);
        if (THIRD_STRIP) {
            c2.intoArray(c, cOffset + 2 * LANES);
        }
    }
}
