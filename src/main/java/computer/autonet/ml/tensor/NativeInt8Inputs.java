package computer.autonet.ml.tensor;

import static computer.autonet.ml.tensor.Int8Matrix.BLOCK_ROWS;
import static computer.autonet.ml.tensor.Int8Matrix.GROUP;

import java.util.Objects;

/** Rounded inputs of the native kernels: ordered as in {@link ScalarInt8Inputs}, with two 16-bit levels in each word. */
final class NativeInt8Inputs implements Int8Inputs {
    private final MatrixView x;
    private final int[] pairs;
    private final float[] scales;

    NativeInt8Inputs(MatrixView x) {
        x.checkContiguousRows();
        Objects.checkIndex(x.rows() - 1, MAX_ROWS);
        this.x = x;
        this.scales = new float[Gemm.ceilDiv(x.columns(), GROUP) * x.rows()];
        this.pairs = new int[Math.multiplyExact(scales.length, GROUP / 2)];
        NativeCalls.roundInputs(x.rows(), x.columns(), x.values(), x.offset(), x.rowStride(), pairs, scales);
    }

    @Override
    public void multiplyAdd(Int8Matrix weight, int firstBlock, MatrixView c) {
        RightOperand.checkShapes(x, weight.columns(), c.columns(), c);
        c.checkContiguousRows();
        int first = Objects.checkFromIndexSize(firstBlock * BLOCK_ROWS, c.columns(), weight.rows());
        NativeCalls.multiplyInt8(
                c.rows(),
                weight.groups(),
                c.columns(),
                pairs,
                scales,
                weight.bytes(),
                weight.offset(first, 0),
                c.values(),
                c.offset(),
                c.rowStride());
    }
}
