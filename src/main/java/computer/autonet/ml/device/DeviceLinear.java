package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.FrozenRows;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three matrix products of a linear layer whose weight is [outputs, inputs]. */
record DeviceLinear(DeviceQueue queue, DeviceMemory.Weight weight, int outputs, int inputs) {
    static DeviceLinear of(DeviceTape tape, FrozenMatrix weight) {
        return new DeviceLinear(tape.queue(), tape.weight(weight), weight.rows(), weight.columns());
    }

    static DeviceLinear of(DeviceTape tape, DeviceTensor weight) {
        return new DeviceLinear(
                tape.queue(),
                new DeviceMemory.Weight(weight.buffer(), FrozenRows.F32),
                weight.rows(),
                weight.columns());
    }

    /** {@code y = bias + x weightᵀ} for the rows of {@code x} from {@code firstRow} on. */
    void forward(DeviceTensor x, int firstRow, int rows, @Nullable DeviceBuffer bias, DeviceBuffer y) {
        x.requireShape(x.rows(), inputs);
        multiply(
                rows,
                outputs,
                inputs,
                List.of(x.buffer(), firstRow * inputs, false),
                List.of(weight.buffer(), weight.format(), true),
                Arrays.asList(bias, 0, y, 0));
    }

    /** {@code dx += dy weight} for the rows of {@code dx} from {@code firstRow} on. */
    void addInputGradient(DeviceBuffer dy, int firstRow, int rows, DeviceTensor.Sum dx) {
        multiply(
                rows,
                inputs,
                outputs,
                List.of(dy, 0, false),
                List.of(weight.buffer(), weight.format(), false),
                Arrays.asList(dx.start(), inputs, dx.target(), firstRow * inputs));
    }

    /** {@code dw += dyᵀ x}. */
    void addWeightGradient(DeviceBuffer dy, DeviceTensor x, DeviceTensor.Sum dw) {
        multiply(
                outputs,
                inputs,
                x.rows(),
                List.of(dy, 0, true),
                List.of(x.buffer(), FrozenRows.F32, false),
                Arrays.asList(dw.start(), inputs, dw.target(), 0));
    }

    /** The lists are the kernel's arguments for each of its three matrices. */
    private void multiply(int m, int n, int k, List<?> a, List<?> b, List<?> c) {
        queue.launch("product", DeviceQueue.tiles(n), DeviceQueue.tiles(m), 1, m, n, k, a, b, c);
    }
}
