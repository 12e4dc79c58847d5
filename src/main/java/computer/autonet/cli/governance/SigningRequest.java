package computer.autonet.cli.governance;

import computer.autonet.terminal.Session;
import java.util.List;
import java.util.function.Predicate;

/**
 * An action that waits for a person's confirmation. Its description and its commands come from the same read of the network.
 *
 * @param subject the title or name that its author gave the process
 * @param text that is published with the signature; may be empty
 * @param followUp a later step that the facts announce; it is repeated until it returns true
 */
public record SigningRequest(
        String title, String subject, String text, List<String> facts, Runnable sign, Predicate<Session> followUp) {
    public SigningRequest(String title, String subject, String text, List<String> facts, Runnable sign) {
        this(title, subject, text, facts, sign, session -> true);
    }
}
