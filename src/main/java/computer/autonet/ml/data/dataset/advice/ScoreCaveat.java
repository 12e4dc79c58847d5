package computer.autonet.ml.data.dataset.advice;

import java.util.Optional;

/**
 * A reason why the validation score may not hold on new data. Its code is stable.
 *
 * @param message is part of the model card, so another wording needs another version of the record
 * @param remedy the split that removes the reason, if there is one
 */
public record ScoreCaveat(String code, String message, Optional<Remedy> remedy) {
    public ScoreCaveat(String code, String message) {
        this(code, message, Optional.empty());
    }

    /**
     * A column to split by.
     *
     * @param time whether it orders the rows, or else groups them
     * @param finding why the present split flatters the score
     */
    public record Remedy(String column, boolean time, String finding) {}

    /** The line for a progress listener. */
    public String warning() {
        return "warning: " + message;
    }
}
