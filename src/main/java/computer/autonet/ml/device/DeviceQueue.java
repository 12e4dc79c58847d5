package computer.autonet.ml.device;

import computer.autonet.ml.tensor.kernel.Gemm;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Transfers and launches on a {@link Driver}. Commands run in order, so a buffer can be reused as soon as its last use is enqueued.
 * Not thread-safe.
 */
final class DeviceQueue implements DeviceMemory.Allocator {
    /** {@code TILE} in tiles.cl. */
    static final int TILE = 32;

    private static final KernelProgram ELEMENTS = KernelProgram.named("elements");
    private static final KernelProgram ROWS = KernelProgram.named("rows");
    private static final KernelProgram LONG_ROWS = KernelProgram.named("long_rows");

    /** As in {@code EACH_ELEMENT}. */
    private static final int ELEMENTS_PER_ITEM = 4;

    /** A row of this length keeps a larger work-group busy. */
    private static final int LONG_ROW = 1_024;

    private final Driver driver;
    private final ByteBuffer staging;
    private final Map<KernelProgram, Map<String, Long>> kernels = new HashMap<>();
    private final long[] values = new long[Driver.MAX_ARGUMENTS];
    private final int[] sizes = new int[Driver.MAX_ARGUMENTS];

    /** Lets a test break a running program's device: while this file exists, every value that is read has a wrong bit. */
    private final Optional<Path> wrongBit =
            Optional.ofNullable(System.getProperty("autonet.device.wrong-bit")).map(Path::of);

    /** The end of the sources of pending writes. */
    private int staged;

    private long launches;
    private long bytesUp;
    private long bytesDown;
    private long reads;
    private long allocations;

    /** Puts a range of an upload's bytes at the start of {@code target}. */
    private interface Source {
        void copy(long from, ByteBuffer target);
    }

    DeviceQueue(Driver driver) {
        this.driver = driver;
        this.staging = driver.staging().getByteBuffer(0, Driver.STAGING_BYTES);
    }

    static int tiles(int size) {
        return Gemm.ceilDiv(size, TILE);
    }

    @Override
    public long allocate(long bytes) {
        allocations++;
        return driver.allocate(bytes);
    }

    @Override
    public void free(long buffer) {
        try {
            finish();
        } finally {
            driver.free(buffer);
        }
    }

    void write(DeviceBuffer target, float[] source) {
        write(
                target,
                0,
                (long) Float.BYTES * source.length,
                (from, bytes) ->
                        bytes.asFloatBuffer().put(source, (int) (from / Float.BYTES), bytes.capacity() / Float.BYTES));
    }

    void write(DeviceBuffer target, int[] source) {
        write(
                target,
                0,
                (long) Integer.BYTES * source.length,
                (from, bytes) -> bytes.asIntBuffer()
                        .put(source, (int) (from / Integer.BYTES), bytes.capacity() / Integer.BYTES));
    }

    /** Writes the buffer's bytes up to its limit. */
    void write(DeviceBuffer target, long offset, ByteBuffer source) {
        write(target, offset, source.limit(), (from, bytes) -> bytes.put(0, source, (int) from, bytes.capacity()));
    }

    private void write(DeviceBuffer target, long offset, long size, Source source) {
        for (long from = 0; from < size; from += Driver.STAGING_BYTES) {
            int count = (int) Math.min(Driver.STAGING_BYTES, size - from);
            if (staged + count > Driver.STAGING_BYTES) {
                finish();
            }
            source.copy(from, staging.slice(staged, count).order(ByteOrder.LITTLE_ENDIAN));
            driver.write(target.handle(), offset + from, staged, count);
            staged += count;
        }
        bytesUp += size;
    }

    /** Waits for all commands, and returns the buffer's first values. */
    float[] read(DeviceBuffer source, int count) {
        float[] result = new float[count];
        for (int from = 0, piece; from < count; from += piece) {
            piece = Math.min(Driver.STAGING_BYTES / Float.BYTES, count - from);
            driver.read(source.handle(), (long) Float.BYTES * from, Float.BYTES * piece);
            staging.asFloatBuffer().get(result, from, piece);
        }
        staged = 0;
        bytesDown += (long) Float.BYTES * count;
        reads++;
        if (wrongBit.isPresent() && Files.exists(wrongBit.get())) {
            for (int i = 0; i < count; i++) {
                result[i] = Float.intBitsToFloat(Float.floatToRawIntBits(result[i]) ^ 1);
            }
        }
        return result;
    }

    /** Launches a kernel of elements.cl, whose first argument is {@code size}. */
    void forElements(String kernel, int size, @Nullable Object... arguments) {
        int groups = Gemm.ceilDiv(size, ELEMENTS_PER_ITEM * ELEMENTS.lanes());
        launch(ELEMENTS, kernel, groups, 1, 1, size, Arrays.asList(arguments));
    }

    /** Launches a kernel of rows.cl, whose first argument is {@code columns}. */
    void forRows(String kernel, int rows, int columns, @Nullable Object... arguments) {
        launch(columns < LONG_ROW ? ROWS : LONG_ROWS, kernel, rows, 1, 1, columns, Arrays.asList(arguments));
    }

    /**
     * Launches a grid of work-groups. NVIDIA limits {@code down} and {@code deep} to 65,535.
     *
     * @param arguments integers, floats, booleans, buffers, null for no buffer, and lists of these
     */
    void launch(KernelProgram program, String name, int across, int down, int deep, @Nullable Object... arguments) {
        long kernel = kernels.computeIfAbsent(program, absent -> new HashMap<>())
                .computeIfAbsent(name, absent -> driver.kernel(program, name));
        driver.launch(kernel, program.lanes(), across, down, deep, values, sizes, bind(0, Arrays.asList(arguments)));
        launches++;
    }

    /** Returns the index of the next argument. */
    private int bind(int first, List<?> arguments) {
        int index = first;
        for (Object argument : arguments) {
            if (argument == null) {
                set(index++, Long.BYTES, 0);
            } else if (argument instanceof Integer number) {
                set(index++, Integer.BYTES, number);
            } else if (argument instanceof DeviceBuffer buffer) {
                set(index++, Long.BYTES, buffer.handle());
            } else if (argument instanceof Float number) {
                set(index++, Float.BYTES, Float.floatToRawIntBits(number));
            } else if (argument instanceof Boolean flag) {
                set(index++, Integer.BYTES, flag ? 1 : 0);
            } else {
                index = bind(index, (List<?>) argument);
            }
        }
        return index;
    }

    private void set(int index, int size, long bits) {
        sizes[index] = size;
        values[index] = bits;
    }

    void finish() {
        driver.finish();
        staged = 0;
    }

    DeviceCounters counters(long heldBytes) {
        return new DeviceCounters(launches, bytesUp, bytesDown, reads, allocations, heldBytes);
    }
}
