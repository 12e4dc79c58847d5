package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.RightOperand;
import computer.autonet.ml.tensor.quantized.Int8Matrix;
import computer.autonet.ml.tensor.quantized.QuantizedMatrix;
import computer.autonet.ml.tensor.quantized.QuantizedProduct;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A large weight that is held once: as floats, in 16 bits if that loses nothing, or quantized. The same copy serves products and
 * embedding lookups, and a device uploads it once. A quantized one has no gradient. Thread-safe, and compared by identity.
 */
public final class FrozenMatrix {
    /** Each format has its own product. */
    public enum Format {
        /** Exact values (KERNEL-01), which {@link FrozenRows} encodes. */
        FLOAT,
        /** As {@link Int8Matrix} (KERNEL-16). */
        INT8,
        /** As {@link Int4Matrix} (KERNEL-17). */
        INT4,
        /** As {@link RoundedMatrix} (KERNEL-19). */
        ENCODER_INT8
    }

    /** Decodes rows. */
    public interface RowReader {
        void read(int row, float[] target, int offset);
    }

    /** Exact values that stay with their owner, in row-major order. Thread-safe. */
    public interface PlainRows extends RowReader {
        /** All rows, if the owner decodes them itself. */
        default Optional<FloatMatrix> decoded() {
            return Optional.empty();
        }

        /** All rows as little-endian binary32, if the owner has them so. */
        default Optional<ByteBuffer> stored() {
            return Optional.empty();
        }
    }

    /** Exact values in the layout of the CPU's kernels. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Blocks(FrozenBlock[] blocks, int columns) implements RowReader {
        @Override
        public void read(int row, float[] target, int offset) {
            FrozenBlock block = blocks[row / FrozenBlock.ROWS];
            for (int k = 0; k < columns; k++) {
                target[offset + k] = block.get(row % FrozenBlock.ROWS, k);
            }
        }
    }

    private final int rows;
    private final int columns;
    private final Format format;
    private final RowReader storage;
    private final boolean bf16;
    private @Nullable FloatMatrix dense;

    /** Reads each row once, in ascending order, and does not keep the reader. */
    public FrozenMatrix(int rows, int columns, RowReader reader) {
        this(rows, columns, pack(rows, columns, reader));
    }

    FrozenMatrix(int rows, int columns, FrozenBlock[] blocks) {
        this(rows, columns, Format.FLOAT, new Blocks(blocks, columns));
    }

    public FrozenMatrix(QuantizedMatrix quantized) {
        this(
                quantized.rows(),
                quantized.columns(),
                quantized instanceof Int8Matrix ? Format.INT8 : Format.INT4,
                quantized);
    }

    private FrozenMatrix(int rows, int columns, Format format, RowReader storage) {
        this.rows = rows;
        this.columns = columns;
        this.format = format;
        this.storage = storage;
        this.bf16 = storage instanceof Blocks held
                && Arrays.stream(held.blocks).allMatch(block -> block.format() == FrozenBlock.Format.BF16);
    }

    /** Copies nothing, and reads the rows when they are needed. */
    public static FrozenMatrix view(int rows, int columns, PlainRows values) {
        return new FrozenMatrix(rows, columns, Format.FLOAT, values);
    }

    /** Shares the values. */
    public static FrozenMatrix of(FloatMatrix values) {
        return view(values.rows(), values.columns(), new PlainRows() {
            @Override
            public void read(int row, float[] target, int offset) {
                System.arraycopy(values.values(), row * values.columns(), target, offset, values.columns());
            }

            @Override
            public Optional<FloatMatrix> decoded() {
                return Optional.of(values);
            }
        });
    }

    /** Rounds finite values to {@link Format#ENCODER_INT8}. */
    public static FrozenMatrix rounded(FloatMatrix values) {
        var bytes = ByteBuffer.allocateDirect(Math.toIntExact(RoundedMatrix.byteSize(values.rows(), values.columns())));
        return rounded(values.rows(), values.columns(), RoundedMatrix.round(values, bytes));
    }

    /** A view of weights that are rounded already, in a direct or mapped buffer. */
    public static FrozenMatrix rounded(int rows, int columns, ByteBuffer bytes) {
        return new FrozenMatrix(rows, columns, Format.ENCODER_INT8, new RoundedMatrix(rows, columns, bytes));
    }

    private static FrozenBlock[] pack(int rows, int columns, RowReader reader) {
        var blocks = new FrozenBlock[Gemm.ceilDiv(rows, FrozenBlock.ROWS)];
        float[] values = new float[FrozenBlock.ROWS * columns];
        for (int j = 0; j < blocks.length; j++) {
            int count = Math.min(FrozenBlock.ROWS, rows - j * FrozenBlock.ROWS);
            for (int i = 0; i < count; i++) {
                reader.read(j * FrozenBlock.ROWS + i, values, i * columns);
            }
            Arrays.fill(values, count * columns, values.length, 0);
            blocks[j] = FrozenBlock.of(values);
        }
        return blocks;
    }

    /** The number of values that such a matrix holds, padding included. */
    public static long packedSize(int rows, int columns) {
        return (long) Gemm.ceilDiv(rows, FrozenBlock.ROWS) * FrozenBlock.ROWS * columns;
    }

    public int rows() {
        return rows;
    }

    public int columns() {
        return columns;
    }

    public Format format() {
        return format;
    }

    /** The values in the form in which the host holds them. */
    public RowReader storage() {
        return storage;
    }

    /** The bytes of a matrix that is not {@link Format#FLOAT}, read-only and little-endian, in its format's layout. */
    public ByteBuffer packed() {
        ByteBuffer bytes =
                storage instanceof RoundedMatrix rounded ? rounded.bytes() : ((QuantizedMatrix) storage).bytes();
        return bytes.asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The transpose as a right operand for many rows. Like the methods below, it is for the formats of a decoder. */
    public RightOperand transposed(Kernels kernels) {
        return storage instanceof QuantizedMatrix quantized
                ? new QuantizedProduct(kernels, quantized)
                : kernels.forward(this);
    }

    /** {@code y += x thisᵀ}, by the fastest method for the number of rows. */
    public void project(Kernels kernels, FloatMatrix x, FloatMatrix y, ParallelLoop loop) {
        if (format == Format.FLOAT) {
            kernels.project(x, this, y, loop);
        } else {
            transposed(kernels).multiplyAdd(x.view(), y.view(), loop);
        }
    }

    private FrozenBlock[] floatBlocks() {
        if (storage instanceof Blocks held) {
            return held.blocks;
        }
        throw new IllegalStateException(
                format == Format.FLOAT
                        ? "these weights are not held in blocks"
                        : "quantized weights serve only inference");
    }

    public int blocks() {
        return floatBlocks().length;
    }

    /** The last block is padded with rows of zeros. */
    public FrozenBlock block(int index) {
        return floatBlocks()[index];
    }

    /** Whether every block is in BF16. */
    public boolean isBf16() {
        return bf16;
    }

    /** A quantized value is its level times its scale. */
    public void readRow(int row, float[] target, int offset) {
        storage.read(Objects.checkIndex(row, rows), target, offset);
    }

    /** The given rows, as in an embedding lookup. */
    public FloatMatrix select(int... indices) {
        FloatMatrix selected = FloatMatrix.zeros(indices.length, columns);
        for (int i = 0; i < indices.length; i++) {
            readRow(indices[i], selected.values(), i * columns);
        }
        return selected;
    }

    /** All rows, always as the same object, so that another back end can keep them on its device. */
    public synchronized FloatMatrix dense() {
        if (dense == null) {
            Optional<FloatMatrix> decoded = storage instanceof PlainRows plain ? plain.decoded() : Optional.empty();
            dense = decoded.orElseGet(() -> select(IntStream.range(0, rows).toArray()));
        }
        return dense;
    }
}
