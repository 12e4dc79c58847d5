package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Renames and deletes files. Windows refuses both while a file is open or mapped, and virus scanners open every new file, so
 * there a refusal is retried.
 */
public final class Renames {
    /** The pauses double, and add up to five seconds. */
    private static final int RETRIES = OperatingSystem.isWindows() ? 9 : 0;

    private static final long FIRST_PAUSE_MILLIS = 10;

    /** A file that is still busy at this retry may be mapped by a buffer that is garbage. */
    private static final int COLLECT_AT = 4;

    interface Change {
        void run() throws IOException;
    }

    private Renames() {}

    /** Like {@link Files#move}. */
    public static Path move(Path source, Path target, CopyOption... options) throws IOException {
        retry(RETRIES, () -> Files.move(source, target, options));
        return target;
    }

    static void delete(Path file) throws IOException {
        retry(RETRIES, () -> Files.delete(file));
    }

    static void retry(int retries, Change change) throws IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                change.run();
                return;
            } catch (FileSystemException e) {
                // A sharing violation has no class of its own, and its text is in the user's language.
                boolean busy = e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
                if (!busy || attempt == retries || !pause(attempt)) {
                    throw e;
                }
            }
        }
    }

    /** False if the thread was interrupted. */
    private static boolean pause(int attempt) {
        if (attempt == COLLECT_AT) {
            System.gc();
        }
        try {
            Thread.sleep(FIRST_PAUSE_MILLIS << attempt);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
