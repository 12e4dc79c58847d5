package computer.autonet.ml.data.dataset;

/** A reason why the validation score may not hold on new data. Its code is stable, and its wording is not. */
public record ScoreCaveat(String code, String message) {
    /** The line for a progress listener. */
    public String warning() {
        return "warning: " + message;
    }
}
