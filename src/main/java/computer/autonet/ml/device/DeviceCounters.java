package computer.autonet.ml.device;

/**
 * What a device has done since it was opened.
 *
 * @param reads transfers to the host, each of which waits for the device
 * @param allocations buffers created by the driver
 * @param heldBytes the device memory held now, by weights and pooled buffers
 */
public record DeviceCounters(
        long launches, long bytesUp, long bytesDown, long reads, long allocations, long heldBytes) {}
