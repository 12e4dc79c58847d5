package computer.autonet.ml.evaluation;

import java.util.List;

/** An estimate with its 95% confidence interval. */
public record ConfidenceInterval(double value, double low, double high) {
    /** The 97.5th percentile of the standard normal distribution. */
    static final double Z = 1.959963984540054;

    /** Wilson's score interval, which stays useful at 0% and 100%. {@code total} must be positive. */
    public static ConfidenceInterval ofProportion(double hits, double total) {
        double share = hits / total;
        double centre = (hits + Z * Z / 2) / (total + Z * Z);
        double margin = Z * Math.sqrt(hits * (1 - share) + Z * Z / 4) / (total + Z * Z);
        return new ConfidenceInterval(share, hits == 0 ? 0 : centre - margin, hits == total ? 1 : centre + margin);
    }

    /** The mean of independent estimates. On each side, their margins add in quadrature. */
    static ConfidenceInterval ofMean(List<ConfidenceInterval> parts) {
        double sum = 0;
        double below = 0;
        double above = 0;
        for (ConfidenceInterval part : parts) {
            sum += part.value;
            below = Math.hypot(below, part.value - part.low);
            above = Math.hypot(above, part.high - part.value);
        }
        return new ConfidenceInterval(sum / parts.size(), (sum - below) / parts.size(), (sum + above) / parts.size());
    }

    /**
     * The delta method on the logarithm of the mean square. Small samples underestimate the spread of squares, so it is taken to be
     * at least that of normal errors.
     */
    static ConfidenceInterval ofRootMean(RunningMoments squares, double count) {
        double relativeVariance = squares.mean() == 0 ? 0 : squares.variance() / squares.mean() / squares.mean();
        double factor = Math.exp(Z * Math.sqrt(Math.max(2, relativeVariance) / count) / 2);
        double root = Math.sqrt(squares.mean());
        return new ConfidenceInterval(root, root / factor, root * factor);
    }

    static ConfidenceInterval normal(double mean, double variance, double count) {
        double margin = Z * Math.sqrt(variance / count);
        return new ConfidenceInterval(mean, mean - margin, mean + margin);
    }
}
