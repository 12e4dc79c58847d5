package computer.autonet.audit;

import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.Path;

/** A folder that is no export, or that cannot be read or written; the message says what to do. */
public final class ExportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ExportException(String message) {
        super(message);
    }

    public ExportException(String message, Throwable cause) {
        super(message, cause);
    }

    public static ExportException unwritable(Path place, IOException cause) {
        return new ExportException(
                place + " cannot be written: " + IoFailure.reason(cause) + "; "
                        + IoFailure.of(cause, place).remedy(),
                cause);
    }
}
