package computer.autonet.ml.data.dataset.advice;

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
 * @param skilled whether the model beats a constant prediction under the random split
 * @param wide whether the stricter split's loss is at least half as high again
 */
record ScoreGap(String random, String strict, boolean skilled, boolean wide) {
    private static final double MIN_LOSS_RATIO = 1.15;
    private static final double WIDE_LOSS_RATIO = 1.5;

    /** The additional loss, relative to that of a constant prediction. */
    private static final double MIN_EXCESS = 0.03;

    private static final double MIN_STANDARD_ERRORS = 2.5;

    /** Applies if even the random split does not beat a constant prediction, so that there is little to flatter. */
    private static final double MIN_STANDARD_ERRORS_WITHOUT_SKILL = 4;

    /** A smaller difference in accuracy, as with a rare class, would hide the gap. */
    private static final double MIN_ACCURACY_GAP = 0.02;

    /**
     * Compares the rows from {@code first} on.
     *
     * @param clusters equal for rows whose errors are not independent
     */
    static Optional<ScoreGap> between(
            ProbeForest random,
            ProbeForest strict,
            RecordLayout layout,
            List<ProbeRow> rows,
            int first,
            long[] clusters) {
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
        double constant = layout.spread(rows) / 2;
        boolean large = constant > 0
                && Double.isFinite(strictLoss)
                && strictLoss > Math.max(MIN_LOSS_RATIO * randomLoss, randomLoss + MIN_EXCESS * constant);
        boolean skilled = randomLoss < constant;
        double needed = skilled ? MIN_STANDARD_ERRORS : MIN_STANDARD_ERRORS_WITHOUT_SKILL;
        if (!large || !isSignificant(differences.values(), count, needed)) {
            return Optional.empty();
        }
        boolean wide = strictLoss >= WIDE_LOSS_RATIO * randomLoss;
        if (layout.classes() == 0) {
            return Optional.of(new ScoreGap(
                    "an rmse of " + rounded(layout.scale() * Math.sqrt(randomLoss)),
                    rounded(layout.scale() * Math.sqrt(strictLoss)),
                    skilled,
                    wide));
        }
        return Optional.of(
                randomAccuracy - strictAccuracy < MIN_ACCURACY_GAP
                        ? new ScoreGap("a Brier score of " + rounded(randomLoss), rounded(strictLoss), skilled, wide)
                        : new ScoreGap(
                                "an accuracy of " + Math.round(100 * randomAccuracy) + "%",
                                Math.round(100 * strictAccuracy) + "%",
                                skilled,
                                wide));
    }

    private static boolean isSignificant(Collection<double[]> clusters, int rows, double standardErrors) {
        double total = 0;
        for (double[] cluster : clusters) {
            total += cluster[0];
        }
        double variance = 0;
        for (double[] cluster : clusters) {
            double deviation = cluster[0] - cluster[1] * total / rows;
            variance += deviation * deviation;
        }
        return total > standardErrors * Math.sqrt(variance * clusters.size() / (clusters.size() - 1));
    }

    private static String rounded(double value) {
        return new BigDecimal(value, new MathContext(3)).toPlainString();
    }
}
