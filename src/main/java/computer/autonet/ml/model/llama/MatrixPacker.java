package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.port.file.DerivedFile;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Packs one matrix for the kernels, without rounding, as its rows arrive and on several threads. */
final class MatrixPacker {
    private static final int BLOCK_ROWS = WeightFormat.BLOCK_ROWS;

    /** A matrix, and its form in the {@link WeightCache}. */
    record Packed(FrozenMatrix matrix, DerivedFile.Content content) {}

    private final int columns;
    private final ParallelLoop loop;
    private final Map<Integer, FrozenMatrix> stripes = new ConcurrentSkipListMap<>();
    private int packedRows;

    MatrixPacker(int columns, ParallelLoop loop) {
        this.columns = columns;
        this.loop = loop;
    }

    /** Packs the remaining rows before {@code end}, which ends a block or the matrix. The reader must be thread-safe. */
    void packUpTo(int end, FrozenMatrix.RowReader reader) {
        int start = packedRows;
        loop.run(
                (end - start + BLOCK_ROWS - 1) / BLOCK_ROWS,
                (long) (end - start) * columns,
                (from, to) -> packStripe(start + from * BLOCK_ROWS, Math.min(end, start + to * BLOCK_ROWS), reader));
        packedRows = end;
    }

    private void packStripe(int from, int to, FrozenMatrix.RowReader reader) {
        FrozenMatrix.RowReader stripe = (row, target, offset) -> reader.read(from + row, target, offset);
        stripes.put(from, new FrozenMatrix(to - from, columns, stripe));
    }

    Packed finish() {
        var blocks = new FrozenBlocks(FrozenBlocks.join(List.copyOf(stripes.values())));
        return new Packed(blocks.matrix(), new DerivedFile.Content(blocks.bytes(), blocks.pieces(), blocks::piece));
    }
}
