package computer.autonet.port.file;

/** An input that exceeds its size limit. */
public final class FileTooLargeException extends UnusableFileException {
    private static final long serialVersionUID = 1;

    FileTooLargeException(String found, long limit, String what) {
        super(
                found + ", and the limit for " + what + " is " + size(limit),
                "check that it is the right file, or make it smaller");
    }

    static String size(long bytes) {
        if (bytes % (1 << 20) == 0) {
            return (bytes >> 20) + " MiB";
        }
        return bytes % (1 << 10) == 0 ? (bytes >> 10) + " KiB" : bytes + " bytes";
    }
}
