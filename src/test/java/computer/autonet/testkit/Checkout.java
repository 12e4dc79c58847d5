package computer.autonet.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the project's own files without git, so that it also works in a source archive. */
public final class Checkout {
    /** What builds, package managers and editors leave among the sources. */
    private static final Pattern NOT_OURS =
            Pattern.compile("(.*/)?(\\.[^/]*|node_modules|target|dist|venv|__pycache__|.*\\.egg-info)"
                    + "|contracts/(out|cache|broadcast)|deploy/local/network"
                    + "|sdk/python/(build|src/autonet/v1)|sdk/typescript/src/generated");

    private Checkout() {}

    /** The given files, and those below the given folders in alphabetical order. */
    public static List<Path> files(String... roots) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String root : roots) {
            collect(Path.of(root), found);
        }
        return found;
    }

    /** The path with forward slashes. */
    public static String name(Path file) {
        return file.toString().replace(File.separatorChar, '/');
    }

    private static void collect(Path path, List<Path> found) throws IOException {
        if (!Files.isDirectory(path)) {
            found.add(path);
            return;
        }
        try (Stream<Path> children = Files.list(path)) {
            for (Path child : children.sorted().toList()) {
                if (!NOT_OURS.matcher(name(child)).matches()) {
                    collect(child, found);
                }
            }
        }
    }
}
