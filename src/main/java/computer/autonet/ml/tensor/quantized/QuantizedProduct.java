package computer.autonet.ml.tensor.quantized;

import static computer.autonet.ml.tensor.quantized.RoundedInputs.MAX_ROWS;
import static computer.autonet.ml.tensor.quantized.WeightFormat.BLOCK_ROWS;

import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.RightOperand;

/** The transpose of a {@link QuantizedMatrix} as a right operand (KERNEL-16, KERNEL-17). It divides a product into tasks for the threads. */
public record QuantizedProduct(Kernels kernels, QuantizedMatrix weight) implements RightOperand {
    /** Short tasks keep all threads busy to the end. */
    private static final int TASK_BLOCKS = 4;

    /** A single row reads several blocks at once. */
    private static final int ONE_ROW_TASK_BLOCKS = 16;

    @Override
    public void multiplyAdd(MatrixView a, MatrixView c, ParallelLoop loop) {
        RightOperand.checkShapes(a, weight.columns(), weight.rows(), c);
        var inputs = new RoundedInputs[Gemm.ceilDiv(a.rows(), MAX_ROWS)];
        long values = (long) a.rows() * a.columns();
        loop.runEach(
                inputs.length,
                values,
                i -> inputs[i] = kernels.roundInputs(weight.format(), chunk(a, i, 0, a.columns())));
        int blocks = Gemm.ceilDiv(weight.rows(), BLOCK_ROWS);
        int limit = a.rows() == 1 ? ONE_ROW_TASK_BLOCKS : TASK_BLOCKS;
        int parts = Math.min(blocks, Gemm.ceilDiv(blocks, limit * loop.threads()) * loop.threads());
        loop.runEach(inputs.length * parts, 2 * values * weight.rows(), task -> {
            long part = task % parts;
            int first = (int) (part * blocks / parts);
            int end = Math.min(c.columns(), (int) ((part + 1) * blocks / parts) * BLOCK_ROWS);
            inputs[task / parts].multiplyAdd(weight, first, chunk(c, task / parts, first * BLOCK_ROWS, end));
        });
    }

    private static MatrixView chunk(MatrixView matrix, int index, int fromColumn, int toColumn) {
        int row = index * MAX_ROWS;
        return matrix.block(row, fromColumn, Math.min(MAX_ROWS, matrix.rows() - row), toColumn - fromColumn);
    }
}
