package computer.autonet.cli.train;

import computer.autonet.base.TerminalText;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ProjectName;
import computer.autonet.service.settings.UserError;

/** The readable part of a project's name: {@code --name}, or a default. */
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

    /** Names are public, so the default uses only the model's shape, which is public too, and no file or column name. */
    static String defaultFor(ExampleSchema schema) {
        if (schema.hasRewards() || schema.target() instanceof ExampleSchema.NextToken) {
            return "Language model";
        }
        String input = schema.input() instanceof ExampleSchema.Pixels
                ? "Image"
                : schema.input().textPart().isPresent() ? "Text" : "Table";
        if (schema.learnsEmbeddings()) {
            return input + " encoder";
        }
        return input + (schema.target() instanceof ExampleSchema.Classes ? " classifier" : " regression");
    }
}
