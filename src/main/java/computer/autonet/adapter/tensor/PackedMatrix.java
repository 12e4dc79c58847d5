package computer.autonet.adapter.tensor;

/**
 * The right operand of a matrix product, cut into panels that fit the L1 cache.
 *
 * @param panels by block of {@link Kernels#DEPTH} rows, then by block of {@link Kernels#tileColumns} columns; each is
 *     row-major and padded on the right with zeros
 */
record PackedMatrix(Kernels kernels, int rows, int columns, float[][][] panels) {
    static PackedMatrix of(MatrixView source, Kernels kernels) {
        int width = kernels.tileColumns();
        var panels = new float[Gemm.ceilDiv(source.rows(), Kernels.DEPTH)][Gemm.ceilDiv(source.columns(), width)][];
        for (int p = 0; p < panels.length; p++) {
            int depth = Math.min(Kernels.DEPTH, source.rows() - p * Kernels.DEPTH);
            for (int j = 0; j < panels[p].length; j++) {
                panels[p][j] = new float[depth * width];
                source.block(p * Kernels.DEPTH, j * width, depth, Math.min(width, source.columns() - j * width))
                        .copyTo(panels[p][j], width);
            }
        }
        return new PackedMatrix(kernels, source.rows(), source.columns(), panels);
    }
}
