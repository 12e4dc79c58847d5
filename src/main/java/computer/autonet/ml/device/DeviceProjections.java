package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The products of one input with frozen matrices of any format, without gradients. It rounds the input once for each format. */
final class DeviceProjections implements AutoCloseable {
    private final DeviceTape tape;
    private final DeviceTensor x;
    private final Map<DeviceFormat, DeviceBuffer> rounded = new EnumMap<>(DeviceFormat.class);

    DeviceProjections(DeviceTape tape, DeviceTensor x) {
        if (x.needsGradient()) {
            throw new IllegalArgumentException("this product has no gradient");
        }
        this.tape = tape;
        this.x = x;
    }

    DeviceTensor apply(Linear linear, Output output) {
        return apply(linear.weight(), linear.bias(), output);
    }

    DeviceTensor apply(FrozenMatrix weight, float @Nullable [] biases, Output output) {
        x.requireShape(x.rows(), weight.columns());
        DeviceBuffer bias = biases == null ? null : tape.row(biases, weight.rows());
        DeviceBuffer y = tape.activation(Math.multiplyExact(x.rows(), weight.rows()));
        DeviceFormat.of(weight)
                .ifPresentOrElse(
                        format -> format.multiply(tape, roundedFor(format), x.rows(), weight, bias, y, output),
                        () -> DeviceLinear.of(tape, weight).forward(x, 0, x.rows(), bias, y, output));
        return tape.result(x.rows(), weight.rows(), y);
    }

    private DeviceBuffer roundedFor(DeviceFormat format) {
        return rounded.computeIfAbsent(format, absent -> format.round(tape, x));
    }

    @Override
    public void close() {
        rounded.values().forEach(tape.memory()::release);
    }
}
