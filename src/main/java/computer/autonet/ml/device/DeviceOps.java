package computer.autonet.ml.device;

import computer.autonet.ml.tensor.ArrayOps;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.TransformerOps;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operators of the families {@code llama} and {@code bert} on a device (KERNEL-13). Gradients are summed in the order of
 * {@code CpuOps}. The backward pass releases activations, so only losses and gradients can be read after it.
 */
final class DeviceOps implements Ops<DeviceTensor>, DecoderOps<DeviceTensor> {
    private final DeviceTape tape;
    private final DeviceQueue queue;
    private final DeviceGradients gradients;
    private final TransformerOps<DeviceTensor> transformer;
    private final boolean inference;

    /** @param inference whether the pass has no gradients, so that it can fuse steps and free each layer's tensors */
    DeviceOps(DeviceTape tape, boolean inference) {
        this.tape = tape;
        this.queue = tape.queue();
        this.gradients = new DeviceGradients(tape);
        this.inference = inference;
        this.transformer = inference ? new DeviceTransformerOps(this, tape) : () -> this;
    }

    @Override
    public DeviceTensor constant(FloatMatrix values) {
        return fromHost(values, false, tape::input);
    }

    @Override
    public DeviceTensor frozen(FloatMatrix values) {
        return fromHost(values, false, tape::weight);
    }

    @Override
    public DeviceTensor parameter(FloatMatrix values) {
        if (inference) {
            throw new IllegalStateException("a pass of inference has no parameters");
        }
        DeviceTensor parameter = fromHost(values, true, tape::input);
        gradients.add(parameter);
        return parameter;
    }

    private DeviceTensor fromHost(FloatMatrix matrix, boolean needsGradient, Function<float[], DeviceBuffer> copy) {
        return new DeviceTensor(
                tape,
                matrix.rows(),
                matrix.columns(),
                needsGradient,
                () -> copy.apply(matrix.values()),
                matrix::values);
    }

    @Override
    public DeviceTensor linear(DeviceTensor x, DeviceTensor weight, @Nullable DeviceTensor bias) {
        if (bias != null) {
            bias.requireShape(1, weight.rows());
        }
        var layer = DeviceLinear.of(tape, weight);
        DeviceBuffer y = tape.activation(Math.multiplyExact(x.rows(), weight.rows()));
        layer.forward(x, 0, x.rows(), bias == null ? null : bias.buffer(), y, Output.PLAIN);
        List<DeviceTensor> operands = bias == null ? List.of(x, weight) : List.of(x, weight, bias);
        return tape.record(x.rows(), weight.rows(), y, operands, dy -> {
            if (x.needsGradient()) {
                layer.addInputGradient(dy, 0, x.rows(), x.sum());
            }
            if (weight.needsGradient()) {
                layer.addWeightGradient(dy, x, weight.sum());
            }
            if (bias != null && bias.needsGradient()) {
                DeviceRows.addBiasGradient(tape, dy, x.rows(), bias);
            }
        });
    }

    @Override
    public DeviceTensor project(DeviceTensor x, FrozenMatrix weight, float @Nullable [] bias) {
        if (!x.needsGradient()) {
            try (var projections = new DeviceProjections(tape, x)) {
                return projections.apply(weight, bias, Output.PLAIN);
            }
        }
        var layer = DeviceLinear.of(tape, weight);
        DeviceBuffer y = tape.activation(Math.multiplyExact(x.rows(), weight.rows()));
        layer.forward(x, 0, x.rows(), bias == null ? null : tape.row(bias, weight.rows()), y, Output.PLAIN);
        return tape.record(
                x.rows(), weight.rows(), y, List.of(x), dy -> layer.addInputGradient(dy, 0, x.rows(), x.sum()));
    }

    @Override
    public DeviceTensor add(DeviceTensor a, DeviceTensor b, float factor) {
        b.requireShape(a.rows(), a.columns());
        DeviceBuffer y = tape.activation(a.size());
        queue.forElements("add_scaled", a.size(), a.buffer(), b.buffer(), factor, y);
        return tape.record(a.rows(), a.columns(), y, List.of(a, b), dy -> {
            if (b.needsGradient()) {
                DeviceTensor.Sum db = b.sum();
                queue.forElements("add_scaled", b.size(), db.start(), dy, factor, db.target());
            }
            a.accumulate(dy);
        });
    }

    @Override
    public DeviceTensor relu(DeviceTensor x) {
        return activate("relu", x);
    }

    @Override
    public DeviceTensor gelu(DeviceTensor x) {
        return activate("gelu", x);
    }

    @Override
    public DeviceTensor tanhGelu(DeviceTensor x) {
        return activate("tanh_gelu", x);
    }

    private DeviceTensor activate(String kernel, DeviceTensor x) {
        DeviceBuffer y = tape.activation(x.size());
        DeviceBuffer slope = forGradient(x, x.size());
        queue.forElements(kernel, x.size(), x.buffer(), y, slope);
        return unary(x, y, dy -> queue.forElements("multiply", x.size(), 1, 1f, slope, 0, dy));
    }

    /** A buffer that only the backward step of an operator on {@code x} reads; null if there will be none. */
    private @Nullable DeviceBuffer forGradient(DeviceTensor x, int size) {
        return x.needsGradient() ? tape.activation(size) : null;
    }

    /** Records an operator whose backward step turns the gradient of {@code y} into that of {@code x} in place. */
    private DeviceTensor unary(DeviceTensor x, DeviceBuffer y, Consumer<DeviceBuffer> backward) {
        return tape.record(x.rows(), x.columns(), y, List.of(x), backward.andThen(x::accumulate));
    }

    @Override
    public DeviceTensor multiply(DeviceTensor a, DeviceTensor b) {
        b.requireShape(a.rows(), a.columns());
        DeviceBuffer y = tape.activation(a.size());
        queue.forElements("element_product", a.size(), a.buffer(), b.buffer(), y);
        return tape.record(a.rows(), a.columns(), y, List.of(a, b), dy -> {
            DeviceBuffer da = tape.activation(a.size());
            queue.forElements("element_product", a.size(), dy, b.buffer(), da);
            queue.forElements("element_product", a.size(), dy, a.buffer(), dy);
            a.accumulate(da);
            b.accumulate(dy);
        });
    }

    @Override
    public DeviceTensor swiGlu(DeviceTensor gate, DeviceTensor x) {
        gate.requireShape(x.rows(), x.columns());
        DeviceBuffer y = tape.activation(x.size());
        queue.forElements("swiglu", x.size(), gate.buffer(), x.buffer(), y);
        return tape.record(x.rows(), x.columns(), y, List.of(gate, x), dy -> {
            DeviceBuffer dg = tape.activation(x.size());
            queue.forElements("swiglu_back", x.size(), gate.buffer(), x.buffer(), dy, dg);
            gate.accumulate(dg);
            x.accumulate(dy);
        });
    }

    @Override
    public DeviceTensor layerNorm(DeviceTensor x, DeviceTensor gain, DeviceTensor bias, float epsilon) {
        if (gain.needsGradient() || bias.needsGradient()) {
            throw unsupported("trainable normalization");
        }
        gain.requireShape(1, x.columns());
        bias.requireShape(1, x.columns());
        DeviceBuffer y = tape.activation(x.size());
        DeviceBuffer moments = forGradient(x, 2 * x.rows());
        queue.forRows(
                "layer_norm", x.rows(), x.columns(), epsilon, gain.buffer(), bias.buffer(), x.buffer(), y, moments);
        return unary(
                x,
                y,
                dy -> queue.forRows("layer_norm_back", x.rows(), x.columns(), gain.buffer(), x.buffer(), moments, dy));
    }

    @Override
    public DeviceTensor rmsNorm(DeviceTensor x, float[] gain, float epsilon) {
        DeviceBuffer gains = tape.row(gain, x.columns());
        DeviceBuffer y = tape.activation(x.size());
        DeviceBuffer inverses = forGradient(x, x.rows());
        queue.forRows("rms_norm", x.rows(), x.columns(), epsilon, gains, x.buffer(), y, inverses);
        return unary(
                x, y, dy -> queue.forRows("rms_norm_back", x.rows(), x.columns(), gains, x.buffer(), inverses, dy));
    }

    @Override
    public DeviceTensor rotate(DeviceTensor x, RotaryAngles angles) {
        int pairs = angles.sines().columns();
        x.requireShape(angles.sines().rows(), x.columns() - x.columns() % (2 * pairs));
        List<DeviceBuffer> tables = List.of(
                tape.input(angles.cosines().values()), tape.input(angles.sines().values()));
        DeviceBuffer y = tape.activation(x.size());
        queue.forElements("rotary", x.size() / 2, x.columns(), pairs, 1f, tables, x.buffer(), y);
        return unary(x, y, dy -> queue.forElements("rotary", x.size() / 2, x.columns(), pairs, -1f, tables, dy, dy));
    }

    @Override
    public DeviceTensor attention(
            DeviceTensor queries,
            DeviceTensor keys,
            DeviceTensor values,
            int heads,
            int[] lengths,
            @Nullable FloatMatrix bias) {
        if (inference) {
            return attend(queries, keys, values, heads, lengths, bias);
        }
        var sequences = DeviceAttention.Sequences.of(tape, lengths, false);
        return new DeviceAttention(tape, queries, keys, values, queries.columns() / heads, sequences).apply(bias);
    }

    /** Attention that keeps no weights. */
    private DeviceTensor attend(
            DeviceTensor queries,
            DeviceTensor keys,
            DeviceTensor values,
            int heads,
            int[] lengths,
            @Nullable FloatMatrix bias) {
        int headSize = queries.columns() / heads;
        var tasks = new AttentionTasks(
                tape, AttentionTasks.Kind.TILES, new AttentionTasks.Layer(heads, 1, headSize, NO_WINDOW));
        int rows = 0;
        for (int length : lengths) {
            tasks.addWhole(rows, length);
            rows += length;
        }
        for (DeviceTensor operand : List.of(queries, keys, values)) {
            operand.requireShape(rows, heads * headSize);
        }
        DeviceBuffer y = tape.activation(queries.size());
        DeviceBuffer starts = bias == null ? null : DeviceAttention.initialScores(tape, bias, heads, headSize);
        tasks.run(
                queries.buffer(),
                keys.buffer(),
                values.buffer(),
                null,
                y,
                starts,
                bias == null ? 0 : bias.columns() / 2);
        return tape.result(rows, queries.columns(), y);
    }

    @Override
    public DeviceTensor causalAttention(
            DeviceTensor queries, DeviceTensor keys, DeviceTensor values, int headSize, int[] lengths, int window) {
        if (Arrays.stream(lengths).anyMatch(length -> length > window)) {
            throw unsupported("sliding window");
        }
        var sequences = DeviceAttention.Sequences.of(tape, lengths, true);
        return new DeviceAttention(tape, queries, keys, values, headSize, sequences).apply(null);
    }

    @Override
    public DeviceTensor meanPool(DeviceTensor x, int[] lengths) {
        return DeviceRows.mean(tape, x, lengths);
    }

    @Override
    public DeviceTensor selectRows(DeviceTensor x, int[] rows) {
        return DeviceRows.select(tape, x, rows);
    }

    @Override
    public DeviceTensor reshape(DeviceTensor x, int columns) {
        if (x.size() % columns != 0) {
            throw new IllegalArgumentException(x.size() + " values in rows of " + columns);
        }
        return tape.record(x.size() / columns, columns, x.buffer(), List.of(x), x::accumulate);
    }

    @Override
    public DeviceTensor crossEntropy(DeviceTensor logits, int[] labels) {
        return DeviceLosses.crossEntropy(tape, logits, labels);
    }

    @Override
    public DeviceTensor squaredError(DeviceTensor predictions, float[] targets) {
        return DeviceLosses.squaredError(tape, predictions, targets);
    }

    @Override
    public DeviceTensor tokenLosses(DeviceTensor x, FrozenMatrix head, int[] labels) {
        return DeviceLosses.tokenLosses(tape, x, head, labels);
    }

    @Override
    public DeviceTensor recomputed(Supplier<DeviceTensor> computation) {
        return tape.recomputed(computation);
    }

    @Override
    public void backward(DeviceTensor output, float[] gradient) {
        output.accumulate(tape.upload(new FloatMatrix(output.rows(), output.columns(), gradient).values()));
        tape.backward();
    }

    @Override
    public float[] values(DeviceTensor x) {
        return x.values();
    }

    @Override
    public float[] gradient(DeviceTensor parameter) {
        return gradients.of(parameter);
    }

    @Override
    public TransformerOps<DeviceTensor> transformer() {
        return transformer;
    }

    @Override
    public DecoderOps<DeviceTensor> decoder() {
        return this;
    }

    @Override
    public DeviceTensor convolution(
            DeviceTensor images, DeviceTensor weight, DeviceTensor bias, int height, int width) {
        throw unsupported("convolution");
    }

    @Override
    public DeviceTensor frozenConvolution(
            DeviceTensor images, FrozenMatrix weight, float[] bias, SlidingWindow window) {
        throw unsupported("convolution");
    }

    @Override
    public DeviceTensor maxPool(DeviceTensor images, int height, int width) {
        throw unsupported("max pooling");
    }

    @Override
    public ArrayOps<DeviceTensor> arrays() {
        throw unsupported("general array operators");
    }

    /** A family that uses such an operator declares no device footprint, so its models stay on the CPU. */
    private static UnsupportedOperationException unsupported(String operator) {
        return new UnsupportedOperationException("the GPU engine has no " + operator);
    }
}
