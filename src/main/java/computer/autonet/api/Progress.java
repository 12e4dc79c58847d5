package computer.autonet.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** An event of a running call. Texts may quote the user's data, and their wording may change. Later releases may add events. */
public sealed interface Progress {
    /** The line that the commands show for this event. */
    String text();

    /**
     * The current activity, which replaces the previous one. The text is empty if there is none.
     *
     * @param fraction the share of the current phase that is done, from 0 to 1
     * @param timeLeft an estimate for that phase
     */
    record Status(String text, OptionalDouble fraction, Optional<Duration> timeLeft) implements Progress {
        public Status(String text) {
            this(text, OptionalDouble.empty(), Optional.empty());
        }
    }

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
