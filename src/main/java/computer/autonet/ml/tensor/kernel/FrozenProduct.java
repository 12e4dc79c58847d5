package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;

/**
 * A product with a {@link FrozenMatrix} as its right operand (KERNEL-01). Each panel is widened from the matrix's blocks into a buffer
 * in the L1 cache just before it is used, so neither direction needs a copy of its own.
 */
public final class FrozenProduct implements RightOperand.Frozen {
    /** A multiple of {@link FrozenBlock#ROWS}. */
    private static final int DEPTH = Kernels.DEPTH;

    /** The left operand is copied in blocks of this many rows, a multiple of every tile height, by this many panels. */
    private static final int BLOCK_ROWS = 264;

    private static final int BLOCK_PANELS = 3;

    /** Longer rows of the result, such as those of a vocabulary, would miss the cache in every tile. */
    private static final int MAX_IN_PLACE_COLUMNS = 4_096;

    private static final ThreadLocal<Scratch> SCRATCH = new ThreadLocal<>();

    /** A matrix that need not be stored as one. */
    public interface LeftOperand {
        int columns();

        /** Copies {@code count} values of each row, from {@code column} on, to the rows of a tile. */
        void copy(int firstRow, int rows, int column, int count, float[] tile);
    }

    private record Dense(MatrixView matrix) implements LeftOperand {
        @Override
        public int columns() {
            return matrix.columns();
        }

        @Override
        public void copy(int firstRow, int rows, int column, int count, float[] tile) {
            matrix.block(firstRow, column, rows, count).copyTo(tile, DEPTH);
        }
    }

    /** One thread's buffers: the left operand's tiles by panel and row, a panel, and a column of results. */
    private record Scratch(int tileRows, int width, float[][][] left, float[] panel, float[] sums) {}

    private final JavaKernels kernels;
    private final BlockUnpacker unpacker;
    private final FrozenMatrix weight;
    private final boolean transposed;
    private final int tileRows;
    private final int width;

    private FrozenProduct(JavaKernels kernels, FrozenMatrix weight, boolean transposed) {
        this.kernels = kernels;
        this.unpacker = BlockUnpacker.of(kernels);
        this.weight = weight;
        this.transposed = transposed;
        this.tileRows = kernels.tileRows();
        this.width = kernels.tileColumns();
    }

    /** The right operand is the weight's transpose. */
    static FrozenProduct forward(JavaKernels kernels, FrozenMatrix weight) {
        return new FrozenProduct(kernels, weight, true);
    }

    /** The right operand is the weight. */
    static FrozenProduct backward(JavaKernels kernels, FrozenMatrix weight) {
        return new FrozenProduct(kernels, weight, false);
    }

    @Override
    public void multiplyAdd(MatrixView a, MatrixView c, ParallelLoop loop) {
        multiplyAdd(new Dense(a), c, loop);
    }

    @Override
    public void multiplyAdd(LeftOperand a, MatrixView c, ParallelLoop loop) {
        int panels = Gemm.ceilDiv(c.columns(), width);
        long cost = (long) Math.max(tileRows, c.rows()) * a.columns() * c.columns() / 8;
        if (c.rows() > c.columns()) {
            loop.run(c.rows(), cost, (from, to) -> multiplyBlocks(a, c, from, to, 0, panels));
        } else {
            loop.run(panels, cost, (from, to) -> multiplyBlocks(a, c, 0, c.rows(), from, to));
        }
    }

    /** The blocks of rows are of even height, because each widens all panels again. */
    private void multiplyBlocks(LeftOperand a, MatrixView c, int fromRow, int toRow, int fromPanel, int toPanel) {
        int tiles = Gemm.ceilDiv(toRow - fromRow, tileRows);
        int blockRows = tileRows * Gemm.ceilDiv(tiles, Gemm.ceilDiv(toRow - fromRow, BLOCK_ROWS));
        for (int i = fromRow; i < toRow; i += blockRows) {
            multiplyRows(a, i, c.block(i, 0, Math.min(blockRows, toRow - i), c.columns()), fromPanel, toPanel);
        }
    }

    /** Partial tiles, and all tiles of long rows, are summed in a contiguous buffer. */
    private void multiplyRows(LeftOperand a, int firstRow, MatrixView c, int from, int to) {
        Scratch scratch = scratch();
        int tiles = Gemm.ceilDiv(c.rows(), tileRows);
        var sums = new MatrixView(scratch.sums, 0, tiles * tileRows, width, width, 1);
        int depthPanels = Gemm.ceilDiv(a.columns(), DEPTH);
        for (int first = 0; first < depthPanels; first += BLOCK_PANELS) {
            int end = Math.min(depthPanels, first + BLOCK_PANELS);
            for (int p = first; p < end; p++) {
                copyTiles(a, firstRow, c.rows(), p, scratch.left[p - first]);
            }
            for (int j = from; j < to; j++) {
                int columns = Math.min(width, c.columns() - j * width);
                int inPlace = columns == width && c.columns() <= MAX_IN_PLACE_COLUMNS ? c.rows() / tileRows : 0;
                MatrixView whole = c.block(0, j * width, inPlace * tileRows, columns);
                MatrixView rest = c.block(whole.rows(), j * width, c.rows() - whole.rows(), columns);
                rest.copyTo(sums.values(), width);
                for (int p = first; p < end; p++) {
                    int depth = depth(a, p);
                    unpack(p * DEPTH, depth, j * width, columns, scratch.panel);
                    multiplyTiles(depth, scratch.left[p - first], 0, inPlace, scratch.panel, whole);
                    multiplyTiles(depth, scratch.left[p - first], inPlace, tiles, scratch.panel, sums);
                }
                copyBack(sums.values(), rest);
            }
        }
    }

    private Scratch scratch() {
        Scratch scratch = SCRATCH.get();
        if (scratch == null || scratch.tileRows != tileRows || scratch.width != width) {
            scratch = new Scratch(
                    tileRows,
                    width,
                    new float[BLOCK_PANELS][BLOCK_ROWS / tileRows][tileRows * DEPTH],
                    new float[DEPTH * width],
                    new float[BLOCK_ROWS * width]);
            SCRATCH.set(scratch);
        }
        return scratch;
    }

    private static int depth(LeftOperand a, int rowBlock) {
        return Math.min(DEPTH, a.columns() - rowBlock * DEPTH);
    }

    private void copyTiles(LeftOperand a, int firstRow, int rows, int rowBlock, float[][] tiles) {
        int depth = depth(a, rowBlock);
        for (int i = 0; i < rows; i += tileRows) {
            a.copy(firstRow + i, Math.min(tileRows, rows - i), rowBlock * DEPTH, depth, tiles[i / tileRows]);
        }
    }

    /** Fills a panel with {@code depth} rows and {@code columns} columns of the right operand, strip by strip. */
    private void unpack(int firstRow, int depth, int firstColumn, int columns, float[] panel) {
        int lanes = unpacker.lanes();
        for (int done = 0; done < columns; done += lanes) {
            int column = firstColumn + done;
            int count = Math.min(lanes, columns - done);
            if (transposed) {
                FrozenBlock block = weight.block(column / FrozenBlock.ROWS);
                unpacker.rowsToLanes(block, column % FrozenBlock.ROWS, count, firstRow, depth, panel, done * DEPTH);
                continue;
            }
            for (int p = 0; p < depth; p += FrozenBlock.ROWS) {
                FrozenBlock block = weight.block((firstRow + p) / FrozenBlock.ROWS);
                unpacker.columnsToLanes(block, column, count, panel, done * DEPTH + p * lanes);
            }
        }
    }

    private void multiplyTiles(int depth, float[][] left, int from, int to, float[] panel, MatrixView c) {
        for (int tile = from; tile < to; tile++) {
            kernels.tile(depth, left[tile], panel, c.values(), c.index((tile - from) * tileRows, 0), c.rowStride());
        }
    }

    private void copyBack(float[] sums, MatrixView c) {
        for (int i = 0; i < c.rows(); i++) {
            System.arraycopy(sums, i * width, c.values(), c.index(i, 0), c.columns());
        }
    }
}
