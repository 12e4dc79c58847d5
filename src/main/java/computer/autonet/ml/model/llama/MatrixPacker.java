package computer.autonet.ml.model.llama;

import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.ParallelLoop;
import computer.autonet.ml.tensor.WeightFormat;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Packs one matrix for the kernels as its rows arrive, on several threads. */
final class MatrixPacker {
    /** The height of a block, with and without quantization. */
    private static final int BLOCK_ROWS = WeightFormat.BLOCK_ROWS;

    /** A matrix, and its form in the {@link WeightCache}. */
    record Packed(FrozenMatrix matrix, DerivedFile.Content content) {}

    private final int rows;
    private final int columns;
    private final ParallelLoop loop;
    private final WeightFormat format;
    private final @Nullable ByteBuffer quantized;
    private final Map<Integer, FrozenMatrix> stripes = new ConcurrentSkipListMap<>();
    private int packedRows;

    MatrixPacker(int rows, int columns, Quantization quantization, ParallelLoop loop) {
        this(rows, columns, MatrixFormats.usual(quantization), loop);
    }

    /** Without a format, the matrix keeps its values. */
    MatrixPacker(int rows, int columns, Optional<WeightFormat> format, ParallelLoop loop) {
        this.rows = rows;
        this.columns = columns;
        this.loop = loop;
        this.format = format.orElse(WeightFormat.INT8);
        this.quantized = format.isEmpty() ? null : allocate(offset(rows));
    }

    /** The JVM allows as much memory outside the heap as inside. */
    private static ByteBuffer allocate(int bytes) {
        int cacheLine = 64;
        try {
            return ByteBuffer.allocateDirect(bytes + cacheLine)
                    .alignedSlice(cacheLine)
                    .limit(bytes);
        } catch (OutOfMemoryError e) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "the quantized weights do not fit in memory",
                    "raise AUTONET_HEAP, or open fewer models",
                    e);
        }
    }

    private int offset(int row) {
        return Math.toIntExact(format.byteSize(row, columns));
    }

    /** Packs the remaining blocks that lie within the first {@code available} rows. The reader must be thread-safe. */
    void packUpTo(int available, FrozenMatrix.RowReader reader) {
        int start = packedRows;
        int end = available == rows ? rows : available - available % BLOCK_ROWS;
        loop.run(
                (end - start + BLOCK_ROWS - 1) / BLOCK_ROWS,
                (long) (end - start) * columns,
                (from, to) -> packStripe(start + from * BLOCK_ROWS, Math.min(end, start + to * BLOCK_ROWS), reader));
        packedRows = end;
    }

    private void packStripe(int from, int to, FrozenMatrix.RowReader reader) {
        FrozenMatrix.RowReader stripe = (row, target, offset) -> reader.read(from + row, target, offset);
        if (quantized == null) {
            stripes.put(from, new FrozenMatrix(to - from, columns, stripe));
        } else {
            format.quantize(to - from, columns, stripe, quantized.duplicate().position(offset(from)));
        }
    }

    Packed finish() {
        if (quantized != null) {
            return new Packed(format.view(rows, columns, quantized), DerivedFile.Content.of(quantized));
        }
        var blocks = new FrozenBlocks(FrozenBlocks.join(List.copyOf(stripes.values())));
        return new Packed(blocks.matrix(), new DerivedFile.Content(blocks.bytes(), blocks.pieces(), blocks::piece));
    }
}
