package computer.autonet.ml.tensor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.IntStream;

/** Encodes a {@link FrozenMatrix} for a device: row-major and little-endian, in the narrowest format that holds all of it exactly. */
public final class FrozenRows {
    /** The {@link #format} of plain floats. */
    public static final int F32 = FrozenBlock.Format.F32.code();

    private final FrozenMatrix matrix;
    private final FrozenBlock.Format format;

    public FrozenRows(FrozenMatrix matrix) {
        this.matrix = matrix;
        if (matrix.isBf16()) {
            format = FrozenBlock.Format.BF16;
        } else if (matrix.storage() instanceof FrozenMatrix.PlainRows) {
            format = FrozenBlock.Format.F32;
        } else {
            boolean halves =
                    IntStream.range(0, matrix.blocks()).mapToObj(matrix::block).allMatch(this::fitsF16);
            format = halves ? FrozenBlock.Format.F16 : FrozenBlock.Format.F32;
        }
    }

    /** A block of an F16 matrix is held as BF16 if it fits both, as zeros do. */
    private boolean fitsF16(FrozenBlock block) {
        return block.format() == FrozenBlock.Format.F16
                || IntStream.range(0, FrozenBlock.ROWS * matrix.columns())
                        .allMatch(i -> FrozenBlock.fitsF16(block.get(i % FrozenBlock.ROWS, i / FrozenBlock.ROWS)));
    }

    /** 0 for BF16, 1 for F16, and 2 for F32. */
    public int format() {
        return format.code();
    }

    public int bytesPerRow() {
        return matrix.columns() * (format == FrozenBlock.Format.F32 ? Float.BYTES : Short.BYTES);
    }

    /** The rows from {@code from} up to but excluding {@code to}. */
    public byte[] encode(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * bytesPerRow()).order(ByteOrder.LITTLE_ENDIAN);
        float[] values = new float[matrix.columns()];
        for (int row = from; row < to; row++) {
            matrix.readRow(row, values, 0);
            for (float value : values) {
                switch (format) {
                    case BF16 -> bytes.putShort((short) (Float.floatToRawIntBits(value) >>> 16));
                    case F16 -> bytes.putShort((short) FrozenBlock.toF16(value));
                    case F32 -> bytes.putFloat(value);
                }
            }
        }
        return bytes.array();
    }
}
