package computer.autonet.support;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A warning, or a note about a decision that the user may want to change.
 *
 * @param message the text without its label
 * @param line the text as commands print it
 */
public record Notice(boolean isWarning, String message, String line) {
    private static final Pattern LABELLED = Pattern.compile("(?s)(warning|note)(?:: | {2,})(.*)");

    public static Notice warning(String message) {
        return new Notice(true, message, "warning    " + message);
    }

    public static Notice note(String message) {
        return new Notice(false, message, "note       " + message);
    }

    /** The notice in a line of a data reader or a report; empty for any other line. */
    public static Optional<Notice> in(String line) {
        Matcher parts = LABELLED.matcher(line);
        return parts.matches()
                ? Optional.of(new Notice(parts.group(1).equals("warning"), parts.group(2), line))
                : Optional.empty();
    }
}
