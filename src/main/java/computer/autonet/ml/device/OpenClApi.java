package computer.autonet.ml.device;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The functions of OpenCL 1.2 that the engine calls, through JNA. Handles, sizes and unused pointers are longs, so it needs a 64-bit JVM. */
final class OpenClApi {
    static final int SUCCESS = 0;

    private static final int ALLOCATION_FAILURE = -4;
    private static final int OUT_OF_HOST_MEMORY = -6;
    private static final int INVALID_BUFFER_SIZE = -61;

    private static final Map<Integer, String> ERRORS = Map.ofEntries(
            Map.entry(-2, "CL_DEVICE_NOT_AVAILABLE"),
            Map.entry(-3, "CL_COMPILER_NOT_AVAILABLE"),
            Map.entry(ALLOCATION_FAILURE, "CL_MEM_OBJECT_ALLOCATION_FAILURE"),
            Map.entry(-5, "CL_OUT_OF_RESOURCES"),
            Map.entry(OUT_OF_HOST_MEMORY, "CL_OUT_OF_HOST_MEMORY"),
            Map.entry(-11, "CL_BUILD_PROGRAM_FAILURE"),
            Map.entry(-36, "CL_INVALID_COMMAND_QUEUE"),
            Map.entry(-43, "CL_INVALID_BUILD_OPTIONS"),
            Map.entry(-54, "CL_INVALID_WORK_GROUP_SIZE"),
            Map.entry(INVALID_BUFFER_SIZE, "CL_INVALID_BUFFER_SIZE"));

    private static boolean loaded;

    /** One of the {@code clGet...Info} functions, bound to its object and property. */
    interface Query {
        int get(long size, byte @Nullable [] value, long[] actualSize);
    }

    private OpenClApi() {}

    /** Binds the system's OpenCL loader. On Linux only development packages install it under a name without a version. */
    static synchronized void load() {
        if (loaded) {
            return;
        }
        if (!Platform.is64Bit()) {
            throw new DeviceException(DeviceException.Kind.NO_DRIVER, "OpenCL needs a 64-bit JVM");
        }
        String library = Platform.isLinux() ? "libOpenCL.so.1" : "OpenCL";
        try {
            Native.register(OpenClApi.class, library);
        } catch (LinkageError e) {
            String reason = String.valueOf(e.getMessage()).lines().limit(2).collect(Collectors.joining(" "));
            throw new DeviceException(
                    DeviceException.Kind.NO_DRIVER, "no OpenCL library could be loaded (" + reason + ")", e);
        }
        loaded = true;
    }

    /** Throws unless {@code status} is success. The action completes "could not". */
    static void check(int status, String action) {
        if (status != SUCCESS) {
            throw failure(status, action);
        }
    }

    static DeviceException failure(int status, String action) {
        boolean memory = status == ALLOCATION_FAILURE || status == OUT_OF_HOST_MEMORY || status == INVALID_BUFFER_SIZE;
        return new DeviceException(
                memory ? DeviceException.Kind.OUT_OF_MEMORY : DeviceException.Kind.FAILED,
                "the OpenCL driver could not " + action + ": " + ERRORS.getOrDefault(status, "error " + status));
    }

    /** A property as one line of printable text. */
    static String text(Query query) {
        return new String(bytes(query), StandardCharsets.UTF_8)
                .replaceAll("[\\p{Cc} ]+", " ")
                .strip();
    }

    /** A 64-bit property of a device. */
    static long number(long device, int property) {
        return ByteBuffer.wrap(bytes(deviceQuery(device, property)))
                .order(ByteOrder.nativeOrder())
                .getLong();
    }

    static Query deviceQuery(long device, int property) {
        return (size, value, actual) -> clGetDeviceInfo(device, property, size, value, actual);
    }

    private static byte[] bytes(Query query) {
        long[] size = new long[1];
        check(query.get(0, null, size), "report a property");
        byte[] value = new byte[Math.max(Long.BYTES, Math.toIntExact(size[0]))];
        check(query.get(value.length, value, size), "report a property");
        return value;
    }

    static native int clGetPlatformIDs(int capacity, long[] platforms, int[] count);

    static native int clGetPlatformInfo(
            long platform, int property, long size, byte @Nullable [] value, long[] actualSize);

    static native int clGetDeviceIDs(long platform, long type, int capacity, long[] devices, int[] count);

    static native int clGetDeviceInfo(long device, int property, long size, byte @Nullable [] value, long[] actualSize);

    static native long clCreateContext(
            long[] properties, int count, long[] devices, long callback, long userData, int[] status);

    static native long clCreateCommandQueue(long context, long device, long properties, int[] status);

    static native long clCreateProgramWithSource(long context, int count, long[] texts, long[] lengths, int[] status);

    static native int clBuildProgram(
            long program, int count, long[] devices, String options, long callback, long userData);

    static native int clGetProgramBuildInfo(
            long program, long device, int property, long size, byte @Nullable [] value, long[] actualSize);

    static native long clCreateKernel(long program, String name, int[] status);

    static native int clSetKernelArg(long kernel, int index, long size, long[] value);

    static native long clCreateBuffer(long context, long flags, long size, long hostPointer, int[] status);

    static native int clEnqueueNDRangeKernel(
            long queue,
            long kernel,
            int axes,
            long offsets,
            long[] items,
            long[] groupItems,
            int waits,
            long waitList,
            long event);

    static native int clEnqueueWriteBuffer(
            long queue,
            long buffer,
            int blocking,
            long offset,
            long size,
            Pointer source,
            int waits,
            long waitList,
            long event);

    static native int clEnqueueReadBuffer(
            long queue,
            long buffer,
            int blocking,
            long offset,
            long size,
            Pointer target,
            int waits,
            long waitList,
            long event);

    static native int clFlush(long queue);

    static native int clFinish(long queue);

    static native int clReleaseMemObject(long buffer);

    static native int clReleaseKernel(long kernel);

    static native int clReleaseProgram(long program);

    static native int clReleaseCommandQueue(long queue);

    static native int clReleaseContext(long context);
}
