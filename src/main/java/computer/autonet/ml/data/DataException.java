package computer.autonet.ml.data;

import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.training.DataFileException;
import java.io.IOException;

/** The errors of the data readers, the model hub and model folders. */
public final class DataException extends DataFileException {
    private static final long serialVersionUID = 1L;

    /** Why. The names are stable: callers and logs may rely on them. */
    public enum Reason {
        /** No such data set or file. */
        DATASET_NOT_FOUND,
        /** A file that is not what its name says. */
        DATASET_MALFORMED,
        /** Fewer images than a division needs. */
        DATASET_TOO_SMALL,
        /** A split that is not of the known form. */
        SPLIT_INVALID,
        /** More rounds than there is fresh truth for. */
        ROUNDS_EXCEED_TRUTH,
        /** Data beyond a stated limit. */
        DATASET_TOO_LARGE,
        /** A column that the table does not have. */
        COLUMN_UNKNOWN,
        /** Data that an existing model cannot read. */
        DATA_MISMATCH,
        /** Options that contradict each other or the data. */
        OPTIONS_INVALID,
        MODEL_NOT_FOUND,
        MODEL_MALFORMED,
        MODEL_UNSUPPORTED,
        DOWNLOAD_FAILED,
        FILE_NOT_WRITTEN
    }

    private final Reason reason;

    public DataException(Reason reason, String problem, String remedy) {
        super(reason.name(), problem, remedy);
        this.reason = reason;
    }

    public DataException(Reason reason, String problem, String remedy, Throwable cause) {
        this(reason, problem, remedy);
        initCause(cause);
    }

    public static DataException malformed(String problem, String remedy) {
        return new DataException(Reason.DATASET_MALFORMED, problem, remedy);
    }

    /** A decoder's failure on the input called {@code name}. */
    public static DataException damaged(String name, FileFormat format, Throwable cause) {
        return new DataException(
                Reason.DATASET_MALFORMED,
                name + " is " + format.description() + " that is truncated or damaged",
                "fetch or save it again",
                cause);
    }

    /** A failure to read the input called {@code name}. */
    public static DataException unreadable(String name, IOException cause) {
        return new DataException(
                Reason.DATASET_NOT_FOUND,
                name + " cannot be read: " + IoFailure.reason(cause),
                "check the path and its permissions",
                cause);
    }

    /** A failure to use an import's temporary files. */
    public static DataException scratchFailed(IOException cause) {
        return new DataException(
                Reason.FILE_NOT_WRITTEN,
                "temporary files in " + System.getProperty("java.io.tmpdir") + " are unusable: "
                        + IoFailure.reason(cause),
                "free some space, or choose another folder with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR",
                cause);
    }

    public Reason reason() {
        return reason;
    }
}
