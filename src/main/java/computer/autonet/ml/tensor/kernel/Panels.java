package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.MatrixView;
import org.jspecify.annotations.Nullable;

/**
 * The right operand of a matrix product, in panels that fit the L1 cache. A panel has up to {@link
 * Kernels#DEPTH} rows of {@link JavaKernels#tileColumns} values; columns past the matrix hold arbitrary values.
 *
 * @param cache all panels by row block and column block, or null if each is packed when it is needed
 */
record Panels(JavaKernels kernels, MatrixView source, float @Nullable [][][] cache) implements RightOperand {
    /** For an operand that is used once. */
    static Panels onDemand(JavaKernels kernels, MatrixView source) {
        return new Panels(kernels, source, null);
    }

    static Panels cached(JavaKernels kernels, MatrixView source) {
        Panels panels = onDemand(kernels, source);
        var cache = new float[panels.rowBlocks()][panels.columnBlocks()][];
        for (int p = 0; p < cache.length; p++) {
            for (int j = 0; j < cache[p].length; j++) {
                cache[p][j] = panels.get(p, j, new float[Kernels.DEPTH * kernels.tileColumns()]);
            }
        }
        return new Panels(kernels, source, cache);
    }

    @Override
    public void multiplyAdd(MatrixView a, MatrixView c, ParallelLoop loop) {
        Gemm.multiplyAdd(a, this, c, loop);
    }

    int rowBlocks() {
        return Gemm.ceilDiv(source.rows(), Kernels.DEPTH);
    }

    int columnBlocks() {
        return Gemm.ceilDiv(source.columns(), kernels.tileColumns());
    }

    int depth(int rowBlock) {
        return Math.min(Kernels.DEPTH, source.rows() - rowBlock * Kernels.DEPTH);
    }

    int width(int columnBlock) {
        return Math.min(kernels.tileColumns(), source.columns() - columnBlock * kernels.tileColumns());
    }

    /** A cached panel, or {@code buffer} after packing the panel into it. */
    float[] get(int rowBlock, int columnBlock, float[] buffer) {
        if (cache != null) {
            return cache[rowBlock][columnBlock];
        }
        kernels.pack(
                source.block(
                        rowBlock * Kernels.DEPTH,
                        columnBlock * kernels.tileColumns(),
                        depth(rowBlock),
                        width(columnBlock)),
                buffer);
        return buffer;
    }
}
