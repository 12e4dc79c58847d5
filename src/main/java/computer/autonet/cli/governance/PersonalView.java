package computer.autonet.cli.governance;

import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Map;

/** One process as the holder of a key sees it in the console, with the actions that are open to that key. */
public interface PersonalView {
    Report view();

    /** Signs nothing. The text belongs to a comment or a statement. */
    SigningRequest prepare(String action, String text);

    /** The rows for a page's buttons. */
    static List<Report> buttons(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(each -> new Report().with("action", each.getKey()).with("label", each.getValue()))
                .toList();
    }

    /** Refuses a blank comment or statement before it is offered for signing. */
    static void requireText(String text) {
        if (text.isBlank()) {
            throw CliException.users("INVALID_ARGUMENT", "the text is empty", "write something other than spaces");
        }
    }

    static CliException unavailable() {
        return CliException.users("ACTION_UNAVAILABLE", "this action is not open to you now", "reload the page");
    }
}
