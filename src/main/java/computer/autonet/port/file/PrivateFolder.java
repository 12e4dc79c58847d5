package computer.autonet.port.file;

import computer.autonet.base.TerminalText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder that only this user can enter, deleted when it is closed or the program is interrupted. */
public final class PrivateFolder implements AutoCloseable {
    private final Path path;
    private final Thread onExit = new Thread(this::deleteOnExit, "autonet-cleanup");

    private PrivateFolder(Path path) {
        this.path = path;
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Creates one in the system's temporary folder. */
    public static PrivateFolder temporary() throws IOException {
        return new PrivateFolder(Files.createTempDirectory("autonet-"));
    }

    /** Creates one in {@code parent}, so that its files can be renamed into place. */
    public static PrivateFolder in(Path parent, String prefix) throws IOException {
        return new PrivateFolder(Files.createTempDirectory(parent, prefix));
    }

    public Path path() {
        return path;
    }

    private void deleteOnExit() {
        try {
            Folders.delete(path);
        } catch (IOException | UncheckedIOException e) {
            System.err.println(TerminalText.escape(path + " was left behind: " + IoFailure.reason(e)));
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException exiting) {
            // The hook is already deleting it.
            return;
        }
        Folders.delete(path);
    }
}
