package computer.autonet.service.serve;

import java.util.List;

/** Whether a generated message begins with reasoning, which models write between {@code <think>} tags. */
enum ReasoningMode {
    /** The whole message is the answer. */
    NONE,
    /** The model may open the tag. */
    OPTIONAL,
    /** The prompt has opened the tag. */
    OPENED;

    static final String START_TAG = "<think>";
    static final String END_TAG = "</think>";

    /** The ways in which a message opens the tag. */
    static final List<String> OPENINGS = List.of(START_TAG, " " + START_TAG, "\n" + START_TAG, "\n\n" + START_TAG);

    /** The characters that separate the tags from the reasoning and the answer. */
    static boolean isSpace(int character) {
        return character == ' ' || character == '\n';
    }
}
