package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FrozenBlock;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import java.util.Objects;

/** {@code y += x weightᵀ} on the native kernels, straight from the weight's blocks. */
record NativeFewRowsProduct(MatrixView x, FrozenMatrix weight, MatrixView y) {
    /** With more rows it pays to widen each weight only once. */
    static final int MAX_ROWS = 32;

    NativeFewRowsProduct {
        RightOperand.checkShapes(x, weight.columns(), weight.rows(), y);
        x.checkContiguousRows();
        y.checkContiguousRows();
    }

    void run(ParallelLoop loop) {
        int blocks = weight.blocks();
        // The threads get equally many tasks, of nearly equal size.
        int tasks = Math.min(blocks, Gemm.ceilDiv(blocks, NativeCalls.MAX_BLOCKS * loop.threads()) * loop.threads());
        loop.runEach(
                tasks,
                2L * x.rows() * weight.rows() * weight.columns(),
                task -> multiply((int) ((long) task * blocks / tasks), (int) ((task + 1L) * blocks / tasks)));
    }

    private void multiply(int from, int to) {
        int whole = Math.min(to, weight.rows() / FrozenBlock.ROWS);
        for (int block = from; block < whole; ) {
            block += multiplyRun(block, whole, y.values(), y.index(0, block * FrozenBlock.ROWS), y.rowStride());
        }
        if (whole < to) {
            MatrixView rest = y.block(0, whole * FrozenBlock.ROWS, y.rows(), y.columns() % FrozenBlock.ROWS);
            float[] sums = new float[y.rows() * FrozenBlock.ROWS];
            rest.copyTo(sums, FrozenBlock.ROWS);
            multiplyRun(whole, to, sums, 0, FrozenBlock.ROWS);
            for (int i = 0; i < y.rows(); i++) {
                System.arraycopy(sums, i * FrozenBlock.ROWS, y.values(), rest.index(i, 0), rest.columns());
            }
        }
    }

    /** Multiplies the leading blocks of a range that have one format, and returns their number. */
    private int multiplyRun(int from, int to, float[] sums, int offset, int stride) {
        FrozenBlock.Format format = weight.block(from).format();
        int[][] words = new int[Math.min(NativeCalls.MAX_BLOCKS, to - from)][];
        int count = 0;
        for (; count < words.length && weight.block(from + count).format() == format; count++) {
            FrozenBlock block = weight.block(from + count);
            Objects.checkFromIndexSize(0, x.columns(), block.words().length / block.wordsPerColumn());
            words[count] = block.words();
        }
        NativeCalls.multiplyBlocks(
                x.rows(),
                x.columns(),
                count,
                x.values(),
                x.offset(),
                x.rowStride(),
                format.code(),
                words,
                sums,
                offset,
                stride);
        return count;
    }
}
