package computer.autonet.api;

import java.util.Map;

/** An event of a running call. Texts may quote the user's data, and their wording may change. Later releases may add events. */
public sealed interface Progress {
    /** The line that the commands show for this event. */
    String text();

    /** The current activity, which replaces the previous one. The text is empty if there is none. */
    record Status(String text) implements Progress {}

    /** A line of the description of the data, the project or the result. */
    record Info(String text) implements Progress {}

    /** A decision that the caller may want to change, such as rows that were left out. */
    record Note(String message, String text) implements Progress {}

    /** A reason to doubt the result. */
    record Warning(String message, String text) implements Progress {}

    /**
     * A round has published a model. Searches and federations have no such event.
     *
     * @param number from 1
     * @param model the SHA-256 of its parameters, in hex
     * @param metrics {@code loss}, and {@code accuracy}, {@code rmse} or {@code reward}, on the validation set
     */
    record Round(int number, String model, Map<String, Double> metrics, String text) implements Progress {}

    /** A network has the project and its budget, and continues even if the call ends. */
    record Funded(String project, String text) implements Progress {}
}
