package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Gemm;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Joins, writes and reads the blocks of a {@link FrozenMatrix} that is not quantized, without packing them again. */
public record FrozenBlocks(FrozenMatrix matrix) {
    /** The rows of all stripes in order. All but the last must have whole blocks. */
    public static FrozenMatrix join(List<FrozenMatrix> stripes) {
        return new FrozenMatrix(
                stripes.stream().mapToInt(FrozenMatrix::rows).sum(),
                stripes.get(0).columns(),
                stripes.stream()
                        .flatMap(stripe -> IntStream.range(0, stripe.blocks()).mapToObj(stripe::block))
                        .toArray(FrozenBlock[]::new));
    }

    /** The first piece has each block's format, and each further one a block's words. */
    public int pieces() {
        return 1 + matrix.blocks();
    }

    public ByteBuffer piece(int index) {
        ByteBuffer bytes = ByteBuffer.allocate(pieceBytes(index)).order(ByteOrder.LITTLE_ENDIAN);
        if (index == 0) {
            IntStream.range(0, matrix.blocks())
                    .forEach(i -> bytes.put(i, (byte) matrix.block(i).format().code()));
        } else {
            bytes.asIntBuffer().put(matrix.block(index - 1).words());
        }
        return bytes;
    }

    /** The size of all pieces. */
    public long bytes() {
        return IntStream.range(0, pieces()).mapToLong(this::pieceBytes).sum();
    }

    private int pieceBytes(int index) {
        return index == 0
                ? matrix.blocks()
                : Integer.BYTES * matrix.block(index - 1).words().length;
    }

    /** Reads the pieces from {@code next}, which gives the next n bytes. Any bytes give some matrix of this shape. */
    public static FrozenMatrix read(int rows, int columns, IntFunction<ByteBuffer> next) {
        byte[] codes = new byte[Gemm.ceilDiv(rows, FrozenBlock.ROWS)];
        next.apply(codes.length).get(codes);
        FrozenBlock.Format[] formats = FrozenBlock.Format.values();
        var blocks = new FrozenBlock[codes.length];
        for (int i = 0; i < blocks.length; i++) {
            FrozenBlock.Format format = formats[Math.floorMod(codes[i], formats.length)];
            int[] words = new int[columns * (format == FrozenBlock.Format.F32 ? FrozenBlock.ROWS : FrozenBlock.PAIRS)];
            next.apply(Integer.BYTES * words.length)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .asIntBuffer()
                    .get(words);
            blocks[i] = new FrozenBlock(format, words);
        }
        return new FrozenMatrix(rows, columns, blocks);
    }
}
