package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.FrozenRows;
import computer.autonet.ml.tensor.kernel.Gemm;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** Copies a frozen matrix to a device, in the layout that its kernels read. */
final class WeightUpload {
    /** Floats are encoded in pieces of about this size, so that the heap needs no second copy. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final int PARALLEL_PIECES = Driver.STAGING_BYTES / PIECE_BYTES;

    /** A group of an encoder's row has these words of levels, a scale and a sum. */
    private static final int LEVEL_WORDS = 32;

    private static final int GROUP_WORDS = LEVEL_WORDS + 2;

    private WeightUpload() {}

    static DeviceMemory.Weight of(FrozenMatrix matrix, DeviceQueue queue, DeviceMemory memory) {
        if (matrix.format() == FrozenMatrix.Format.FLOAT) {
            var rows = new FrozenRows(matrix);
            long bytes = (long) matrix.rows() * rows.bytesPerRow();
            return memory.addWeight(matrix, bytes, rows.format(), buffer -> write(rows, matrix.rows(), queue, buffer));
        }
        ByteBuffer bytes = matrix.format() == FrozenMatrix.Format.ENCODER_INT8 ? inBlocks(matrix) : matrix.packed();
        return memory.addWeight(matrix, bytes.limit(), 0, buffer -> queue.write(buffer, 0, bytes));
    }

    private static void write(FrozenRows rows, int count, DeviceQueue queue, DeviceBuffer target) {
        int pieceRows = Math.max(1, PIECE_BYTES / rows.bytesPerRow());
        int pieces = Gemm.ceilDiv(count, pieceRows);
        long offset = 0;
        for (int first = 0; first < pieces; first += PARALLEL_PIECES) {
            List<byte[]> encoded = IntStream.range(first, Math.min(pieces, first + PARALLEL_PIECES))
                    .parallel()
                    .mapToObj(piece -> rows.encode(piece * pieceRows, Math.min(count, (piece + 1) * pieceRows)))
                    .toList();
            for (byte[] piece : encoded) {
                queue.write(target, offset, ByteBuffer.wrap(piece));
                offset += piece.length;
            }
        }
    }

    /** Where a word of a row is in its block's group, as formats.cl describes it. */
    private static int place(int row, int word) {
        if (word >= LEVEL_WORDS) {
            return word * DeviceFormat.BLOCK_ROWS + row;
        }
        int line = word / 8 * 8 + row / 2 % 2 * 4 + word % 4;
        return line * DeviceFormat.BLOCK_ROWS + row / 4 * 4 + word / 4 % 2 * 2 + row % 2;
    }

    /** An encoder's 8-bit weights, reordered from rows into blocks. */
    private static ByteBuffer inBlocks(FrozenMatrix matrix) {
        ByteBuffer packed = matrix.packed();
        IntBuffer source = packed.asIntBuffer();
        int height = DeviceFormat.BLOCK_ROWS;
        int[] row = new int[source.limit() / matrix.rows()];
        int[] lines = new int[Gemm.ceilDiv(matrix.rows(), height) * height * row.length];
        for (int i = 0; i < matrix.rows(); i++) {
            source.get(row);
            int block = i / height * height * row.length;
            for (int j = 0; j < row.length; j++) {
                lines[block + j / GROUP_WORDS * GROUP_WORDS * height + place(i % height, j % GROUP_WORDS)] = row[j];
            }
        }
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * lines.length).order(packed.order());
        bytes.asIntBuffer().put(lines);
        return bytes;
    }
}
