package computer.autonet.ml.device;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;

/** A device with the driver's handles for it and its platform. */
record InstalledDevice(long platform, long handle, DeviceInfo info) {
    private static final int MAX_LISTED = 64;
    private static final long TYPE_CPU = 2;
    private static final long TYPE_GPU = 4;
    private static final long TYPE_ALL = 0xFFFFFFFFL;
    private static final long CORRECTLY_ROUNDED_DIVIDE = 1 << 7;

    private static final int PLATFORM_NAME = 0x0902;
    private static final int TYPE = 0x1000;
    private static final int MAX_MEM_ALLOC_SIZE = 0x1010;
    private static final int SINGLE_FP_CONFIG = 0x101B;
    private static final int GLOBAL_MEM_SIZE = 0x101F;
    private static final int NAME = 0x102B;
    private static final int VENDOR = 0x102C;
    private static final int DRIVER_VERSION = 0x102D;

    /** Loads all drivers. One that finds no hardware does not hide the devices of the others. */
    static synchronized List<InstalledDevice> all() {
        OpenClApi.load();
        long[] platforms = handles((ids, count) -> OpenClApi.clGetPlatformIDs(ids.length, ids, count));
        List<InstalledDevice> devices = new ArrayList<>();
        for (long platform : platforms) {
            for (long device :
                    handles((ids, count) -> OpenClApi.clGetDeviceIDs(platform, TYPE_ALL, ids.length, ids, count))) {
                devices.add(new InstalledDevice(platform, device, describe(devices.size(), platform, device)));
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

    boolean offersExactDivision() {
        return (OpenClApi.number(handle, SINGLE_FP_CONFIG) & CORRECTLY_ROUNDED_DIVIDE) != 0;
    }
}
