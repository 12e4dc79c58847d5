package computer.autonet.ml.device;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A device of an OpenCL driver, which compiles the programs from their source. */
final class OpenClContext implements Driver {
    static final String EXACT_DIVISION = "-DEXACT_DIVIDE -cl-fp32-correctly-rounded-divide-sqrt";

    /** One part in this many of the memory is left to the driver and the display. */
    private static final int RESERVED_PART = 8;

    /** A driver may hold commands back until it is flushed, while the device idles. */
    private static final int LAUNCHES_PER_FLUSH = 64;

    private static final int MAX_LISTED = 64;
    private static final int MAX_LOG_CHARACTERS = 1_000;

    private static final long READ_WRITE = 1;
    private static final long TYPE_CPU = 2;
    private static final long TYPE_GPU = 4;
    private static final long TYPE_ALL = 0xFFFFFFFFL;
    private static final long CORRECTLY_ROUNDED_DIVIDE = 1 << 7;
    private static final int PLATFORM_NAME = 0x0902;
    private static final int TYPE = 0x1000;
    private static final int MAX_COMPUTE_UNITS = 0x1002;
    private static final int MAX_MEM_ALLOC_SIZE = 0x1010;
    private static final int SINGLE_FP_CONFIG = 0x101B;
    private static final int GLOBAL_MEM_SIZE = 0x101F;
    private static final int NAME = 0x102B;
    private static final int VENDOR = 0x102C;
    private static final int DRIVER_VERSION = 0x102D;
    private static final long CONTEXT_PLATFORM = 0x1084;
    private static final int BUILD_LOG = 0x1183;

    private final long device;
    private final DeviceSettings settings;
    private final long context;
    private final long queue;
    private final Memory staging = new Memory(STAGING_BYTES);
    private final Map<KernelProgram, Long> programs = new HashMap<>();
    private final List<Long> kernels = new ArrayList<>();
    private int launches;

    private OpenClContext(long platform, long device, DeviceSettings settings) {
        this.device = device;
        this.settings = settings;
        int[] status = new int[1];
        context = OpenClApi.clCreateContext(
                new long[] {CONTEXT_PLATFORM, platform, 0}, 1, new long[] {device}, 0, 0, status);
        OpenClApi.check(status[0], "open the device");
        queue = OpenClApi.clCreateCommandQueue(context, device, 0, status);
        if (status[0] != OpenClApi.SUCCESS) {
            OpenClApi.clReleaseContext(context);
            throw OpenClApi.failure(status[0], "create a command queue");
        }
    }

    /** The devices of all platforms, numbered from {@code firstIndex}. Throws NO_DRIVER if there is none. */
    static List<InstalledDevice> installed(int firstIndex) {
        OpenClApi.load();
        long[] platforms = handles((ids, count) -> OpenClApi.clGetPlatformIDs(ids.length, ids, count));
        List<InstalledDevice> devices = new ArrayList<>();
        for (long platform : platforms) {
            for (long device :
                    handles((ids, count) -> OpenClApi.clGetDeviceIDs(platform, TYPE_ALL, ids.length, ids, count))) {
                devices.add(new InstalledDevice(
                        describe(firstIndex + devices.size(), platform, device),
                        settings -> new OpenClContext(platform, device, settings)));
            }
        }
        if (devices.isEmpty()) {
            throw new DeviceException(
                    DeviceException.Kind.NO_DRIVER,
                    platforms.length == 0 ? "no OpenCL driver is installed" : "no OpenCL driver found a device");
        }
        return devices;
    }

    private static long[] handles(BiFunction<long[], int[], Integer> listing) {
        long[] handles = new long[MAX_LISTED];
        int[] count = new int[1];
        int status = listing.apply(handles, count);
        return Arrays.copyOf(handles, status == OpenClApi.SUCCESS ? Math.min(MAX_LISTED, count[0]) : 0);
    }

    private static DeviceInfo describe(int index, long platform, long device) {
        long type = OpenClApi.number(device, TYPE);
        return new DeviceInfo(
                index,
                OpenClApi.text((size, value, actual) ->
                        OpenClApi.clGetPlatformInfo(platform, PLATFORM_NAME, size, value, actual)),
                OpenClApi.text(OpenClApi.deviceQuery(device, NAME)),
                OpenClApi.text(OpenClApi.deviceQuery(device, VENDOR)),
                OpenClApi.text(OpenClApi.deviceQuery(device, DRIVER_VERSION)),
                (type & TYPE_CPU) != 0 ? "CPU" : (type & TYPE_GPU) != 0 ? "GPU" : "other",
                OpenClApi.number(device, GLOBAL_MEM_SIZE),
                OpenClApi.number(device, MAX_MEM_ALLOC_SIZE));
    }

    /** OpenCL does not report what other programs hold. */
    @Override
    public long usableBytes() {
        long bytes = OpenClApi.number(device, GLOBAL_MEM_SIZE);
        return bytes - bytes / RESERVED_PART;
    }

    @Override
    public int units() {
        return (int) OpenClApi.number(device, MAX_COMPUTE_UNITS);
    }

    @Override
    public boolean hasTensorCores() {
        return settings.emulatesMma();
    }

    @Override
    public long allocate(long bytes) {
        int[] status = new int[1];
        long buffer = OpenClApi.clCreateBuffer(context, READ_WRITE, bytes, 0, status);
        OpenClApi.check(status[0], "allocate " + bytes + " bytes");
        return buffer;
    }

    @Override
    public void free(long buffer) {
        OpenClApi.clReleaseMemObject(buffer);
    }

    @Override
    public Pointer staging() {
        return staging;
    }

    @Override
    public void write(long buffer, long offset, int staged, int bytes) {
        OpenClApi.check(
                OpenClApi.clEnqueueWriteBuffer(queue, buffer, 0, offset, bytes, staging.share(staged), 0, 0, 0),
                "write to the device");
    }

    @Override
    public void read(long buffer, long offset, int bytes) {
        OpenClApi.check(
                OpenClApi.clEnqueueReadBuffer(queue, buffer, 1, offset, bytes, staging, 0, 0, 0), "read a result");
    }

    @Override
    public long kernel(KernelProgram program, String name) {
        int[] status = new int[1];
        long kernel = OpenClApi.clCreateKernel(programs.computeIfAbsent(program, this::compile), name, status);
        OpenClApi.check(status[0], "create kernel " + name);
        kernels.add(kernel);
        return kernel;
    }

    private long compile(KernelProgram source) {
        byte[] text = settings.edit().apply(source.source()).getBytes(StandardCharsets.UTF_8);
        int[] status = new int[1];
        long program;
        try (var copy = new Memory(text.length)) {
            copy.write(0, text, 0, text.length);
            program = OpenClApi.clCreateProgramWithSource(
                    context, 1, new long[] {Pointer.nativeValue(copy)}, new long[] {text.length}, status);
        }
        OpenClApi.check(status[0], "read the kernels");
        int built = OpenClApi.clBuildProgram(program, 1, new long[] {device}, buildOptions(), 0, 0);
        if (built != OpenClApi.SUCCESS) {
            String log = OpenClApi.text((size, value, actual) ->
                    OpenClApi.clGetProgramBuildInfo(program, device, BUILD_LOG, size, value, actual));
            OpenClApi.clReleaseProgram(program);
            String start = log.substring(0, Math.min(log.length(), MAX_LOG_CHARACTERS));
            throw OpenClApi.failure(built, "compile the kernels" + (log.isEmpty() ? "" : " (" + start + ")"));
        }
        return program;
    }

    private String buildOptions() {
        boolean divides = (OpenClApi.number(device, SINGLE_FP_CONFIG) & CORRECTLY_ROUNDED_DIVIDE) != 0;
        boolean cpu = (OpenClApi.number(device, TYPE) & TYPE_CPU) != 0;
        return ("-w -cl-std=CL1.2 " + (divides ? EXACT_DIVISION + " " : "") + (cpu ? "-DROLLED " : "")
                        + settings.buildOptions())
                .strip();
    }

    /** The host is little-endian, so a shorter argument is at the start of its long. */
    @Override
    public void launch(long kernel, int lanes, int across, int down, int deep, long[] values, int[] sizes, int count) {
        for (int i = 0; i < count; i++) {
            OpenClApi.check(
                    OpenClApi.clSetKernelArg(kernel, i, sizes[i], new long[] {values[i]}), "set a kernel's argument");
        }
        long[] items = {(long) across * lanes, down, deep};
        OpenClApi.check(
                OpenClApi.clEnqueueNDRangeKernel(
                        queue, kernel, items.length, 0, items, new long[] {lanes, 1, 1}, 0, 0, 0),
                "run a kernel");
        if (++launches % LAUNCHES_PER_FLUSH == 0) {
            OpenClApi.check(OpenClApi.clFlush(queue), "start its commands");
        }
    }

    @Override
    public void finish() {
        OpenClApi.check(OpenClApi.clFinish(queue), "finish its commands");
    }

    @Override
    public void close() {
        OpenClApi.clFinish(queue);
        kernels.forEach(OpenClApi::clReleaseKernel);
        programs.values().forEach(OpenClApi::clReleaseProgram);
        OpenClApi.clReleaseCommandQueue(queue);
        OpenClApi.clReleaseContext(context);
        staging.close();
    }
}
