package computer.autonet.testkit;

import computer.autonet.port.file.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** A copy of a folder, as an operator's backup tool takes it and puts it back. */
public record FolderCopy(Path original, Path copy) {
    public static FolderCopy take(Path original, Path copy) throws IOException {
        copy(original, copy);
        return new FolderCopy(original, copy);
    }

    public void putBack() throws IOException {
        Folders.delete(original);
        copy(copy, original);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
