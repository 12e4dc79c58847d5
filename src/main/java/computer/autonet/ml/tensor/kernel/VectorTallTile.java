package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.Kernels.DEPTH;
import static computer.autonet.ml.tensor.kernel.VectorKernels.FLOAT;
import static computer.autonet.ml.tensor.kernel.VectorKernels.LANES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.SPECIES;
import static computer.autonet.ml.tensor.kernel.VectorKernels.STRIP;

import jdk.incubator.vector.FloatVector;

/**
 * {@link Kernels#tile} for AVX-512's 32 registers: eight rows by two vectors. Java arrays are not aligned, so most 512-bit loads
 * cross a cache line; a tall tile needs few of them. Its panel also fits a 32 KiB L1 cache, and its width divides common layer sizes.
 */
final class VectorTallTile {
    static final int ROWS = 8;
    static final int STRIPS = 2;

    private VectorTallTile() {}

    static void multiplyAdd(int depth, float[] a, float[] b, float[] c, int offset, int stride) {
        var c00 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset));
        var c01 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + LANES));
        var c10 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + stride));
        var c11 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + stride + LANES));
        var c20 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 2 * stride));
        var c21 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 2 * stride + LANES));
        var c30 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 3 * stride));
        var c31 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 3 * stride + LANES));
        var c40 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 4 * stride));
        var c41 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 4 * stride + LANES));
        var c50 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 5 * stride));
        var c51 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 5 * stride + LANES));
        var c60 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 6 * stride));
        var c61 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 6 * stride + LANES));
        var c70 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 7 * stride));
        var c71 = FLOAT.cast(FloatVector.fromArray(SPECIES, c, offset + 7 * stride + LANES));
        for (int p = 0; p < depth; p++) {
            var b0 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, p * LANES));
            var b1 = FLOAT.cast(FloatVector.fromArray(SPECIES, b, p * LANES + STRIP));
            var a0 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[p]));
            c00 = a0.fma(b0, c00);
            c01 = a0.fma(b1, c01);
            var a1 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[DEPTH + p]));
            c10 = a1.fma(b0, c10);
            c11 = a1.fma(b1, c11);
            var a2 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[2 * DEPTH + p]));
            c20 = a2.fma(b0, c20);
            c21 = a2.fma(b1, c21);
            var a3 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[3 * DEPTH + p]));
            c30 = a3.fma(b0, c30);
            c31 = a3.fma(b1, c31);
            var a4 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[4 * DEPTH + p]));
            c40 = a4.fma(b0, c40);
            c41 = a4.fma(b1, c41);
            var a5 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[5 * DEPTH + p]));
            c50 = a5.fma(b0, c50);
            c51 = a5.fma(b1, c51);
            var a6 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[6 * DEPTH + p]));
            c60 = a6.fma(b0, c60);
            c61 = a6.fma(b1, c61);
            var a7 = FLOAT.cast(FloatVector.broadcast(SPECIES, a[7 * DEPTH + p]));
            c70 = a7.fma(b0, c70);
            c71 = a7.fma(b1, c71);
        }
        FLOAT.cast(c00).intoArray(c, offset);
        FLOAT.cast(c01).intoArray(c, offset + LANES);
        FLOAT.cast(c10).intoArray(c, offset + stride);
        FLOAT.cast(c11).intoArray(c, offset + stride + LANES);
        FLOAT.cast(c20).intoArray(c, offset + 2 * stride);
        FLOAT.cast(c21).intoArray(c, offset + 2 * stride + LANES);
        FLOAT.cast(c30).intoArray(c, offset + 3 * stride);
        FLOAT.cast(c31).intoArray(c, offset + 3 * stride + LANES);
        FLOAT.cast(c40).intoArray(c, offset + 4 * stride);
        FLOAT.cast(c41).intoArray(c, offset + 4 * stride + LANES);
        FLOAT.cast(c50).intoArray(c, offset + 5 * stride);
        FLOAT.cast(c51).intoArray(c, offset + 5 * stride + LANES);
        FLOAT.cast(c60).intoArray(c, offset + 6 * stride);
        FLOAT.cast(c61).intoArray(c, offset + 6 * stride + LANES);
        FLOAT.cast(c70).intoArray(c, offset + 7 * stride);
        FLOAT.cast(c71).intoArray(c, offset + 7 * stride + LANES);
    }
}
