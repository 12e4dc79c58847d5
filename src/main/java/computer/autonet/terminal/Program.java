package computer.autonet.terminal;

import computer.autonet.port.file.PathNames;
import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The name by which the user started the program, so that suggested commands can be pasted as they are. */
public final class Program {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:,@%+=-]+");
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[A-Za-z0-9_./:+=\\\\-]+");

    private Program() {}

    /** As the launcher tells; without one, by name. */
    public static String called() {
        return word(System.getProperty("autonet.command", "autonet"));
    }

    /** The SHA-256 of the jar that runs, in hex; empty if it runs from no jar. */
    public static String hash() {
        try {
            Path jar = Path.of(Program.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return Files.isRegularFile(jar) ? FileIds.of(jar).toString() : "";
        } catch (IOException | URISyntaxException e) {
            return "";
        }
    }

    /** A name or path as a shell takes it for one word. */
    public static String word(String text) {
        return word(text, OperatingSystem.CURRENT);
    }

    /** A path for a command in a saved file, which must be the same on every system. */
    public static String portableWord(Path path) {
        return word(PathNames.portable(path), OperatingSystem.LINUX);
    }

    static String word(String text, OperatingSystem system) {
        if (system == OperatingSystem.WINDOWS) {
            // cmd.exe keeps single quotes. Backslashes are escapes only before a double quote.
            return PLAIN_ON_WINDOWS.matcher(text).matches()
                    ? text
                    : '"' + text.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\"\"") + '"';
        }
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
