package computer.autonet.ml.tensor.quantized;

import computer.autonet.ml.tensor.FrozenMatrix;
import java.nio.ByteBuffer;

/** The formats of quantized matrices. A matrix has the same bytes on every processor. */
public enum WeightFormat {
    /** 8.25 bits a weight (KERNEL-16). Its inputs are the widest for which the sum of a group is exact in a float. */
    INT8(Int8Matrix.GROUP, Int8Matrix.GROUP_BYTES, 2047),

    /** 4.5 bits a weight (KERNEL-17). */
    INT4(Int4Matrix.GROUP, Int4Matrix.GROUP_BYTES, 127);

    /** A matrix is packed in blocks of this many rows. */
    public static final int BLOCK_ROWS = 32;

    /** The number of columns that share a scale. */
    final int group;

    /** The size of one group of a block. */
    final int groupBytes;

    /** The largest magnitude of a rounded input. */
    final int maxInput;

    WeightFormat(int group, int groupBytes, int maxInput) {
        this.group = group;
        this.groupBytes = groupBytes;
        this.maxInput = maxInput;
    }

    /** The size of a packed matrix, a multiple of 64. */
    public long byteSize(int rows, int columns) {
        return (rows + (BLOCK_ROWS - 1L)) / BLOCK_ROWS * ((columns + (group - 1L)) / group) * groupBytes;
    }

    /**
     * Reads each row once, in ascending order, and appends {@link #byteSize} bytes to {@code target}. A matrix may be quantized in
     * parts, which are cut at multiples of {@link #BLOCK_ROWS} rows.
     */
    public void quantize(int rows, int columns, FrozenMatrix.RowReader reader, ByteBuffer target) {
        switch (this) {
            case INT8 -> Int8Matrix.quantize(rows, columns, reader, target);
            case INT4 -> Int4Quantizer.quantize(rows, columns, reader, target);
        }
    }

    /**
     * A view of what {@link #quantize} wrote, from the position of a direct or mapped buffer. The position does not move. Any bytes are
     * safe to read. An address that is a multiple of 64 is fastest.
     */
    public FrozenMatrix view(int rows, int columns, ByteBuffer packed) {
        return new FrozenMatrix(
                switch (this) {
                    case INT8 -> new Int8Matrix(rows, columns, packed);
                    case INT4 -> new Int4Matrix(rows, columns, packed);
                });
    }
}
