package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.NativeCalls;
import computer.autonet.ml.tensor.kernel.RightOperand;
import java.util.Objects;

/**
 * Rounded inputs of the native kernels, ordered as in {@link ScalarRoundedInputs}. For 8-bit weights a word has two levels. For 4-bit
 * weights it has four, and one more word follows each group (see int4.c).
 */
public final class NativeRoundedInputs implements RoundedInputs {
    private final WeightFormat format;
    private final MatrixView x;
    private final int[] words;
    private final float[] scales;

    public NativeRoundedInputs(WeightFormat format, MatrixView x) {
        x.checkContiguousRows();
        Objects.checkIndex(x.rows() - 1, MAX_ROWS);
        this.format = format;
        this.x = x;
        this.scales = new float[Gemm.ceilDiv(x.columns(), format.group) * x.rows()];
        int groupWords = format == WeightFormat.INT4 ? format.group / 4 + 1 : format.group / 2;
        this.words = new int[Math.multiplyExact(scales.length, groupWords)];
        NativeCalls.roundInputs(
                format == WeightFormat.INT4,
                x.rows(),
                x.columns(),
                x.values(),
                x.offset(),
                x.rowStride(),
                words,
                scales);
    }

    @Override
    public void multiplyAdd(QuantizedMatrix weight, int firstBlock, MatrixView c) {
        RightOperand.checkShapes(x, weight.columns(), c.columns(), c);
        c.checkContiguousRows();
        if (weight.format() != format) {
            throw new IllegalArgumentException("inputs for " + format + ", and weights in " + weight.format());
        }
        int first = Objects.checkFromIndexSize(firstBlock * BLOCK_ROWS, c.columns(), weight.rows());
        NativeCalls.multiplyQuantized(
                format == WeightFormat.INT4,
                c.rows(),
                weight.groups(),
                c.columns(),
                words,
                scales,
                weight.bytes(),
                weight.offset(first, 0),
                c.values(),
                c.offset(),
                c.rowStride());
    }
}
