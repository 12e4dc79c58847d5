package computer.autonet.ml.data.dataset;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The scores of the same rows under a random and under a stricter split, where the difference is large and beyond chance.
 *
 * @param random the metric's name and value
 * @param strict its value
 */
record ScoreGap(String random, String strict) {
    private static final double MIN_LOSS_RATIO = 1.15;

    /** The additional loss, relative to that of a constant prediction. */
    private static final double MIN_EXCESS = 0.03;

    private static final double MIN_STANDARD_ERRORS = 2.5;

    /** A smaller difference in accuracy, as with a rare class, would hide the gap. */
    private static final double MIN_ACCURACY_GAP = 0.02;

    /**
     * Compares the rows from {@code first} on.
     *
     * @param clusters equal for rows whose errors are not independent
     */
    static Optional<ScoreGap> between(ProbeForest random, ProbeForest strict, RecordLayout layout, List<ProbeRow> rows, int first, long[] clusters) {
        int count = rows.size() - first;
        double randomLoss = 0;
        double strictLoss = 0;
        double randomAccuracy = 0;
        double strictAccuracy = 0;
        Map<Long, double[]> differences = new LinkedHashMap<>();
        for (int row = first; row < rows.size(); row++) {
            randomLoss += random.loss(row) / count;
            strictLoss += strict.loss(row) / count;
            randomAccuracy += random.isRight(row) ? 1.0 / count : 0;
            strictAccuracy += strict.isRight(row) ? 1.0 / count : 0;
            // Roots keep a few large errors from deciding the test.
            double[] sumAndCount = differences.computeIfAbsent(clusters[row], key -> new double[2]);
            sumAndCount[0] += Math.sqrt(strict.loss(row)) - Math.sqrt(random.loss(row));
            sumAndCount[1]++;
        }
        double excess = (strictLoss - randomLoss) / (layout.spread(rows) / 2);
        if (!(strictLoss > MIN_LOSS_RATIO * randomLoss && Double.isFinite(excess) && excess > MIN_EXCESS && isSignificant(differences.values(), count))) {
            return Optional.empty();
        }
        if (layout.classes() == 0) {
            return Optional.of(new ScoreGap(
                    "an rmse of " + rounded(layout.scale() * Math.sqrt(randomLoss)), rounded(layout.scale() * Math.sqrt(strictLoss))));
        }
        return Optional.of(randomAccuracy - strictAccuracy < MIN_ACCURACY_GAP
                ? new ScoreGap("a Brier score of " + rounded(randomLoss), rounded(strictLoss))
                : new ScoreGap("an accuracy of " + Math.round(100 * randomAccuracy) + "%", Math.round(100 * strictAccuracy) + "%"));
    }

    private static boolean isSignificant(Collection<double[]> clusters, int rows) {
        double total = 0;
        for (double[] cluster : clusters) {
            total += cluster[0];
        }
        double variance = 0;
        for (double[] cluster : clusters) {
            double deviation = cluster[0] - cluster[1] * total / rows;
            variance += deviation * deviation;
        }
        return total > MIN_STANDARD_ERRORS * Math.sqrt(variance * clusters.size() / (clusters.size() - 1));
    }

    private static String rounded(double value) {
        return new BigDecimal(value, new MathContext(3)).toPlainString();
    }
}
