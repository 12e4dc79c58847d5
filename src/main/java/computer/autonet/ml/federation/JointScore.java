package computer.autonet.ml.federation;

import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * A run's last sum: the model's metric on all members' held-out rows, with a 95% interval that includes the noise (FEDL-08).
 *
 * @param interval empty if there are no such rows, or the noise hides them
 * @param capped whether large errors were capped
 */
record JointScore(Metric metric, Optional<ConfidenceInterval> interval, double rows, boolean capped) {
    static final double Z = 1.959963984540054;
    /** With a budget, a standardized error counts as at most 2. */
    private static final double MAX_SQUARED_ERROR = 4;

    /** Takes this member's {@link StudyRows.Fitted#scores}. */
    static JointScore sum(BudgetedSums sums, Stage stage, ExampleSchema schema, int[] rows, List<RowScore> own)
            throws InterruptedException {
        double[] scores = own.stream().mapToDouble(RowScore::score).toArray();
        return sums.isPrivate() || schema.metric() == Metric.ACCURACY
                ? bounded(sums, stage, schema, rows, scores)
                : unbounded(sums, stage, schema, scores);
    }

    /** Each row adds a share s and 1 - s, which for a classifier count the right and the wrong rows. */
    private static JointScore bounded(
            BudgetedSums sums, Stage stage, ExampleSchema schema, int[] heldOut, double[] scores)
            throws InterruptedException {
        boolean capped = schema.metric() != Metric.ACCURACY;
        double cap = capped ? MAX_SQUARED_ERROR : 1;
        var release = new Release(stage, 1, 1);
        double[] total = sums.sum(release, "metrics", 2, () -> {
            long[] own = new long[2];
            for (int i = 0; i < scores.length; i++) {
                double weight = sums.weight(heldOut[i]);
                long share = FixedPoint.of(weight * (scores[i] < cap ? Math.max(0, scores[i]) / cap : 1));
                own[0] += share;
                own[1] += FixedPoint.of(weight) - share;
            }
            return own;
        });
        double rows = total[0] + total[1];
        double noise = sums.deviation(release);
        if (rows <= Z * Math.sqrt(2) * noise) {
            return new JointScore(schema.metric(), Optional.empty(), 0, capped);
        }
        ConfidenceInterval mean = share(total[0], rows, noise);
        var interval = new ConfidenceInterval(
                value(schema, cap * mean.value()), value(schema, cap * mean.low()), value(schema, cap * mean.high()));
        return new JointScore(schema.metric(), Optional.of(interval), rows, capped);
    }

    /** Agresti and Coull's interval, widened by the noise in the counts of hits and misses. */
    static ConfidenceInterval share(double hits, double rows, double noise) {
        double share = Math.max(0, Math.min(1, hits / rows));
        double centre = (share * rows + Z * Z / 2) / (rows + Z * Z);
        double margin = Z
                * Math.sqrt(centre * (1 - centre) / (rows + Z * Z)
                        + (share * share + (1 - share) * (1 - share)) * noise * noise / (rows * rows));
        return new ConfidenceInterval(share, Math.max(0, centre - margin), Math.min(1, centre + margin));
    }

    private static JointScore unbounded(BudgetedSums sums, Stage stage, ExampleSchema schema, double[] scores)
            throws InterruptedException {
        double[] total = sums.sum(
                new Release(stage, 1, Double.POSITIVE_INFINITY),
                "metrics",
                3,
                () -> DoubleStream.of(
                                scores.length,
                                Arrays.stream(scores).sum(),
                                Arrays.stream(scores)
                                        .map(score -> score * score)
                                        .sum())
                        .mapToLong(sum -> FixedPoint.of(sum < FixedPoint.MAX ? sum : FixedPoint.MAX))
                        .toArray());
        double rows = total[0];
        if (rows < 2) {
            return new JointScore(schema.metric(), Optional.empty(), 0, false);
        }
        double mean = Math.max(0, total[1] / rows);
        double margin = Z * Math.sqrt(Math.max(0, total[2] / rows - mean * mean) / (rows - 1));
        var interval = new ConfidenceInterval(
                value(schema, mean), value(schema, Math.max(0, mean - margin)), value(schema, mean + margin));
        return new JointScore(schema.metric(), Optional.of(interval), rows, false);
    }

    /** The metric for a mean score. */
    static double value(ExampleSchema schema, double meanScore) {
        return schema.target() instanceof ExampleSchema.Regression number
                ? number.scale() * Math.sqrt(meanScore)
                : meanScore;
    }

    /** @param unit what was counted, such as "held-out rows" */
    String describe(boolean noisy, String unit) {
        return interval.map(known -> String.format(
                        Locale.ROOT,
                        "%s %s (95%% interval %s to %s) on %s%,.0f %s of the members%s",
                        metric.label(),
                        metric.format(known.value()),
                        metric.format(known.low()),
                        metric.format(known.high()),
                        noisy ? "about " : "",
                        rows,
                        unit,
                        capped ? ", with errors capped at two deviations of the label" : ""))
                .orElse(metric.label() + " unknown: the members have too few " + unit
                        + (noisy ? " for this epsilon" : ""));
    }
}
