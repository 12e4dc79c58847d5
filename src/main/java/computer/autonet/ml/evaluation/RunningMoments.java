package computer.autonet.ml.evaluation;

/** The mean and population variance of a stream, by Welford's method. */
final class RunningMoments {
    private long count;
    private double mean;
    private double squares;

    void add(double value) {
        count++;
        double step = value - mean;
        mean += step / count;
        squares += step * (value - mean);
    }

    long count() {
        return count;
    }

    double mean() {
        return mean;
    }

    double variance() {
        return squares / count;
    }
}
