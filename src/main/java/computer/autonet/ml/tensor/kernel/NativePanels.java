package computer.autonet.ml.tensor.kernel;

import static computer.autonet.ml.tensor.kernel.NativeCalls.PANEL_COLUMNS;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import java.nio.ByteBuffer;
import java.util.Objects;

/** One thread's packed part of a right operand. It lies outside the heap, where it stays aligned to cache lines. */
final class NativePanels {
    /** In values: about half of a small L2 cache. */
    static final int CAPACITY = NativeCalls.MAX_DEPTH * 128;

    /** In values. An unused line after each panel keeps neighbouring panels out of the same cache sets. */
    private static final int MAX_GAPS = CAPACITY / FrozenBlock.ROWS;

    private static final int CACHE_LINE = 64;

    /** A multiple of the native tile's height. */
    private static final int ROWS_PER_CALL = 384;

    private static final ThreadLocal<NativePanels> OF_THREAD = ThreadLocal.withInitial(NativePanels::new);

    private final ByteBuffer memory = ByteBuffer.allocateDirect((CAPACITY + MAX_GAPS) * Float.BYTES + CACHE_LINE)
            .alignedSlice(CACHE_LINE);
    private final long address = NativeCalls.address(memory);
    private int depth;
    private int columns;
    private int panelStride;

    private NativePanels() {}

    /** This thread's buffer, for a part of the given shape. Both sides are padded to whole blocks. */
    static NativePanels shaped(int depth, int columns) {
        Objects.checkIndex(depth - 1, NativeCalls.MAX_DEPTH);
        Objects.checkIndex(columns - 1, maxColumns(depth));
        NativePanels panels = OF_THREAD.get();
        panels.depth = depth;
        panels.columns = columns;
        panels.panelStride = (padded(depth) + 1) * PANEL_COLUMNS;
        return panels;
    }

    static int maxColumns(int depth) {
        return CAPACITY / padded(depth) / FrozenBlock.ROWS * FrozenBlock.ROWS;
    }

    static int padded(int size) {
        return Gemm.ceilDiv(size, FrozenBlock.ROWS) * FrozenBlock.ROWS;
    }

    /** Packs the part of a matrix that starts at the given element. */
    void pack(MatrixView matrix, int row, int column) {
        MatrixView part = matrix.block(row, column, depth, columns);
        part.checkBounds();
        NativeCalls.pack(
                part.values(),
                part.offset(),
                part.rowStride(),
                part.columnStride(),
                depth,
                columns,
                address,
                panelStride);
    }

    /** As {@link #pack}, for a weight; {@code row} must start a block. */
    void widen(FrozenMatrix weight, int row, int column) {
        for (int p = 0; p < depth; p += FrozenBlock.ROWS) {
            widenBlock(weight.block((row + p) / FrozenBlock.ROWS), column, false, p * PANEL_COLUMNS);
        }
    }

    /** As {@link #pack}, for a weight's transpose; {@code column} must start a block. */
    void widenTransposed(FrozenMatrix weight, int row, int column) {
        for (int j = 0; j < columns; j += FrozenBlock.ROWS) {
            widenBlock(weight.block((column + j) / FrozenBlock.ROWS), row, true, j / PANEL_COLUMNS * panelStride);
        }
    }

    private void widenBlock(FrozenBlock block, int first, boolean transposed, int offset) {
        int count = transposed ? depth : columns;
        Objects.checkFromIndexSize(first, count, block.words().length / block.wordsPerColumn());
        NativeCalls.widen(
                block.format().code(),
                block.words(),
                first * block.wordsPerColumn(),
                count,
                transposed,
                address + (long) offset * Float.BYTES,
                panelStride);
    }

    /** {@code c += a B}, where B is the packed part. */
    void multiplyAdd(MatrixView a, MatrixView c) {
        RightOperand.checkShapes(a, depth, columns, c);
        a.checkBounds();
        c.checkContiguousRows();
        for (int i = 0, rows; i < c.rows(); i += rows) {
            rows = Math.min(ROWS_PER_CALL, c.rows() - i);
            NativeCalls.multiplyPacked(
                    rows,
                    depth,
                    columns,
                    a.values(),
                    a.index(i, 0),
                    a.rowStride(),
                    a.columnStride(),
                    address,
                    panelStride,
                    c.values(),
                    c.index(i, 0),
                    c.rowStride());
        }
    }
}
