package computer.autonet.port.training;

import java.util.Locale;

/**
 * The noise that a regression assumes, which decides its loss and its link (KERNEL-06). All are Tweedie distributions: the variance is
 * a power of the mean. Each loss is smallest for the true mean, so predictions can be added up.
 */
public enum Distribution {
    /** Any number, with the squared error. */
    NORMAL,
    /** Counts. */
    POISSON,
    /** Amounts that may be zero, with the power 1.5. */
    TWEEDIE,
    /** Amounts above zero, with errors in proportion to their size. */
    GAMMA;

    /** Under a log link, an output is clamped to this magnitude before its exponential is taken. */
    public static final float MAX_LOG = 30;

    /** The gamma deviance of 0 is infinite, so a label counts as at least this share of its prediction. */
    private static final double MIN_RATIO = 1e-30;

    /** Whether a model's output is the logarithm of its standardized prediction. */
    public boolean hasLogLink() {
        return this != NORMAL;
    }

    /** The standardized prediction for a model's output. */
    public double inverseLink(double output) {
        return hasLogLink() ? StrictMath.exp(Math.max(-MAX_LOG, Math.min(MAX_LOG, output))) : output;
    }

    /** The unit deviance, which is 0 for an exact prediction. A log link needs {@code actual >= 0} and {@code predicted > 0}. */
    public double deviance(double actual, double predicted) {
        double ratio = Math.max(MIN_RATIO, actual / predicted);
        return switch (this) {
            case NORMAL -> square(actual - predicted);
            case POISSON -> Math.max(0, 2 * (actual * StrictMath.log(ratio) - actual + predicted));
            case TWEEDIE -> 4 * square(Math.sqrt(actual) - Math.sqrt(predicted)) / Math.sqrt(predicted);
            case GAMMA -> Math.max(0, 2 * (ratio - 1 - StrictMath.log(ratio)));
        };
    }

    /** Times {@code predicted - actual}, this is the derivative of half the deviance by the model's output. */
    public double errorWeight(double predicted) {
        return switch (this) {
            case NORMAL, POISSON -> 1;
            case TWEEDIE -> 1 / Math.sqrt(predicted);
            case GAMMA -> 1 / predicted;
        };
    }

    private static double square(double value) {
        return value * value;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
