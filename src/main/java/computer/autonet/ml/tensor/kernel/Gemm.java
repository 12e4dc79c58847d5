package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.MatrixView;

/**
 * Matrix multiplication, {@code C += A B} (KERNEL-01). Each element is one chain of fused multiply-adds in ascending
 * order of the inner index, so tiles, cache blocks and threads decide only where a chain runs.
 *
 * <p>The blocking follows Goto and van de Geijn, "Anatomy of High-Performance Matrix Multiplication" (2008).
 */
public final class Gemm {
    /** Rows of A that stay in the L2 cache together; a multiple of every tile height. */
    private static final int BLOCK_ROWS = 264;

    private static final ThreadLocal<Gemm> SCRATCH = ThreadLocal.withInitial(Gemm::new);

    /** One array per tile, so that the kernel needs no offset. */
    private float[][] block = new float[0][];

    private int tileRows;
    private float[] panelBuffer = new float[0];
    private float[] edge = new float[0];

    private Gemm() {}

    public static int ceilDiv(int dividend, int divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /** The rows of {@code c} must be contiguous. */
    static void multiplyAdd(MatrixView a, Panels b, MatrixView c, ParallelLoop loop) {
        RightOperand.checkShapes(a, b.source().rows(), b.source().columns(), c);
        int panels = b.columnBlocks();
        long cost = (long) a.rows() * b.source().rows() * panels * b.kernels().tileColumns() / 8;
        if (a.rows() >= b.source().columns()) {
            loop.run(
                    a.rows(),
                    cost,
                    (from, to) -> SCRATCH.get()
                            .multiplyPanels(
                                    a.block(from, 0, to - from, a.columns()),
                                    b,
                                    c.block(from, 0, to - from, c.columns()),
                                    0,
                                    panels));
        } else {
            loop.run(panels, cost, (from, to) -> SCRATCH.get().multiplyPanels(a, b, c, from, to));
        }
    }

    private void multiplyPanels(MatrixView a, Panels b, MatrixView c, int fromPanel, int toPanel) {
        JavaKernels kernels = b.kernels();
        int width = kernels.tileColumns();
        if (tileRows != kernels.tileRows()) {
            tileRows = kernels.tileRows();
            block = new float[BLOCK_ROWS / tileRows][tileRows * Kernels.DEPTH];
        }
        if (edge.length < BLOCK_ROWS * width) {
            edge = new float[BLOCK_ROWS * width];
            panelBuffer = new float[Kernels.DEPTH * width];
        }
        int evenRows = ceilDiv(a.rows(), ceilDiv(a.rows(), BLOCK_ROWS));
        int blockRows = ceilDiv(evenRows, tileRows) * tileRows;
        for (int i = 0; i < a.rows(); i += blockRows) {
            int rows = Math.min(blockRows, a.rows() - i);
            for (int p = 0; p < b.rowBlocks(); p++) {
                int depth = b.depth(p);
                packRows(a.block(i, p * Kernels.DEPTH, rows, depth));
                for (int j = fromPanel; j < toPanel; j++) {
                    multiplyPanel(kernels, depth, b.get(p, j, panelBuffer), c.block(i, j * width, rows, b.width(j)));
                }
            }
        }
    }

    private void packRows(MatrixView a) {
        for (int i = 0; i < a.rows(); i += tileRows) {
            a.block(i, 0, Math.min(tileRows, a.rows() - i), a.columns()).copyTo(block[i / tileRows], Kernels.DEPTH);
        }
    }

    private void multiplyPanel(JavaKernels kernels, int depth, float[] panel, MatrixView c) {

        int width = kernels.tileColumns();
        int i = 0;
        for (; c.columns() == width && i + tileRows <= c.rows(); i += tileRows) {
            kernels.tile(depth, block[i / tileRows], panel, c.values(), c.index(i, 0), c.rowStride());
        }
        if (i == c.rows()) {
            return;
        }
        // Partial tiles are computed in a buffer; its surplus rows and columns are discarded.

        MatrixView rest = c.block(i, 0, c.rows() - i, c.columns());
        rest.copyTo(edge, width);
        for (int r = 0; r < rest.rows(); r += tileRows) {
            kernels.tile(depth, block[(i + r) / tileRows], panel, edge, r * width, width);
        }
        for (int r = 0; r < rest.rows(); r++) {
            System.arraycopy(edge, r * width, rest.values(), rest.index(r, 0), rest.columns());
        }
    }
}
