package computer.autonet.ml.tensor;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A {@link FrozenMatrix} packed as the right operand of a product (KERNEL-01). A panel whose values are all exact in BF16 is
 * kept in 16 bits, which halves both the heap and the memory traffic that limits generation.
 */
final class FrozenPanels {
    private static final int DEPTH = Kernels.DEPTH;
    private static final int TILE_ROWS = Kernels.TILE_ROWS;

    /** The left operand is copied in blocks of this many tiles by this many panels. */
    private static final int BLOCK_TILES = 88;

    private static final int BLOCK_PANELS = 3;
    private static final ThreadLocal<float[][][]> LEFT_BLOCK =
            ThreadLocal.withInitial(() -> new float[BLOCK_PANELS][BLOCK_TILES][TILE_ROWS * DEPTH]);

    /** A matrix that need not be stored as one. */
    interface LeftOperand {
        int columns();

        /** Copies {@code count} values of a row, from {@code column} on. */
        void copy(int row, int column, int count, float[] target, int offset);
    }

    private record Dense(FloatMatrix matrix) implements LeftOperand {
        @Override
        public int columns() {
            return matrix.columns();
        }

        @Override
        public void copy(int row, int column, int count, float[] target, int offset) {
            System.arraycopy(matrix.values(), row * matrix.columns() + column, target, offset, count);
        }
    }

    private final Kernels kernels;
    private final Bf16Kernels bf16;
    private final int width;

    /** By column block and row block: a {@code float[]}, or its narrow form as an {@code int[]}. */
    private final Object[][] panels;

    private boolean allNarrow = true;

    FrozenPanels(Kernels kernels, FrozenMatrix matrix, boolean transposed) {
        this.kernels = kernels;
        this.bf16 = Bf16Kernels.of(kernels);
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

    private static long cost(int depth, FloatMatrix c) {
        return (long) Math.max(TILE_ROWS, c.rows()) * depth * c.columns() / 8;
    }

    private void multiplyBlocks(LeftOperand a, FloatMatrix c, int fromRow, int toRow, int fromPanel, int toPanel) {
        for (int i = fromRow; i < toRow; i += BLOCK_TILES * TILE_ROWS) {
            int rows = Math.min(BLOCK_TILES * TILE_ROWS, toRow - i);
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

    /** Unlike {@link Gemm}, sums each column block in a contiguous buffer: rows as long as a vocabulary would miss the cache in every tile. */
    private void multiplyRows(LeftOperand a, int firstRow, MatrixView c, int from, int to) {
        float[][][] left = LEFT_BLOCK.get();
        int tiles = Gemm.ceilDiv(c.rows(), TILE_ROWS);
        float[] sums = new float[tiles * TILE_ROWS * width];
        float[] buffer = new float[DEPTH * width];
        for (int first = 0; first < panels[0].length; first += BLOCK_PANELS) {
            int end = Math.min(panels[0].length, first + BLOCK_PANELS);
            for (int p = first; p < end; p++) {
                copyTiles(a, firstRow, c.rows(), p, left[p - first]);
            }
            for (int j = from; j < to; j++) {
                MatrixView columns = c.block(0, j * width, c.rows(), Math.min(width, c.columns() - j * width));
                columns.copyTo(sums, width);
                for (int p = first; p < end; p++) {
                    multiplyTiles(depth(a, p), left[p - first], tiles, widened(panels[j][p], buffer), sums);
                }
                copyBack(sums, columns);
            }
        }
    }

    private static int depth(LeftOperand a, int rowBlock) {
        return Math.min(DEPTH, a.columns() - rowBlock * DEPTH);
    }

    private static void copyTiles(LeftOperand a, int firstRow, int rows, int rowBlock, float[][] tiles) {
        int depth = depth(a, rowBlock);
        for (int i = 0; i < rows; i++) {
            a.copy(firstRow + i, rowBlock * DEPTH, depth, tiles[i / TILE_ROWS], i % TILE_ROWS * DEPTH);
        }
    }

    private float[] widened(Object panel, float[] buffer) {
        if (panel instanceof int[] pairs) {
            bf16.widen(pairs, buffer);
            return buffer;
        }
        return (float[]) panel;
    }

    private void multiplyTiles(int depth, float[][] left, int tiles, float[] panel, float[] sums) {
        for (int tile = 0; tile < tiles; tile++) {
            kernels.tile(depth, left[tile], panel, sums, tile * TILE_ROWS * width, width);
        }
    }

    private void copyBack(float[] sums, MatrixView c) {
        for (int i = 0; i < c.rows(); i++) {
            System.arraycopy(sums, i * width, c.values(), c.index(i, 0), c.columns());
        }
    }
}
