package computer.autonet.ml.device;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value in a pass of {@link DeviceOps}, with its gradient. */
final class DeviceTensor {
    /**
     * Where a kernel adds to a sum.
     *
     * @param start null if the sum starts from +0, in which case the kernel must write all of {@code target}
     */
    record Sum(@Nullable DeviceBuffer start, DeviceBuffer target) {}

    private final DeviceTape tape;
    private final int rows;
    private final int columns;
    private final boolean needsGradient;
    private final Supplier<DeviceBuffer> buffer;
    private final Supplier<float[]> values;
    private @Nullable DeviceBuffer gradient;

    DeviceTensor(
            DeviceTape tape,
            int rows,
            int columns,
            boolean needsGradient,
            Supplier<DeviceBuffer> buffer,
            Supplier<float[]> values) {
        this.tape = tape;
        this.rows = rows;
        this.columns = columns;
        this.needsGradient = needsGradient;
        this.buffer = buffer;
        this.values = values;
    }

    int rows() {
        return rows;
    }

    int columns() {
        return columns;
    }

    int size() {
        return rows * columns;
    }

    boolean needsGradient() {
        return needsGradient;
    }

    DeviceBuffer buffer() {
        return buffer.get();
    }

    float[] values() {
        return values.get();
    }

    /** Kernels check no bounds, so operators check shapes. */
    void requireShape(int expectedRows, int expectedColumns) {
        if (rows != expectedRows || columns != expectedColumns) {
            throw new IllegalArgumentException(
                    "expected shape " + expectedRows + " x " + expectedColumns + ", not " + rows + " x " + columns);
        }
    }

    /** The gradient so far, zero at first. */
    DeviceBuffer gradient() {
        if (gradient == null) {
            gradient = tape.upload(new float[size()]);
        }
        return gradient;
    }

    /** The gradient, for a kernel that adds to it. */
    Sum sum() {
        DeviceBuffer start = gradient;
        if (gradient == null) {
            gradient = tape.memory().lease(size());
        }
        return new Sum(start, gradient);
    }

    /** Adds to the gradient. As on the CPU, the first addend becomes the sum: adding it to zeros would lose the sign of -0. */
    void accumulate(DeviceBuffer addend) {
        if (!needsGradient) {
            return;
        }
        if (gradient == null) {
            gradient = tape.memory().takeOver(addend);
        } else {
            tape.queue().forElements("add_scaled", size(), gradient, addend, 1f, gradient);
        }
    }
}
