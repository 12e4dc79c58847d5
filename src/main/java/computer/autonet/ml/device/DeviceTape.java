package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.FrozenRows;
import java.nio.IntBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One pass on a device: its backward steps, and the lifetimes of its buffers. Activations form a stack, which the backward pass
 * unwinds. A gradient is released after its step, and uploads stay until the pass ends.
 */
final class DeviceTape {
    /** A backward step, which needs only the activations below {@code depth}. */
    private record Step(DeviceTensor result, int depth, Consumer<DeviceBuffer> backward) {}

    private final DeviceQueue queue;
    private final DeviceMemory memory;
    private final Deque<Step> steps = new ArrayDeque<>();
    private final List<DeviceBuffer> activations = new ArrayList<>();
    private final IdentityHashMap<float[], DeviceBuffer> inputs = new IdentityHashMap<>();
    private final Map<IntBuffer, DeviceBuffer> tables = new HashMap<>();
    private final PassLimits limits;
    private long spareBytes;

    DeviceTape(DeviceQueue queue, DeviceMemory memory, PassLimits limits) {
        this.queue = queue;
        this.memory = memory;
        this.limits = limits;
        this.spareBytes = limits.spareBytes();
    }

    PassLimits limits() {
        return limits;
    }

    DeviceQueue queue() {
        return queue;
    }

    DeviceMemory memory() {
        return memory;
    }

    /** A buffer that lives until the current operator's backward step has run. */
    DeviceBuffer activation(int size) {
        if (size < 1) {
            throw new IllegalArgumentException("a tensor of " + size + " values");
        }
        DeviceBuffer buffer = memory.lease(size);
        activations.add(buffer);
        return buffer;
    }

    /** Releases a buffer early if it is an activation. Only a pass without gradients may call it. */
    void discard(DeviceBuffer buffer) {
        if (activations.remove(buffer)) {
            memory.release(buffer);
        }
    }

    /** A copy that kernels may overwrite. */
    DeviceBuffer upload(float[] values) {
        DeviceBuffer buffer = memory.lease(values.length);
        queue.write(buffer, values);
        return buffer;
    }

    /** A read-only copy, uploaded once in this pass. */
    DeviceBuffer input(float[] values) {
        return inputs.computeIfAbsent(values, this::upload);
    }

    /** A read-only copy, which all layers with an equal table share. */
    DeviceBuffer table(int[] values) {
        return tables.computeIfAbsent(IntBuffer.wrap(values), absent -> {
            DeviceBuffer buffer = memory.lease(values.length);
            queue.write(buffer, values);
            return buffer;
        });
    }

    /** A read-only copy that stays for later passes. */
    DeviceBuffer weight(float[] values) {
        return memory.findWeight(values)
                .orElseGet(() -> memory.addWeight(
                        values,
                        (long) Float.BYTES * values.length,
                        FrozenRows.F32,
                        buffer -> queue.write(buffer, values)))
                .buffer();
    }

    /** A {@link #weight} that must have this length. */
    DeviceBuffer row(float[] values, int columns) {
        if (values.length != columns) {
            throw new IllegalArgumentException(values.length + " values for " + columns + " columns");
        }
        return weight(values);
    }

    DeviceMemory.Weight weight(FrozenMatrix matrix) {
        return memory.findWeight(matrix).orElseGet(() -> WeightUpload.of(matrix, queue, memory));
    }

    /** The result of an operator without a gradient. */
    DeviceTensor result(int rows, int columns, DeviceBuffer result) {
        return record(rows, columns, result, List.of(), dy -> {});
    }

    /** Records an operator. {@code backward} gets the gradient of the result, and may overwrite it or pass it on. */
    DeviceTensor record(
            int rows, int columns, DeviceBuffer result, List<DeviceTensor> operands, Consumer<DeviceBuffer> backward) {
        boolean needsGradient = operands.stream().anyMatch(DeviceTensor::needsGradient);
        return record(
                new DeviceTensor(
                        this, rows, columns, needsGradient, () -> result, () -> queue.read(result, rows * columns)),
                backward);
    }

    DeviceTensor record(DeviceTensor result, Consumer<DeviceBuffer> backward) {
        if (result.needsGradient()) {
            steps.push(new Step(result, activations.size(), backward));
        }
        return result;
    }

    /** Keeps a computation's activations if there is room. Otherwise one step runs it again, at the same place in the order. */
    DeviceTensor recomputed(Supplier<DeviceTensor> computation) {
        int earlierSteps = steps.size();
        int depth = activations.size();
        DeviceTensor result = computation.get();
        List<DeviceBuffer> own = activations.subList(depth, activations.size());
        long bytes = own.stream().mapToLong(DeviceBuffer::bytes).sum();
        if (result.needsGradient() && bytes <= spareBytes) {
            spareBytes -= bytes;
            return result;
        }
        while (steps.size() > earlierSteps) {
            steps.pop();
        }
        boolean created = own.remove(result.buffer());
        unwindTo(depth);
        if (created) {
            activations.add(result.buffer());
        }
        return record(result, dy -> computation.get().accumulate(dy));
    }

    void backward() {
        while (!steps.isEmpty()) {
            Step step = steps.pop();
            unwindTo(step.depth());
            DeviceBuffer gradient = step.result().gradient();
            step.backward().accept(gradient);
            memory.release(gradient);
        }
    }

    private void unwindTo(int depth) {
        while (activations.size() > depth) {
            memory.release(activations.remove(activations.size() - 1));
        }
    }
}
