package computer.autonet.terminal;

import computer.autonet.port.file.IoFailure;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a keystore's password from a file's first line, else an environment variable, else a prompt. */
public final class Password {
    private Password() {}

    /**
     * The password, which is not empty.
     *
     * @param file named by a flag, which wins
     * @param variable of the environment
     * @param whose what it opens, such as {@code the keystore's}
     * @throws CliException PASSWORD_MISSING if there is none
     */
    public static char[] find(@Nullable Path file, String variable, String whose, String prompt) {
        return find(file, "--password-file", variable, whose, prompt);
    }

    /** The same where another flag names the file. */
    public static char[] find(@Nullable Path file, String flag, String variable, String whose, String prompt) {
        if (file != null) {
            try {
                return notEmpty(firstLine(file), file.toString());
            } catch (TextFile.NoTextException e) {
                throw CliException.users("PASSWORD_UNREADABLE", e.found(), e.remedy());
            } catch (IOException e) {
                throw CliException.users("PASSWORD_MISSING", flag + " " + IoFailure.of(e, file));
            }
        }
        Optional<String> set = Optional.ofNullable(System.getenv(variable));
        if (set.isPresent()) {
            return notEmpty(set.get(), variable);
        }
        // The launcher asks for the console that is null without a terminal, as it was before JDK 22.
        @SuppressWarnings("SystemConsoleNull")
        Console console = System.console();
        char[] typed = console == null ? null : console.readPassword("%s", prompt);
        if (typed == null) {
            throw CliException.users(
                    "PASSWORD_MISSING",
                    "there is no terminal at which to type " + whose + " password",
                    "give " + flag + " FILE or set " + variable);
        }
        return notEmpty(new String(typed), "the prompt");
    }

    /** A password that somebody chooses. It is typed twice where it is typed: a slip would lock the keys for good. */
    public static char[] choose(@Nullable Path file, String flag, String variable, String whose, String prompt) {
        boolean typed = file == null && System.getenv(variable) == null;
        char[] first = find(file, flag, variable, whose, prompt);
        if (typed && !Arrays.equals(first, find(file, flag, variable, whose, "Repeat the password: "))) {
            throw CliException.users(
                    "PASSWORD_DIFFERS", "the passwords do not match", "repeat the command; nothing was written");
        }
        return first;
    }

    /** What a password file says; nothing after its first line counts. */
    public static String firstLine(Path file) throws IOException {
        return TextFile.read(file).lines().findFirst().orElse("");
    }

    static char[] notEmpty(String password, String where) {
        if (password.isEmpty()) {
            throw CliException.users("PASSWORD_MISSING", "the password from " + where + " is empty", "give one");
        }
        return password.toCharArray();
    }
}
