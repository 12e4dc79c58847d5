package computer.autonet.terminal;

import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.file.Renames;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes a command's output file so that a failure leaves the old file untouched (CLI-08). */
public final class OutputFile {
    private static final Path STDOUT = Path.of("/dev/stdout");

    /** Starts the name of the private folder beside the target in which the draft is written. */
    private static final String STAGING = ".autonet-draft-";

    private OutputFile() {}

    /** Creates the draft. Its folder is private scratch space, which is deleted afterwards. */
    public interface Work<T> {
        T to(Path draft) throws IOException;
    }

    /** Writes content that is already in memory. */
    public static void writeBytes(Path named, byte[] content) throws IOException {
        write(named, draft -> Files.write(draft, content));
    }

    /**
     * Runs the work, then renames its draft to the target. A replaced file keeps its mode, and a link stays a link. A
     * target that cannot be renamed onto, such as a pipe or a mounted file, receives a copy of the finished draft.
     */
    public static <T> T write(Path named, Work<T> work) throws IOException {
        if (Files.isDirectory(named)) {
            throw CliException.users("FILE_NOT_WRITTEN", named + " is a folder", "name a file in it");
        }
        boolean stream = isStdout(named) || (Files.exists(named) && !Files.isRegularFile(named));
        Path target = stream ? named : behindLinks(named);
        boolean renames = !stream && (Files.isWritable(target.resolveSibling("")) || !Files.isWritable(target));
        try (var scratch = renames ? PrivateFolder.in(target.resolveSibling(""), STAGING) : PrivateFolder.temporary()) {
            Path draft = scratch.path().resolve(target.getFileName());
            T result = work.to(draft);
            if (renames) {
                rename(draft, target);
            } else {
                copy(draft, target, stream ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
            }
            return result;
        }
    }

    /** Where to download a draft so that the next attempt can resume: {@code NAME.part} beside the target. */
    public static Path resumable(Path draft) {
        Path folder = draft.resolveSibling("");
        boolean staged = String.valueOf(folder.getFileName()).startsWith(STAGING);
        return (staged ? folder : draft).resolveSibling(draft.getFileName() + ".part");
    }

    /** Gives a draft mode 600, which it keeps unless it replaces a file. */
    public static void makePrivate(Path draft) throws IOException {
        FileAccess.makePrivate(draft, false);
    }

    private static Path behindLinks(Path named) throws IOException {
        try {
            return named.toRealPath();
        } catch (NoSuchFileException e) {
            return Files.isSymbolicLink(named)
                    ? behindLinks(named.resolveSibling(Files.readSymbolicLink(named)))
                    : named.toAbsolutePath();
        }
    }

    private static void rename(Path draft, Path target) throws IOException {
        try (FileChannel content = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            content.force(true);
        }
        FileAccess.copy(target, draft);
        try {
            Renames.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            if (!IoFailure.isMountPoint(e)) {
                throw e;
            }
            copy(draft, target, StandardOpenOption.TRUNCATE_EXISTING);
        }
    }

    private static void copy(Path draft, Path target, StandardOpenOption mode) throws IOException {
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.WRITE, mode)) {
            Files.copy(draft, out);
        }
    }

    /** Whether it is where results are printed, under whatever name. */
    public static boolean isStdout(Path named) throws IOException {
        return Files.exists(STDOUT) && Files.exists(named) && Files.isSameFile(named, STDOUT);
    }
}
