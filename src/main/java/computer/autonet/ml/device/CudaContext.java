package computer.autonet.ml.device;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An NVIDIA card, whose driver assembles the programs from their PTX and caches the result. */
final class CudaContext implements Driver {
    static final String PLATFORM = "CUDA";

    /** One part in this many of the free memory is left for the driver's rounding, its code and other programs. */
    private static final int RESERVED_PART = 12;

    /** The first generation with the {@code mma} shapes of nvidia.cl. */
    private static final int AMPERE = 8;

    private static final int MULTIPROCESSOR_COUNT = 16;
    private static final int COMPUTE_CAPABILITY_MAJOR = 75;

    private final int device;
    private final long context;
    private final long staging;
    private final Map<KernelProgram, Long> modules = new HashMap<>();

    /** The values of a launch's arguments, and then a pointer to each. */
    private final Memory arguments = new Memory(2L * Long.BYTES * MAX_ARGUMENTS);

    private final LongBuffer slots =
            arguments.getByteBuffer(0, arguments.size()).asLongBuffer();

    private CudaContext(int device) {
        this.device = device;
        long[] handle = new long[1];
        CudaApi.check(CudaApi.cuCtxCreate_v2(handle, 0, device), "open the device");
        context = handle[0];
        try {
            CudaApi.check(CudaApi.cuMemAllocHost_v2(handle, STAGING_BYTES), "allocate host memory");
        } catch (DeviceException e) {
            CudaApi.cuCtxDestroy_v2(context);
            throw e;
        }
        staging = handle[0];
        for (int i = 0; i < MAX_ARGUMENTS; i++) {
            slots.put(MAX_ARGUMENTS + i, Pointer.nativeValue(arguments) + (long) Long.BYTES * i);
        }
    }

    /** All cards, numbered from {@code firstIndex}. Throws if there is none. */
    static List<InstalledDevice> installed(int firstIndex) {
        CudaApi.load();
        int[] count = new int[1];
        CudaApi.check(CudaApi.cuDeviceGetCount(count), "count its cards");
        if (count[0] == 0) {
            throw new DeviceException(DeviceException.Kind.NO_DRIVER, "NVIDIA's driver found no card");
        }
        List<InstalledDevice> devices = new ArrayList<>();
        for (int i = 0; i < count[0]; i++) {
            int[] device = new int[1];
            CudaApi.check(CudaApi.cuDeviceGet(device, i), "find a card");
            devices.add(
                    new InstalledDevice(describe(firstIndex + i, device[0]), settings -> new CudaContext(device[0])));
        }
        return devices;
    }

    private static DeviceInfo describe(int index, int device) {
        byte[] name = new byte[256];
        int[] version = new int[1];
        long[] bytes = new long[1];
        CudaApi.check(CudaApi.cuDeviceGetName(name, name.length, device), "report a property");
        CudaApi.check(CudaApi.cuDriverGetVersion(version), "report a property");
        CudaApi.check(CudaApi.cuDeviceTotalMem_v2(bytes, device), "report a property");
        String driver = version[0] / 1_000 + "." + version[0] % 1_000 / 10;
        return new DeviceInfo(index, PLATFORM, Native.toString(name), "Nvidia", driver, "GPU", bytes[0], bytes[0]);
    }

    private int attribute(int attribute) {
        int[] value = new int[1];
        CudaApi.check(CudaApi.cuDeviceGetAttribute(value, attribute, device), "report a property");
        return value[0];
    }

    @Override
    public void enter() {
        CudaApi.check(CudaApi.cuCtxSetCurrent(context), "select the device");
    }

    @Override
    public long usableBytes() {
        long[] free = new long[1];
        CudaApi.check(CudaApi.cuMemGetInfo_v2(free, new long[1]), "report its free memory");
        return free[0] - free[0] / RESERVED_PART;
    }

    @Override
    public int units() {
        return attribute(MULTIPROCESSOR_COUNT);
    }

    @Override
    public boolean hasTensorCores() {
        return attribute(COMPUTE_CAPABILITY_MAJOR) >= AMPERE;
    }

    @Override
    public long allocate(long bytes) {
        long[] address = new long[1];
        CudaApi.check(CudaApi.cuMemAlloc_v2(address, bytes), "allocate " + bytes + " bytes");
        return address[0];
    }

    @Override
    public void free(long buffer) {
        CudaApi.cuMemFree_v2(buffer);
    }

    @Override
    public Pointer staging() {
        return new Pointer(staging);
    }

    @Override
    public void write(long buffer, long offset, int staged, int bytes) {
        CudaApi.check(CudaApi.cuMemcpyHtoDAsync_v2(buffer + offset, staging + staged, bytes, 0), "write to the device");
    }

    @Override
    public void read(long buffer, long offset, int bytes) {
        CudaApi.check(CudaApi.cuMemcpyDtoH_v2(staging, buffer + offset, bytes), "read a result");
    }

    @Override
    public long kernel(KernelProgram program, String name) {
        long[] kernel = new long[1];
        CudaApi.check(
                CudaApi.cuModuleGetFunction(kernel, modules.computeIfAbsent(program, CudaContext::load), name),
                "find kernel " + name);
        return kernel[0];
    }

    private static long load(KernelProgram program) {
        long[] module = new long[1];
        CudaApi.check(CudaApi.cuModuleLoadData(module, program.ptx()), "compile the kernels of " + program.name());
        return module[0];
    }

    /** The driver knows the arguments' sizes, and has copied their values when it returns. */
    @Override
    public void launch(long kernel, int lanes, int across, int down, int deep, long[] values, int[] sizes, int count) {
        slots.put(0, values, 0, count);
        long pointers = Pointer.nativeValue(arguments) + (long) Long.BYTES * MAX_ARGUMENTS;
        CudaApi.check(
                CudaApi.cuLaunchKernel(kernel, across, down, deep, lanes, 1, 1, 0, 0, pointers, 0), "run a kernel");
    }

    @Override
    public void finish() {
        CudaApi.check(CudaApi.cuCtxSynchronize(), "finish its commands");
    }

    /** The context takes its memory and modules with it. */
    @Override
    public void close() {
        CudaApi.cuCtxDestroy_v2(context);
        arguments.close();
    }
}
