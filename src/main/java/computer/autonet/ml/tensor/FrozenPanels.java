package computer.autonet.ml.tensor;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A {@link FrozenMatrix} packed as the right operand of a product (KERNEL-01). A panel whose values are all exact in BF16 is
 * kept in 16 bits, which halves both the heap and the memory traffic that limits generation.
 */
final class FrozenPanels {
    private static final int DEPTH = Kernels.DEPTH;

    /** The left operand is copied in blocks of this many rows, a multiple of every tile height, by this many panels. */
    private static final int BLOCK_ROWS = 264;

    private static final int BLOCK_PANELS = 3;

    /** Longer rows of the result, such as those of a vocabulary, would miss the cache in every tile. */
    private static final int MAX_IN_PLACE_COLUMNS = 4_096;

    private static final ThreadLocal<float[][][]> LEFT_BLOCK =
            ThreadLocal.withInitial(() -> new float[BLOCK_PANELS][0][]);

    /** A matrix that need not be stored as one. */
    interface LeftOperand {
        int columns();

        /** Copies {@code count} values of each row, from {@code column} on, to the rows of a tile. */
        void copy(int firstRow, int rows, int column, int count, float[] tile);
    }

    private record Dense(FloatMatrix matrix) implements LeftOperand {
        @Override
        public int columns() {
            return matrix.columns();
        }

        @Override
        public void copy(int firstRow, int rows, int column, int count, float[] tile) {
            matrix.view().block(firstRow, column, rows, count).copyTo(tile, DEPTH);
        }
    }

    private final Kernels kernels;
    private final Bf16Kernels bf16;
    private final int tileRows;
    private final int width;

    /** By column block and row block: a {@code float[]}, or its narrow form as an {@code int[]}. */
    private final Object[][] panels;

    private boolean allNarrow = true;

    FrozenPanels(Kernels kernels, FrozenMatrix matrix, boolean transposed) {
        this.kernels = kernels;
        this.bf16 = Bf16Kernels.of(kernels);
        this.tileRows = kernels.tileRows();
        this.width = kernels.tileColumns();
        this.panels = new Object[Gemm.ceilDiv(transposed ? matrix.rows() : matrix.columns(), width)]
                [Gemm.ceilDiv(transposed ? matrix.columns() : matrix.rows(), DEPTH)];
        int bandRows = transposed ? width : DEPTH;
        float[] buffer = new float[DEPTH * width];
        for (int band = 0; band * bandRows < matrix.rows(); band++) {
            MatrixView rows = matrix.select(
                            IntStream.range(band * bandRows, Math.min(matrix.rows(), (band + 1) * bandRows))
                                    .toArray())
                    .view();
            Panels source = Panels.onDemand(kernels, transposed ? rows.transpose() : rows);
            for (int j = 0; j < source.columnBlocks(); j++) {
                for (int p = 0; p < source.rowBlocks(); p++) {
                    panels[transposed ? band : j][transposed ? p : band] = compact(source.get(p, j, buffer));
                }
            }
        }
    }

    private Object compact(float[] panel) {
        int bits = 0;
        for (float value : panel) {
            bits |= Float.floatToRawIntBits(value);
        }
        if ((bits & ~Bf16Kernels.HIGH_HALF) != 0) {
            allNarrow = false;
            return panel.clone();
        }
        int[] pairs = new int[panel.length / 2];
        bf16.narrow(panel, pairs);
        return pairs;
    }

    Kernels kernels() {
        return kernels;
    }

    /** {@code c += a B}, where B is this matrix. */
    void multiplyAdd(FloatMatrix a, FloatMatrix c, ParallelLoop loop) {
        if (a.rows() == 1 && allNarrow && a.columns() % 2 == 0) {
            float[] padded = Arrays.copyOf(c.values(), panels.length * width);
            loop.run(panels.length, cost(a.columns(), c), (from, to) -> multiplyRow(a.values(), padded, from, to));
            System.arraycopy(padded, 0, c.values(), 0, c.columns());
            return;
        }
        multiplyAdd(new Dense(a), c, loop);
    }

    void multiplyAdd(LeftOperand a, FloatMatrix c, ParallelLoop loop) {
        long cost = cost(a.columns(), c);
        if (c.rows() > c.columns()) {
            loop.run(c.rows(), cost, (from, to) -> multiplyBlocks(a, c, from, to, 0, panels.length));
        } else {
            loop.run(panels.length, cost, (from, to) -> multiplyBlocks(a, c, 0, c.rows(), from, to));
        }
    }

    private long cost(int depth, FloatMatrix c) {
        return (long) Math.max(tileRows, c.rows()) * depth * c.columns() / 8;
    }

    private void multiplyBlocks(LeftOperand a, FloatMatrix c, int fromRow, int toRow, int fromPanel, int toPanel) {
        for (int i = fromRow; i < toRow; i += BLOCK_ROWS) {
            int rows = Math.min(BLOCK_ROWS, toRow - i);
            multiplyRows(a, i, c.view().block(i, 0, rows, c.columns()), fromPanel, toPanel);
        }
    }

    private void multiplyRow(float[] a, float[] c, int from, int to) {
        for (int j = from; j < to; j++) {
            for (int p = 0; p < panels[j].length; p++) {
                bf16.multiplyRow(
                        Math.min(DEPTH, a.length - p * DEPTH), a, p * DEPTH, (int[]) panels[j][p], c, j * width);
            }
        }
    }

    /** Partial tiles, and all tiles of long rows, are summed in a contiguous buffer. */
    private void multiplyRows(LeftOperand a, int firstRow, MatrixView c, int from, int to) {
        float[][][] left = leftBlock();
        int tiles = Gemm.ceilDiv(c.rows(), tileRows);
        MatrixView sums = FloatMatrix.zeros(tiles * tileRows, width).view();
        float[] buffer = new float[DEPTH * width];
        for (int first = 0; first < panels[0].length; first += BLOCK_PANELS) {
            int end = Math.min(panels[0].length, first + BLOCK_PANELS);
            for (int p = first; p < end; p++) {
                copyTiles(a, firstRow, c.rows(), p, left[p - first]);
            }
            for (int j = from; j < to; j++) {
                int columns = Math.min(width, c.columns() - j * width);
                int inPlace = columns == width && c.columns() <= MAX_IN_PLACE_COLUMNS ? c.rows() / tileRows : 0;
                MatrixView whole = c.block(0, j * width, inPlace * tileRows, columns);
                MatrixView rest = c.block(whole.rows(), j * width, c.rows() - whole.rows(), columns);
                rest.copyTo(sums.values(), width);
                for (int p = first; p < end; p++) {
                    float[] panel = widened(panels[j][p], buffer);
                    multiplyTiles(depth(a, p), left[p - first], 0, inPlace, panel, whole);
                    multiplyTiles(depth(a, p), left[p - first], inPlace, tiles, panel, sums);
                }
                copyBack(sums.values(), rest);
            }
        }
    }

    private float[][][] leftBlock() {
        if (LEFT_BLOCK.get()[0].length != BLOCK_ROWS / tileRows) {
            LEFT_BLOCK.set(new float[BLOCK_PANELS][BLOCK_ROWS / tileRows][tileRows * DEPTH]);
        }
        return LEFT_BLOCK.get();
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

    private float[] widened(Object panel, float[] buffer) {
        if (panel instanceof int[] pairs) {
            bf16.widen(pairs, buffer);
            return buffer;
        }
        return (float[]) panel;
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
