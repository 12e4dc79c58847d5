package computer.autonet.ml.tensor.kernel;

import com.sun.management.ThreadMXBean;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.quantized.VectorInt4Levels;
import computer.autonet.ml.tensor.quantized.VectorRoundedInputs;
import java.lang.management.ManagementFactory;

/** Prints each vector kernel's name and the bytes that one call allocates once it is compiled. It needs {@code -Xbatch}. */
final class KernelAllocationProbe {
    private static final int CALLS = 200;

    /** Enough calls for C2 to compile a method without loops. */
    private static final int MAX_BATCHES = 40;

    private static final int DEPTH = 48;
    private static final int LENGTH = 512;

    private KernelAllocationProbe() {}

    public static void main(String[] args) {
        var kernels = new VectorKernels();
        var fewRows = new VectorFewRowsKernels();
        var pages = new VectorPageKernel();
        BlockUnpacker unpacker = VectorBlockUnpacker.create();
        float[] a = new float[1 << 16];
        float[] b = new float[a.length];
        float[] c = new float[a.length];
        int[] words = new int[a.length];
        MatrixView matrix = new FloatMatrix(DEPTH, unpacker.lanes(), new float[DEPTH * unpacker.lanes()]).view();
        measure("fourRows", () -> fewRows.fourRows(DEPTH, a, 0, words, words, c));
        measure("oneRow", () -> fewRows.oneRow(DEPTH, a, 0, words, words, words, words, c));
        measure("page", () -> pages.multiplyAdd(DEPTH, a, 0, DEPTH, b, 0, c, 0, LENGTH));
        measure("tile", () -> kernels.tile(DEPTH, a, b, c, 0, LENGTH));
        // AVX-512's kernels compile for any width, though their results then mean nothing.
        measure("fourByTwo", () -> VectorFewRowsKernels.fourByTwo(DEPTH, a, 0, words, words, c));
        measure("tallTile", () -> VectorTallTile.multiplyAdd(DEPTH, a, b, c, 0, LENGTH));
        var int8 = new VectorRoundedInputs(a, b);
        measure("int8Row", () -> int8.sumRow(0, words, c));
        measure("int8Widen", () -> VectorRoundedInputs.widen(words, c));
        measure("int8Scale", () -> int8.addScaled(0, 8, words, a, c));
        measure("int4Widen", () -> VectorInt4Levels.widen(words, c));
        measure("int4Row", () -> VectorInt4Levels.sumRow(a, 0, b, c));
        measure("pack", () -> kernels.pack(matrix, c));
        measure("exp", () -> kernels.exp(c, 0, LENGTH));
        measure("addTo", () -> kernels.addTo(a, 0, c, 0, LENGTH));
        measure("addProducts", () -> kernels.addProducts(a, 0, b, 0, c, 0, LENGTH));
        measure("max", () -> c[0] = kernels.max(a, 0, LENGTH));
        measure("maxTo", () -> kernels.maxTo(a, 0, c, 0, LENGTH));
        measure("shiftAndScale", () -> kernels.shiftAndScale(c, 0, LENGTH, 0, 1));
        measure("gelu", () -> kernels.gelu(a, b, c, 0, LENGTH));
        for (FrozenBlock.Format format : FrozenBlock.Format.values()) {
            var block = new FrozenBlock(format, words);
            measure("rows" + format, () -> unpacker.rowsToLanes(block, 0, unpacker.lanes(), 0, DEPTH, c, 0));
            measure("columns" + format, () -> unpacker.columnsToLanes(block, 0, unpacker.lanes(), c, 0));
        }
    }

    private static void measure(String name, Runnable kernel) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long bytes = Long.MAX_VALUE;
        for (int batch = 0; batch < MAX_BATCHES && bytes > 0; batch++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int call = 0; call < CALLS; call++) {
                kernel.run();
            }
            bytes = (threads.getCurrentThreadAllocatedBytes() - before) / CALLS;
        }
        System.out.println(name + " " + bytes);
    }
}
