package computer.autonet.ml.device;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;

/** The functions of CUDA's driver API that the engine calls, through JNA. Handles and addresses are longs, so it needs a 64-bit JVM. */
final class CudaApi {
    private static final int SUCCESS = 0;
    private static final int OUT_OF_MEMORY = 2;

    private static boolean loaded;

    private CudaApi() {}

    /** Binds and starts the library that comes with NVIDIA's driver, also under WSL2 and in containers. */
    static synchronized void load() {
        if (!loaded) {
            if (!Platform.is64Bit()) {
                throw new DeviceException(DeviceException.Kind.NO_DRIVER, "CUDA needs a 64-bit JVM");
            }
            try {
                Native.register(CudaApi.class, "libcuda.so.1");
            } catch (LinkageError e) {
                throw new DeviceException(DeviceException.Kind.NO_DRIVER, "no NVIDIA driver is installed", e);
            }
            loaded = true;
        }
        check(cuInit(0), "start");
    }

    /** Throws unless {@code status} is success. The action completes "could not". */
    static void check(int status, String action) {
        if (status != SUCCESS) {
            long[] name = new long[1];
            throw new DeviceException(
                    status == OUT_OF_MEMORY ? DeviceException.Kind.OUT_OF_MEMORY : DeviceException.Kind.FAILED,
                    "NVIDIA's driver could not " + action + ": "
                            + (cuGetErrorName(status, name) == SUCCESS
                                    ? new Pointer(name[0]).getString(0)
                                    : "error " + status));
        }
    }

    static native int cuInit(int flags);

    static native int cuGetErrorName(int status, long[] name);

    static native int cuDriverGetVersion(int[] version);

    static native int cuDeviceGetCount(int[] count);

    static native int cuDeviceGet(int[] device, int ordinal);

    static native int cuDeviceGetName(byte[] name, int capacity, int device);

    static native int cuDeviceGetAttribute(int[] value, int attribute, int device);

    static native int cuDeviceTotalMem_v2(long[] bytes, int device);

    static native int cuCtxCreate_v2(long[] context, int flags, int device);

    static native int cuCtxSetCurrent(long context);

    static native int cuCtxSynchronize();

    static native int cuCtxDestroy_v2(long context);

    static native int cuMemGetInfo_v2(long[] free, long[] total);

    static native int cuMemAlloc_v2(long[] address, long bytes);

    static native int cuMemFree_v2(long address);

    static native int cuMemAllocHost_v2(long[] address, long bytes);

    static native int cuMemcpyHtoDAsync_v2(long target, long source, long bytes, long stream);

    static native int cuMemcpyDtoH_v2(long target, long source, long bytes);

    static native int cuModuleLoadData(long[] module, String ptx);

    static native int cuModuleGetFunction(long[] function, long module, String name);

    static native int cuLaunchKernel(
            long function,
            int across,
            int down,
            int deep,
            int lanes,
            int lanesDown,
            int lanesDeep,
            int sharedBytes,
            long stream,
            long arguments,
            long extra);
}
