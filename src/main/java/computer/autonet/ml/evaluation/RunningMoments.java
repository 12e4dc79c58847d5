package computer.autonet.ml.evaluation;

/** The weighted mean and population variance of a stream, by Welford's method. */
final class RunningMoments {
    private long count;
    private double weight;
    private double squaredWeights;
    private double mean;
    private double squares;

    void add(double value) {
        add(value, 1);
    }

    void add(double value, double valueWeight) {
        count++;
        weight += valueWeight;
        squaredWeights += valueWeight * valueWeight;
        double step = (value - mean) * valueWeight;
        mean = count == 1 ? value : mean + step / weight;
        squares += step * (value - mean);
    }

    long count() {
        return count;
    }

    double weight() {
        return weight;
    }

    /** Kish's effective sample size: the number of equally weighted values whose mean is as precise. */
    double effectiveCount() {
        return weight / squaredWeights * weight;
    }

    double mean() {
        return mean;
    }

    double variance() {
        return Math.max(0, squares / weight);
    }
}
