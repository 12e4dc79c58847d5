package computer.autonet.ml.device;

/** A failure of a driver or device. The message is the cause alone; the same work can still run on the CPU. */
public final class DeviceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What went wrong. */
    public enum Kind {
        /** There is no library, driver or device. */
        NO_DRIVER,
        /** The work does not fit the device's memory. */
        OUT_OF_MEMORY,
        /** The driver reported any other error. */
        FAILED
    }

    private final Kind kind;

    public DeviceException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public DeviceException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
