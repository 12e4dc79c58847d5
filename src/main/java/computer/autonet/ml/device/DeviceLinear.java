package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.FrozenRows;
import computer.autonet.ml.tensor.kernel.Gemm;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three matrix products of a linear layer whose weight is [outputs, inputs] and not quantized (KERNEL-01). */
record DeviceLinear(DeviceTape tape, DeviceMemory.Weight weight, int outputs, int inputs) {
    private static final KernelProgram SMALL = KernelProgram.named("product");
    private static final KernelProgram NARROW = KernelProgram.named("narrow_product");
    private static final KernelProgram MEDIUM = KernelProgram.named("medium_product");
    private static final KernelProgram LARGE = KernelProgram.named("large_product");

    /** The rows of a tile in narrow_product.cl. */
    private static final int NARROW_ROWS = 8;

    /** {@code DEPTH} in wide_product.cl, and the sides of its two tiles. */
    private static final int WIDE_DEPTH = 16;

    private static final int MEDIUM_SIDE = 64;
    private static final int LARGE_SIDE = 128;

    private record Left(DeviceBuffer buffer, int offset, boolean transposed) {}

    private record Right(DeviceBuffer buffer, int format, boolean transposed) {}

    /** A {@code startStride} of 0 repeats a bias. */
    private record Result(DeviceTensor.Sum sum, int startStride, int offset, Output output) {}

    static DeviceLinear of(DeviceTape tape, FrozenMatrix weight) {
        if (weight.format() != FrozenMatrix.Format.FLOAT) {
            throw new IllegalArgumentException("quantized weights serve only inference");
        }
        return new DeviceLinear(tape, tape.weight(weight), weight.rows(), weight.columns());
    }

    static DeviceLinear of(DeviceTape tape, DeviceTensor weight) {
        return new DeviceLinear(
                tape, new DeviceMemory.Weight(weight.buffer(), FrozenRows.F32), weight.rows(), weight.columns());
    }

    /** {@code y = bias + x weightᵀ} for the rows of {@code x} from {@code firstRow} on. */
    void forward(DeviceTensor x, int firstRow, int rows, @Nullable DeviceBuffer bias, DeviceBuffer y, Output output) {
        x.requireShape(x.rows(), inputs);
        multiply(
                rows,
                outputs,
                inputs,
                new Left(x.buffer(), firstRow * inputs, false),
                new Right(weight.buffer(), weight.format(), true),
                new Result(new DeviceTensor.Sum(bias, y), 0, 0, output));
    }

    /** {@code dx += dy weight} for the rows of {@code dx} from {@code firstRow} on. */
    void addInputGradient(DeviceBuffer dy, int firstRow, int rows, DeviceTensor.Sum dx) {
        multiply(
                rows,
                inputs,
                outputs,
                new Left(dy, 0, false),
                new Right(weight.buffer(), weight.format(), false),
                new Result(dx, inputs, firstRow * inputs, Output.PLAIN));
    }

    /** {@code dw += dyᵀ x}. */
    void addWeightGradient(DeviceBuffer dy, DeviceTensor x, DeviceTensor.Sum dw) {
        multiply(
                outputs,
                inputs,
                x.rows(),
                new Left(dy, 0, true),
                new Right(x.buffer(), FrozenRows.F32, false),
                new Result(dw, inputs, 0, Output.PLAIN));
    }

    private void multiply(int m, int n, int k, Left a, Right b, Result c) {
        List<?> arguments = Arrays.asList(
                List.of(k, a.buffer(), a.offset(), a.transposed(), b.buffer(), b.format(), b.transposed()),
                c.sum().start(),
                c.startStride(),
                c.output().arguments(m, n, c.sum().target(), c.offset()));
        DeviceQueue queue = tape.queue();
        boolean thin = Math.min(m, n) <= DeviceQueue.TILE;
        if (thin && !a.transposed() && b.transposed() && k % 4 == 0) {
            queue.launch(NARROW, "product", Gemm.ceilDiv(m, NARROW_ROWS), DeviceQueue.tiles(n), 1, arguments);
        } else if (thin || a.transposed() || k % WIDE_DEPTH != 0 || n % 4 != 0) {
            queue.launch(SMALL, "product", DeviceQueue.tiles(n), DeviceQueue.tiles(m), 1, arguments);
        } else {
            // Two large tiles fit a multiprocessor.
            boolean large = m > MEDIUM_SIDE
                    && Gemm.ceilDiv(m, LARGE_SIDE) * Gemm.ceilDiv(n, LARGE_SIDE)
                            >= 2 * tape.limits().units();
            int side = large ? LARGE_SIDE : MEDIUM_SIDE;
            queue.launch(large ? LARGE : MEDIUM, "product", Gemm.ceilDiv(n, side), Gemm.ceilDiv(m, side), 1, arguments);
        }
    }
}
