package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Per-example losses. Unlike activations, they can still be read after the backward pass. */
final class DeviceLosses {
    private DeviceLosses() {}

    static DeviceTensor squaredError(DeviceTape tape, DeviceTensor x, float[] targets) {
        x.requireShape(targets.length, 1);
        DeviceBuffer y = tape.memory().lease(x.size());
        DeviceBuffer errors = tape.activation(x.size());
        tape.queue().forElements("squared_error", x.size(), x.buffer(), tape.input(targets), y, errors);
        return tape.record(x.rows(), 1, y, List.of(x), dy -> {
            tape.queue().forElements("multiply", x.size(), 1, 2f, dy, 0, errors);
            x.accumulate(errors);
        });
    }

    static DeviceTensor crossEntropy(DeviceTape tape, DeviceTensor logits, int[] labels) {
        int classes = logits.columns();
        DeviceBuffer table = labelTable(tape, logits, labels, classes);
        DeviceBuffer terms = tape.memory().lease(2 * labels.length);
        DeviceBuffer errors = tape.activation(logits.size());
        tape.queue().forRows("cross_entropy", labels.length, classes, 0, table, logits.buffer(), errors, terms);
        return tape.record(losses(tape, logits, terms), dy -> {
            tape.queue().forElements("multiply", logits.size(), classes, 1f, dy, 0, errors);
            logits.accumulate(errors);
        });
    }

    /** The logits exist for one chunk of rows at a time. The backward step finds the last chunk's, and computes the others again. */
    static DeviceTensor tokenLosses(DeviceTape tape, DeviceTensor x, FrozenMatrix head, int[] labels) {
        int classes = head.rows();
        int chunk = Math.min(x.rows(), Math.max(1, tape.limits().maxChunk() / classes));
        int last = (x.rows() - 1) / chunk * chunk;
        var layer = DeviceLinear.of(tape, head);
        DeviceBuffer table = labelTable(tape, x, labels, classes);
        DeviceBuffer terms = tape.memory().lease(2 * labels.length);
        DeviceBuffer errors = tape.activation(chunk * classes);
        Consumer<Integer> forward = first -> {
            int rows = Math.min(chunk, x.rows() - first);
            layer.forward(x, first, rows, null, errors, Output.PLAIN);
            tape.queue().forRows("cross_entropy", rows, classes, first, table, errors, errors, terms);
        };
        for (int first = 0; first <= last; first += chunk) {
            forward.accept(first);
        }
        return tape.record(losses(tape, x, terms), dy -> {
            DeviceTensor.Sum dx = x.sum();
            for (int first = last; first >= 0; first -= chunk) {
                if (first < last) {
                    forward.accept(first);
                }
                int rows = Math.min(chunk, x.rows() - first);
                tape.queue().forElements("multiply", rows * classes, classes, 1f, dy, first, errors);
                layer.addInputGradient(errors, first, rows, dx);
            }
        });
    }

    private static DeviceBuffer labelTable(DeviceTape tape, DeviceTensor x, int[] labels, int classes) {
        x.requireShape(labels.length, x.columns());
        return tape.table(Arrays.stream(labels)
                .map(label -> Objects.checkIndex(label, classes))
                .toArray());
    }

    /** The logarithm must be {@link StrictMath}'s. No gradient needs it, so the host takes it when the losses are read. */
    private static DeviceTensor losses(DeviceTape tape, DeviceTensor operand, DeviceBuffer terms) {
        Supplier<float[]> values = () -> {
            float[] pairs = tape.queue().read(terms, 2 * operand.rows());
            float[] losses = new float[operand.rows()];
            for (int i = 0; i < losses.length; i++) {
                losses[i] = (float) StrictMath.log(pairs[2 * i]) - pairs[2 * i + 1];
            }
            return losses;
        };
        return new DeviceTensor(
                tape, operand.rows(), 1, operand.needsGradient(), () -> tape.upload(values.get()), values);
    }
}
