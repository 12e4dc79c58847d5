package computer.autonet.ml.evaluation;

import java.util.LinkedHashMap;
import java.util.Map;

/** The weighted mean of a value over rows, with the number of independent rows that it is worth. */
final class SampleMean {
    private final RunningMoments rows = new RunningMoments();
    private final Map<Long, RunningMoments> groups = new LinkedHashMap<>();
    private double sum;

    void add(double value, RowWeight weight) {
        rows.add(value, weight.value());
        sum += value * weight.value();
        weight.group()
                .ifPresent(group -> groups.computeIfAbsent(group, key -> new RunningMoments())
                        .add(value, weight.value()));
    }

    RunningMoments moments() {
        return rows;
    }

    double sum() {
        return sum;
    }

    /**
     * The rows' variance divided by the leave-one-group-out jackknife variance of their mean, and reduced by Student's t because few groups estimate
     * that poorly. It lies between the effective numbers of groups and of rows.
     */
    double effectiveCount() {
        if (groups.isEmpty()) {
            return rows.effectiveCount();
        }
        double squaredShares = 0;
        double variance = 0;
        for (RunningMoments group : groups.values()) {
            double share = group.weight() / rows.weight();
            double deviation = share * (group.mean() - rows.mean()) / (1 - share);
            squaredShares += share * share;
            variance += deviation * deviation;
        }
        if (groups.size() == 1 || !Double.isFinite(variance) || rows.variance() == 0) {
            return 1 / squaredShares;
        }
        double widening = studentOverNormal(Math.max(1, 1 / squaredShares - 1));
        double estimate = rows.variance() / (variance * (groups.size() - 1) / groups.size());
        return Math.max(1 / squaredShares, Math.min(rows.effectiveCount(), estimate) / widening / widening);
    }

    /** The ratio of the two 97.5th percentiles, by the Cornish-Fisher expansion. */
    private static double studentOverNormal(double freedom) {
        double square = ConfidenceInterval.Z * ConfidenceInterval.Z;
        return 1 + (square + 1) / (4 * freedom) + (5 * square * square + 16 * square + 3) / (96 * freedom * freedom);
    }

    /** For values from 0 to 1. It is conservative unless all are 0 or 1. */
    ConfidenceInterval asProportion() {
        double scale = effectiveCount() / rows.weight();
        var bounds = ConfidenceInterval.ofProportion(sum * scale, rows.weight() * scale);
        return new ConfidenceInterval(sum / rows.weight(), bounds.low(), bounds.high());
    }
}
