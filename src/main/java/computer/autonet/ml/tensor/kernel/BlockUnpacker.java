package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.FrozenBlock;

/**
 * Widens parts of a {@link FrozenBlock}, exactly, into one strip of a panel: {@link Kernels#DEPTH} lines of {@link #lanes} values.
 * This class does so in plain Java.
 */
class BlockUnpacker {
    private static final BlockUnpacker SCALAR = new BlockUnpacker(ScalarKernels.INSTANCE.tileColumns());

    private final int lanes;

    BlockUnpacker(int lanes) {
        this.lanes = lanes;
    }

    static BlockUnpacker of(Kernels kernels) {
        return kernels.vectorBits() == 0 ? SCALAR : VectorBlockUnpacker.create();
    }

    final int lanes() {
        return lanes;
    }

    /** Writes {@code count} rows across the lanes, with a line for each of {@code depth} columns. */
    void rowsToLanes(FrozenBlock block, int row, int count, int column, int depth, float[] panel, int offset) {
        for (int p = 0; p < depth; p++) {
            for (int lane = 0; lane < count; lane++) {
                panel[offset + p * lanes + lane] = block.get(row + lane, column + p);
            }
        }
    }

    /** Writes {@code count} columns across the lanes, with a line for each row of the block. */
    void columnsToLanes(FrozenBlock block, int column, int count, float[] panel, int offset) {
        for (int row = 0; row < FrozenBlock.ROWS; row++) {
            for (int lane = 0; lane < count; lane++) {
                panel[offset + row * lanes + lane] = block.get(row, column + lane);
            }
        }
    }
}
