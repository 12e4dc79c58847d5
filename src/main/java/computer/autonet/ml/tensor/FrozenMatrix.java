package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.RightOperand;
import computer.autonet.ml.tensor.quantized.QuantizedMatrix;
import computer.autonet.ml.tensor.quantized.QuantizedProduct;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A large weight that is held once, in 16 bits if that loses nothing. The same copy serves products in both directions and embedding
 * lookups. One that is {@linkplain WeightFormat#view quantized} serves only inference on the CPU. Thread-safe.
 */
public final class FrozenMatrix {
    /** Decodes rows. */
    public interface RowReader {
        void read(int row, float[] target, int offset);
    }

    private final int rows;
    private final int columns;
    private final FrozenBlock[] blocks;
    private final boolean bf16;
    private final @Nullable QuantizedMatrix quantized;
    private @Nullable FloatMatrix dense;

    /** Reads each row once, in ascending order, and does not keep the reader. */
    public FrozenMatrix(int rows, int columns, RowReader reader) {
        this(rows, columns, pack(rows, columns, reader));
    }

    FrozenMatrix(int rows, int columns, FrozenBlock[] blocks) {
        this(rows, columns, blocks, null);
    }

    public FrozenMatrix(QuantizedMatrix quantized) {
        this(quantized.rows(), quantized.columns(), new FrozenBlock[0], quantized);
    }

    private FrozenMatrix(int rows, int columns, FrozenBlock[] blocks, @Nullable QuantizedMatrix quantized) {
        this.rows = rows;
        this.columns = columns;
        this.blocks = blocks;
        this.quantized = quantized;
        this.bf16 =
                quantized == null && Arrays.stream(blocks).allMatch(block -> block.format() == FrozenBlock.Format.BF16);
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

    /** The transpose as a right operand for many rows. */
    public RightOperand transposed(Kernels kernels) {
        return quantized == null ? kernels.forward(this) : new QuantizedProduct(kernels, quantized);
    }

    /** {@code y += x thisᵀ}, by the fastest method for the number of rows. */
    public void project(Kernels kernels, FloatMatrix x, FloatMatrix y, ParallelLoop loop) {
        if (quantized == null) {
            kernels.project(x, this, y, loop);
        } else {
            transposed(kernels).multiplyAdd(x.view(), y.view(), loop);
        }
    }

    private FrozenBlock[] floatBlocks() {
        if (quantized != null) {
            throw new IllegalStateException("quantized weights serve only inference on the CPU");
        }
        return blocks;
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

    /** The given rows, as in an embedding lookup. */
    public FloatMatrix select(int... indices) {
        FloatMatrix selected = FloatMatrix.zeros(indices.length, columns);
        for (int i = 0; i < indices.length; i++) {
            Objects.checkIndex(indices[i], rows);
            if (quantized != null) {
                quantized.readRow(indices[i], selected.values(), i * columns);
                continue;
            }
            FrozenBlock block = blocks[indices[i] / FrozenBlock.ROWS];
            for (int k = 0; k < columns; k++) {
                selected.values()[i * columns + k] = block.get(indices[i] % FrozenBlock.ROWS, k);
            }
        }
        return selected;
    }

    /** All rows, always as the same object, so that another back end can keep them on its device. */
    public synchronized FloatMatrix dense() {
        if (dense == null) {
            dense = select(IntStream.range(0, rows).toArray());
        }
        return dense;
    }
}
