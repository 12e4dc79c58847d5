package computer.autonet.port.training;

import java.util.List;
import java.util.Locale;

/** The figure by which people judge a model. Payment never depends on it. */
public enum Metric {
    /** The share of examples classified correctly, from 0 to 1. */
    ACCURACY,
    /** Root mean squared error, in the target's original unit. */
    RMSE,
    /** A self-supervised encoder's error in predicting the embeddings of masked patches or views. */
    PREDICTION,
    /** The mean held-out loss of a model that learns without labels. */
    LOSS,
    /** The mean score that an environment gives a model's greedy answers, from 0 to 1. */
    REWARD,
    /** The mean over examples of the F1 score of their predicted tags, from 0 to 1. */
    F1;

    /** The key in JSON and the heading in tables. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** For example {@code 97.1%} or {@code 312.48}. */
    public String format(double value) {
        return format(label(), value);
    }

    /** Formats a value of the metric with that label, which may be unknown to this version. */
    public static String format(String label, double value) {
        if (label.equals(REWARD.label()) || label.equals(F1.label())) {
            return String.format(Locale.ROOT, "%.3f", value);
        }
        return label.equals(ACCURACY.label())
                ? String.format(Locale.ROOT, "%.1f%%", 100 * value)
                : String.format(Locale.ROOT, value >= 1e4 && value < 1e10 ? "%.0f" : "%.5g", value);
    }

    /** The metric over all examples of several measurements. */
    public double over(List<Trainer.Measured> parts) {
        double sum = 0;
        long count = 0;
        for (Trainer.Measured part : parts) {
            sum += (this == RMSE ? part.metric() * part.metric() : part.metric()) * part.predicted().length;
            count += part.predicted().length;
        }
        return this == RMSE ? Math.sqrt(sum / count) : sum / count;
    }
}
