package computer.autonet.ml.device;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A device's context and its command queue. Commands run in order, so a buffer can be reused as soon as its last use is enqueued.
 * Not thread-safe.
 */
final class DeviceQueue implements DeviceMemory.Allocator, AutoCloseable {
    /** {@code LANES} in functions.cl. */
    private static final int LANES = 64;

    /** {@code TILE} in products.cl. */
    static final int TILE = 32;

    /** Holds the uploads of a typical step, so that none of them waits for the device. */
    private static final int STAGING_BYTES = 16 << 20;

    /** A driver may hold commands back until it is flushed, while the device idles. */
    private static final int LAUNCHES_PER_FLUSH = 64;

    private static final long CONTEXT_PLATFORM = 0x1084;
    private static final long READ_WRITE = 1;

    private final long context;
    private final long queue;
    private final KernelProgram program;

    /** The sources of pending writes. */
    private final Memory staging;

    private int staged;
    private long launches;
    private long bytesUp;
    private long bytesDown;
    private long reads;
    private long allocations;

    DeviceQueue(InstalledDevice device, String source, String options) {
        int[] status = new int[1];
        context = OpenClApi.clCreateContext(
                new long[] {CONTEXT_PLATFORM, device.platform(), 0}, 1, new long[] {device.handle()}, 0, 0, status);
        OpenClApi.check(status[0], "open the device");
        queue = OpenClApi.clCreateCommandQueue(context, device.handle(), 0, status);
        try {
            OpenClApi.check(status[0], "create a command queue");
            program = new KernelProgram(context, device, source, options);
        } catch (DeviceException e) {
            releaseContext();
            throw e;
        }
        staging = new Memory(STAGING_BYTES);
    }

    static int tiles(int size) {
        return (size + TILE - 1) / TILE;
    }

    @Override
    public long allocate(long bytes) {
        int[] status = new int[1];
        long buffer = OpenClApi.clCreateBuffer(context, READ_WRITE, bytes, 0, status);
        OpenClApi.check(status[0], "allocate " + bytes + " bytes");
        allocations++;
        return buffer;
    }

    /** Waits first, because a driver keeps a buffer's memory until its commands have run. */
    @Override
    public void free(long buffer) {
        try {
            finish();
        } finally {
            OpenClApi.clReleaseMemObject(buffer);
        }
    }

    void write(DeviceBuffer target, float[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(values);
        write(target, 0, bytes.array());
    }

    void write(DeviceBuffer target, int[] values) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asIntBuffer().put(values);
        write(target, 0, bytes.array());
    }

    void write(DeviceBuffer target, long offset, byte[] bytes) {
        for (int from = 0; from < bytes.length; from += STAGING_BYTES) {
            int count = Math.min(STAGING_BYTES, bytes.length - from);
            if (staged + count > STAGING_BYTES) {
                finish();
            }
            Pointer source = staging.share(staged);
            source.write(0, bytes, from, count);
            staged += count;
            OpenClApi.check(
                    OpenClApi.clEnqueueWriteBuffer(queue, target.handle(), 0, offset + from, count, source, 0, 0, 0),
                    "write to the device");
        }
        bytesUp += bytes.length;
    }

    /** Waits for all commands, and returns the buffer's first values. */
    float[] read(DeviceBuffer source, int count) {
        float[] values = new float[count];
        long bytes = (long) Float.BYTES * count;
        OpenClApi.check(
                OpenClApi.clEnqueueReadBuffer(queue, source.handle(), 1, 0, bytes, values, 0, 0, 0), "read a result");
        bytesDown += bytes;
        reads++;
        return values;
    }

    /** Launches a kernel of elements.cl, whose first argument is {@code size}. */
    void forElements(String kernel, int size, @Nullable Object... arguments) {
        launch(kernel, (size + LANES - 1) / LANES, 1, 1, size, Arrays.asList(arguments));
    }

    /** Launches a kernel of rows.cl. */
    void forRows(String kernel, int rows, @Nullable Object... arguments) {
        launch(kernel, rows, 1, 1, arguments);
    }

    /**
     * Launches a grid of work-groups.
     *
     * @param arguments integers, floats, booleans, buffers, null for no buffer, and lists of these
     */
    void launch(String name, int across, int down, int deep, @Nullable Object... arguments) {
        long kernel = program.kernel(name);
        var unused = bind(kernel, 0, Arrays.asList(arguments));
        long[] items = {(long) across * LANES, down, deep};
        OpenClApi.check(
                OpenClApi.clEnqueueNDRangeKernel(
                        queue, kernel, items.length, 0, items, new long[] {LANES, 1, 1}, 0, 0, 0),
                "run kernel " + name);
        if (++launches % LAUNCHES_PER_FLUSH == 0) {
            OpenClApi.check(OpenClApi.clFlush(queue), "start its commands");
        }
    }

    /** Returns the index of the next argument. */
    private static int bind(long kernel, int first, List<?> arguments) {
        int index = first;
        for (Object argument : arguments) {
            if (argument == null) {
                set(kernel, index++, Long.BYTES, 0);
            } else if (argument instanceof List<?> several) {
                index = bind(kernel, index, several);
            } else if (argument instanceof DeviceBuffer buffer) {
                set(kernel, index++, Long.BYTES, buffer.handle());
            } else if (argument instanceof Float number) {
                set(kernel, index++, Float.BYTES, Float.floatToRawIntBits(number));
            } else if (argument instanceof Boolean flag) {
                set(kernel, index++, Integer.BYTES, flag ? 1 : 0);
            } else {
                set(kernel, index++, Integer.BYTES, (Integer) argument);
            }
        }
        return index;
    }

    /** The host is little-endian, so a shorter value is at the start of the long. */
    private static void set(long kernel, int index, int size, long bits) {
        OpenClApi.check(OpenClApi.clSetKernelArg(kernel, index, size, new long[] {bits}), "set a kernel's argument");
    }

    void finish() {
        OpenClApi.check(OpenClApi.clFinish(queue), "finish its commands");
        staged = 0;
    }

    DeviceCounters counters(long heldBytes) {
        return new DeviceCounters(launches, bytesUp, bytesDown, reads, allocations, heldBytes);
    }

    /** Ignores errors, because a failed device is closed too. */
    @Override
    public void close() {
        OpenClApi.clFinish(queue);
        program.close();
        releaseContext();
        staging.close();
    }

    private void releaseContext() {
        if (queue != 0) {
            OpenClApi.clReleaseCommandQueue(queue);
        }
        OpenClApi.clReleaseContext(context);
    }
}
