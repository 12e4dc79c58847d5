package computer.autonet.port.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Iterator;
import java.util.stream.Stream;

/** Helpers for the temporary folders of commands. */
public final class Folders {
    private Folders() {}

    /** Creates a folder that only its owner can enter. An existing one keeps its mode. */
    public static void createPrivate(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Files.createDirectories(folder);
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Syncs a folder with all its files, and then renames it, so that the new name never shows less after a crash. */
    public static void publish(Path draft, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(draft)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                WholeFile.sync(each.next());
            }
        }
        Files.move(draft, target);
        WholeFile.sync(target.toAbsolutePath().resolveSibling(""));
    }

    /** With all that is in it. */
    public static void delete(Path folder) throws IOException {
        if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
