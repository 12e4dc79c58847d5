package computer.autonet.service.train;

import computer.autonet.base.TerminalText;
import computer.autonet.port.training.ProjectName;
import computer.autonet.support.UserError;

/** Checks {@code --name}, the readable part of a project's name. */
final class ProjectTitle {
    private ProjectTitle() {}

    static String checked(String given) {
        String title = given.strip();
        if (title.isEmpty() || title.length() > ProjectName.MAX_TITLE) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--name has " + title.length() + " characters",
                    "give 1 to " + ProjectName.MAX_TITLE);
        }
        if (title.contains("\t") || !TerminalText.escape(title).equals(title)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--name has a control character, a line break or a text direction mark",
                    "give one line of plain text");
        }
        return title;
    }
}
