package computer.autonet.ml.device;

/**
 * A device, as its driver describes it.
 *
 * @param index its position among the devices of all platforms, from 0
 * @param platform {@code CUDA} for NVIDIA's own driver, and otherwise the name of an OpenCL platform
 * @param driver the driver's version
 * @param type {@code GPU}, {@code CPU} or {@code other}
 */
public record DeviceInfo(
        int index,
        String platform,
        String name,
        String vendor,
        String driver,
        String type,
        long memoryBytes,
        long maxBufferBytes) {}
