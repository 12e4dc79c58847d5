package computer.autonet.terminal;

import computer.autonet.base.TerminalText;
import java.io.Console;
import java.util.Locale;
import java.util.Set;

/** Lets a person stop a command after a warning. A script is never asked. */
public final class Confirmation {
    private Confirmation() {}

    /** False only if both standard streams are a terminal, and the answer there is not yes. */
    public static boolean unlessDeclined(String question) {
        // The launcher asks for the console that is null without a terminal, as it was before JDK 22.
        @SuppressWarnings("SystemConsoleNull")
        Console console = System.console();
        if (console == null) {
            return true;
        }
        String answer = console.readLine("%s [y/N] ", TerminalText.escape(question));
        return answer != null && Set.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT));
    }
}
