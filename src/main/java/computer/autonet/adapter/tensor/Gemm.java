package computer.autonet.adapter.tensor;

/**
 * Matrix multiplication, {@code C += A B} (KERNEL-01). Each element is one chain of fused multiply-adds in ascending
 * order of the inner index, so tiles, cache blocks and threads decide only where a chain runs.
 *
 * <p>The blocking follows Goto and van de Geijn, "Anatomy of High-Performance Matrix Multiplication" (2008).
 */
final class Gemm {
    /** Rows of A that stay in the L2 cache together; a multiple of every tile height. */
    private static final int BLOCK_ROWS = 264;

    private static final ThreadLocal<Gemm> SCRATCH = ThreadLocal.withInitial(Gemm::new);

    private final float[] block = new float[BLOCK_ROWS * Kernels.DEPTH];
    private float[] edge = new float[0];

    private Gemm() {}

    static int ceilDiv(int dividend, int divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /** The rows of {@code c} must be contiguous. */
    static void multiplyAdd(MatrixView a, PackedMatrix b, MatrixView c, ParallelLoop loop) {
        if (a.columns() != b.rows() || a.rows() != c.rows() || b.columns() != c.columns()) {
            throw new IllegalArgumentException("cannot multiply %d x %d by %d x %d into %d x %d"
                    .formatted(a.rows(), a.columns(), b.rows(), b.columns(), c.rows(), c.columns()));
        }
        int panels = b.panels()[0].length;
        long cost = (long) a.rows() * b.rows() * panels * b.kernels().tileColumns() / 8;
        if (a.rows() >= b.columns()) {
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

    private void multiplyPanels(MatrixView a, PackedMatrix b, MatrixView c, int fromPanel, int toPanel) {
        Kernels kernels = b.kernels();
        int width = kernels.tileColumns();
        int evenRows = ceilDiv(a.rows(), ceilDiv(a.rows(), BLOCK_ROWS));
        int blockRows = ceilDiv(evenRows, kernels.tileRows()) * kernels.tileRows();
        for (int i = 0; i < a.rows(); i += blockRows) {
            int rows = Math.min(blockRows, a.rows() - i);
            for (int p = 0; p < b.panels().length; p++) {
                int depth = Math.min(Kernels.DEPTH, b.rows() - p * Kernels.DEPTH);
                a.block(i, p * Kernels.DEPTH, rows, depth).copyTo(block, Kernels.DEPTH);
                for (int j = fromPanel; j < toPanel; j++) {
                    int columns = Math.min(width, b.columns() - j * width);
                    multiplyPanel(kernels, depth, b.panels()[p][j], c.block(i, j * width, rows, columns));
                }
            }
        }
    }

    private void multiplyPanel(Kernels kernels, int depth, float[] panel, MatrixView c) {
        int height = kernels.tileRows();
        int width = kernels.tileColumns();
        int i = 0;
        for (; c.columns() == width && i + height <= c.rows(); i += height) {
            kernels.tile(depth, block, i * Kernels.DEPTH, panel, c.values(), c.index(i, 0), c.rowStride());
        }
        if (i == c.rows()) {
            return;
        }
        // Partial tiles are computed in a buffer; its surplus rows and columns are discarded.
        if (edge.length < BLOCK_ROWS * width) {
            edge = new float[BLOCK_ROWS * width];
        }
        MatrixView rest = c.block(i, 0, c.rows() - i, c.columns());
        rest.copyTo(edge, width);
        for (int r = 0; r < rest.rows(); r += height) {
            kernels.tile(depth, block, (i + r) * Kernels.DEPTH, panel, edge, r * width, width);
        }
        for (int r = 0; r < rest.rows(); r++) {
            System.arraycopy(edge, r * width, rest.values(), rest.index(r, 0), rest.columns());
        }
    }
}
