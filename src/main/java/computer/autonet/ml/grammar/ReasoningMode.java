package computer.autonet.ml.grammar;

import java.util.List;

/** Whether a generated message begins with reasoning, which models write between {@code <think>} tags. */
public enum ReasoningMode {
    /** The whole message is the answer. */
    NONE,
    /** The model may open the tag. */
    OPTIONAL,
    /** The prompt has opened the tag. */
    OPENED;

    public static final String START_TAG = "<think>";
    public static final String END_TAG = "</think>";

    /** The ways in which a message opens the tag. */
    public static final List<String> OPENINGS =
            List.of(START_TAG, " " + START_TAG, "\n" + START_TAG, "\n\n" + START_TAG);

    /** The characters that separate the tags from the reasoning and the answer. */
    public static boolean isSpace(int character) {
        return character == ' ' || character == '\n';
    }
}
