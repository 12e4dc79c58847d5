package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.evaluation.CalibrationBin;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.port.training.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A regression's diagnostics, in standardized units. The vector has the row count and the squared errors of the model and of the training
 * mean, and then for each bin of predictions its rows, predictions and errors.
 */
record RegressionDiagnostics(NumberTarget target, boolean noisy) implements Diagnostics {
    private static final int BINS = 10;
    private static final double BINNED_DEVIATIONS = 2.5;

    /** Larger errors and predictions count as this. */
    private double cap() {
        return noisy ? 2 : 100;
    }

    /** With a budget, each value of a row is at most 1 in this unit. */
    private double unit() {
        return noisy ? cap() : 1;
    }

    private double capped(double value) {
        return Diagnostics.clamp(value, -cap(), cap()) / unit();
    }

    @Override
    public int length() {
        return 3 + 3 * BINS;
    }

    @Override
    public double sensitivity() {
        return Math.sqrt(6);
    }

    @Override
    public void add(RowScore row, Tally tally) {
        double predicted = row.outputs()[0];
        double error = capped(row.truth() - predicted);
        int first = 3 + 3 * Diagnostics.bin(predicted, BINNED_DEVIATIONS, BINS);
        tally.add(0, 1);
        tally.add(1, error * error);
        tally.add(2, capped(row.truth()) * capped(row.truth()));
        tally.add(first, 1);
        tally.add(first + 1, capped(predicted));
        tally.add(first + 2, error);
    }

    @Override
    public Optional<JointFindings> read(double[] total, double noise) {
        if (total[0] <= MIN_DEVIATIONS * noise) {
            return Optional.empty();
        }
        double scale = unit() * target.scale();
        double variance = Math.max(0, total[1] / total[0]);
        List<CalibrationBin> points = new ArrayList<>();
        for (int first = 3; first < length(); first += 3) {
            double rows = total[first];
            if (rows >= Math.max(MIN_BIN_ROWS, MIN_DEVIATIONS * noise)) {
                double predicted = target.mean() + scale * total[first + 1] / rows;
                double observed = predicted + scale * total[first + 2] / rows;
                double margin = JointScore.Z * scale * Math.sqrt(variance * rows + noise * noise) / rows;
                points.add(new CalibrationBin(
                        Math.round(rows),
                        predicted,
                        new ConfidenceInterval(observed, observed - margin, observed + margin)));
            }
        }
        double baseline = scale * Math.sqrt(Math.max(0, total[2] / total[0]));
        return Optional.of(new JointFindings(
                Metric.RMSE,
                baseline,
                scale * Math.sqrt(variance),
                baseline,
                OptionalDouble.empty(),
                List.of(),
                points));
    }
}
