package computer.autonet.port.file;

import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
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
        Path parent = folder.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        Files.createDirectories(folder, FileAccess.privateFolder(folder));
    }

    /** Syncs a folder with all its files, and then renames it, so that the new name never shows less after a crash. */
    public static void publish(Path draft, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(draft)) {
            for (Iterator<Path> each = files.iterator(); each.hasNext(); ) {
                WholeFile.sync(each.next());
            }
        }
        Renames.move(draft, target);
        WholeFile.sync(target.toAbsolutePath().resolveSibling(""));
    }

    /** Gives a file a second name. Where symbolic links need privileges or do not exist, that is a hard link or a copy. */
    public static Path link(Path name, Path original) throws IOException {
        try {
            return OperatingSystem.isWindows()
                    ? Files.createLink(name, original.toRealPath())
                    : Files.createSymbolicLink(name, original.toAbsolutePath());
        } catch (FileSystemException | UnsupportedOperationException e) {
            return Files.copy(original, name);
        }
    }

    /** With all that is in it. */
    public static void delete(Path folder) throws IOException {
        if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Renames.delete(file);
            }
        }
    }
}
