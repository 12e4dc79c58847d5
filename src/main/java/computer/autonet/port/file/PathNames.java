package computer.autonet.port.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Names and order of paths that are the same on every system. */
public final class PathNames {
    /** A forbidden character, a device such as {@code aux.png}, or a name that ends in a dot or a space. */
    private static final Pattern NOT_ON_WINDOWS = Pattern.compile(
            "(?i)[<>:\"|?*\\x00-\\x1f]|(^|/)(con|prn|aux|nul|com[1-9]|lpt[1-9])([./]|$)|([^./]\\.+|\\.{3}| )(/|$)");

    private PathNames() {}

    /** The path with {@code /} as its separator. */
    public static String portable(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** Linux's order, by bytes. Windows would ignore case and sort its separator after the digits. */
    public static int compare(Path first, Path second) {
        return first.getFileSystem().getSeparator().equals("/")
                ? first.compareTo(second)
                : Arrays.compareUnsigned(
                        portable(first).getBytes(UTF_8), portable(second).getBytes(UTF_8));
    }

    /** The file or folder that a word names, if any. Other words, such as {@code qwen3:0.6b}, need not be valid paths. */
    public static Optional<Path> existing(String word) {
        try {
            return Optional.of(Path.of(word)).filter(Files::exists);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    public static boolean isFolder(String word) {
        return existing(word).filter(Files::isDirectory).isPresent();
    }

    /** Whether the path is below the home of a user who has none, which Java calls {@code ?}. */
    public static boolean isInUnknownHome(Path path) {
        return (portable(path) + "/").startsWith("?/");
    }

    /** Whether Windows can create a file with this relative, {@code /}-separated name. */
    public static boolean isValidOnWindows(String name) {
        return !NOT_ON_WINDOWS.matcher(name).find();
    }
}
