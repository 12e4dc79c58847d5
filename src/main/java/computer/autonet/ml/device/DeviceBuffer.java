package computer.autonet.ml.device;

/** A lease of device memory. Using it after its release throws, where the device would silently read another tensor. */
final class DeviceBuffer {
    private final long handle;
    private final long bytes;
    private boolean released;

    DeviceBuffer(long handle, long bytes) {
        this.handle = handle;
        this.bytes = bytes;
    }

    long handle() {
        if (released) {
            throw new IllegalStateException("a device buffer was used after its release");
        }
        return handle;
    }

    long bytes() {
        return bytes;
    }

    /** Ends the lease, and returns the handle. */
    long end() {
        long ended = handle();
        released = true;
        return ended;
    }
}
