package computer.autonet.cli.common;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes an output file atomically: first beside the target, then by renaming. */
public final class OutputFile {
    private static final Path STDOUT = Path.of("/dev/stdout");

    private OutputFile() {}

    /** Makes the file that it is given, which may be there already. */
    public interface Work<T> {
        T to(Path file) throws IOException;
    }

    /** A link stays, and what it leads to is replaced. A device or a pipe, which has nothing beside it, gets the content once it is whole. */
    public static <T> T write(Path named, Work<T> work) throws IOException {
        if (Files.isDirectory(named)) {
            throw CliException.users("FILE_NOT_WRITTEN", named + " is a folder", "name a file in it");
        }
        if (!isStdout(named)) {
            if (Files.isRegularFile(named)) {
                return work.to(named.toRealPath());
            }
            if (!Files.exists(named, LinkOption.NOFOLLOW_LINKS)) {
                return work.to(named);
            }
        }
        Path folder = Files.createTempDirectory("autonet-out");
        Path file = folder.resolve("whole");
        try {
            T result = work.to(file);
            try (OutputStream out = Files.newOutputStream(
                    named, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
                Files.copy(file, out);
            }
            return result;
        } finally {
            Folders.delete(folder);
        }
    }

    /** Whether it is where results are printed, under whatever name. */
    static boolean isStdout(Path named) throws IOException {
        return Files.exists(STDOUT) && Files.exists(named) && Files.isSameFile(named, STDOUT);
    }
}
