package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.SPECIES;

import jdk.incubator.vector.FloatVector;

/** {@link PageKernel} on the Vector API, two vectors of columns at a time. */
public final class VectorPageKernel extends PageKernel {
    @Override
    void multiplyAdd(
            int depth, float[] a, int aFrom, int aStride, float[] b, int bFrom, float[] c, int cFrom, int cStride) {
        for (int j = 0; j < COLUMNS; j += 2 * LANES) {
            twoVectors(depth, a, aFrom, aStride, b, bFrom + j, c, cFrom + j, cStride);
        }
    }

    private static void twoVectors(
            int depth, float[] a, int aFrom, int aStride, float[] b, int bFrom, float[] c, int cFrom, int cStride) {
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + LANES));
        var c10 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + cStride));
        var c11 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + cStride + LANES));
        var c20 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + 2 * cStride));
        var c21 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + 2 * cStride + LANES));
        var c30 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + 3 * cStride));
        var c31 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, cFrom + 3 * cStride + LANES));
        for (int p = 0; p < depth; p++) {
            var b0 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, bFrom + p * COLUMNS));
            var b1 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, bFrom + LANES + p * COLUMNS));
            var a0 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[aFrom + p]));
            c00 = a0.fma(b0, c00);
            c01 = a0.fma(b1, c01);
            var a1 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[aFrom + aStride + p]));
            c10 = a1.fma(b0, c10);
            c11 = a1.fma(b1, c11);
            var a2 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[aFrom + 2 * aStride + p]));
            c20 = a2.fma(b0, c20);
            c21 = a2.fma(b1, c21);
            var a3 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[aFrom + 3 * aStride + p]));
            c30 = a3.fma(b0, c30);
            c31 = a3.fma(b1, c31);
        }
        FLOAT.cast(c00).intoArray(c, cFrom);
        FLOAT.cast(c01).intoArray(c, cFrom + LANES);
        FLOAT.cast(c10).intoArray(c, cFrom + cStride);
        FLOAT.cast(c11).intoArray(c, cFrom + cStride + LANES);
        FLOAT.cast(c20).intoArray(c, cFrom + 2 * cStride);
        FLOAT.cast(c21).intoArray(c, cFrom + 2 * cStride + LANES);
        FLOAT.cast(c30).intoArray(c, cFrom + 3 * cStride);
        FLOAT.cast(c31).intoArray(c, cFrom + 3 * cStride + LANES);
    }
}
