package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An I/O failure in the user's terms (CLI-11).
 *
 * @param cause the file and what is wrong with it, without Java names
 * @param remedy advice that fits this cause
 */
public record IoFailure(String cause, String remedy) {
    private static final Pattern JAVA_NAME = Pattern.compile("\\b([a-z0-9]+\\.)+[A-Z][\\w$]*(Exception|Error)\\b:? ?");

    /** Java exposes no errno: an error is known by its class or by the C library's text. */
    private enum Known {
        DISK_FULL(null, "no space left", "the disk is full", "free some space, or use another disk"),
        DISK_FULL_ON_WINDOWS(null, "not enough space on the disk", DISK_FULL.reason, DISK_FULL.remedy),
        IN_USE(
                null,
                "used by another process",
                "another program has it open",
                "close it there, and repeat the command"),
        QUOTA(null, "quota exceeded", "your disk quota is used up", "free some space, or use another disk"),
        READ_ONLY(
                null,
                "read-only file system",
                "the file system is read-only",
                "mount it writable, or use another path"),
        BUSY(
                null,
                "resource busy",
                "it is a mount point and cannot be replaced",
                "mount the folder that holds it instead of the single file"),
        FILE_LIMIT(
                null,
                "file too large",
                "it exceeds the system's file size limit",
                "raise ulimit -f, or use another file system"),
        OPEN_FILES(null, "too many open files", "too many files are open", "raise ulimit -n"),
        LONG_NAME(null, "name too long", "the name is too long", "use a shorter name"),
        FOLDER(null, "is a directory", "it is a folder", "name a file"),
        DEVICE(null, "input/output error", "the device reports an I/O error", "check the disk and the system log"),
        PIPE(null, "broken pipe", "the reader has closed the pipe", "let the reader take all of the output"),
        FORBIDDEN(
                null,
                "operation not permitted",
                "the operation is not permitted",
                "check its owner and whether it is immutable (lsattr)"),
        DENIED(
                AccessDeniedException.class,
                "permission denied",
                "access is denied",
                (OperatingSystem.isWindows() ? "close any program that has it open, and " : "")
                        + "check the owner and the permissions of the file and its folder"),
        MISSING(NoSuchFileException.class, "no such file", "there is no such file or folder", "correct the path"),
        NOT_FOLDER(
                NotDirectoryException.class,
                "not a directory",
                "a part of the path is a file, not a folder",
                "correct the path"),
        EXISTS(
                FileAlreadyExistsException.class,
                "file exists",
                "an existing file is in the way",
                "move it away, or use another path"),
        NOT_EMPTY(
                DirectoryNotEmptyException.class,
                "directory not empty",
                "the folder is not empty",
                "name a new folder"),
        LOOP(
                FileSystemLoopException.class,
                "levels of symbolic links",
                "its symbolic links form a loop",
                "correct the links"),
        TRUNCATED(EOFException.class, "unexpected end of", "it ends too early", "get a complete copy"),
        ENCODING(CharacterCodingException.class, "malformed input", "it is not in UTF-8", "save it as UTF-8");

        private final @Nullable Class<?> type;
        private final String systemText;
        private final String reason;
        private final String remedy;

        Known(@Nullable Class<?> type, String systemText, String reason, String remedy) {
            this.type = type;
            this.systemText = systemText;
            this.reason = reason;
            this.remedy = remedy;
        }

        static Optional<Known> of(Throwable failure) {
            String text = message(failure).toLowerCase(Locale.ROOT);
            return Arrays.stream(values())
                    .filter(known ->
                            (known.type != null && known.type.isInstance(failure)) || text.contains(known.systemText))
                    .findFirst();
        }
    }

    /** @param file the path that the user named, which is reported instead of any temporary file beside it */
    public static IoFailure of(IOException failure, Path file) {
        Path folder = file.getParent();
        if (failure instanceof NoSuchFileException && folder != null && Files.notExists(folder)) {
            return new IoFailure(file + ": there is no folder " + folder, "create it, or correct the path");
        }
        return describe(failure, file + ": ");
    }

    /** Names the file that the exception names, if any. */
    public static IoFailure of(IOException failure) {
        return failure instanceof FileSystemException named && named.getFile() != null
                ? of(failure, Path.of(named.getFile()))
                : describe(failure, "");
    }

    private static IoFailure describe(IOException failure, String prefix) {
        if (failure instanceof UnusableFileException worded) {
            return new IoFailure(worded.found(), worded.remedy());
        }
        return new IoFailure(
                prefix + reason(failure),
                Known.of(failure).map(known -> known.remedy).orElse("correct that, and repeat the command"));
    }

    /** Why a file or network operation failed, in a few words and without advice. */
    public static String reason(Throwable failure) {
        if (failure instanceof UnusableFileException worded) {
            return worded.found();
        }
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof UnknownHostException || at instanceof UnresolvedAddressException) {
                return "the host name is unknown";
            }
        }
        Throwable inner = failure.getCause();
        if (inner != null && inner.toString().equals(failure.getMessage())) {
            return reason(inner);
        }
        String text = Known.of(failure).map(known -> known.reason).orElseGet(() -> withoutJavaNames(message(failure)));
        if (!text.isEmpty()) {
            return text;
        }
        if (failure instanceof ConnectException) {
            return "no connection could be made";
        }
        if (failure instanceof TimeoutException) {
            return "it timed out";
        }
        return inner == null ? "the system gives no reason" : reason(inner);
    }

    /** Whether a rename failed because its target is a mounted file. */
    public static boolean isMountPoint(IOException failure) {
        return Known.of(failure).equals(Optional.of(Known.BUSY));
    }

    /** Removes the names of exception classes that libraries put into their messages. */
    public static String withoutJavaNames(String message) {
        return JAVA_NAME.matcher(message).replaceAll("").strip();
    }

    private static String message(Throwable failure) {
        String text = failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
        return text == null ? "" : text.lines().findFirst().orElse("");
    }

    /** As an error line has it after its code: {@code cause; remedy}. */
    @Override
    public String toString() {
        return cause + "; " + remedy;
    }
}
