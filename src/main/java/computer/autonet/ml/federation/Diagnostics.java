package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.port.federation.SecureSums;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** One sum over the held-out rows, from which follow the baseline, recall, AUC and calibration (FEDL-15). */
interface Diagnostics {
    /** A count is used only if it is this many deviations of its noise. */
    int MIN_DEVIATIONS = 4;
    /** The fewest rows in a point of a calibration curve. */
    int MIN_BIN_ROWS = 15;

    /** Takes what one row adds to the value with some index. */
    interface Tally {
        void add(int index, double value);
    }

    /** Empty for a model without a label. */
    static Optional<Diagnostics> of(TargetEncoding target, boolean noisy) {
        if (target instanceof ClassTarget classes) {
            return Optional.of(new ClassDiagnostics(classes.labels(), noisy));
        }
        return target instanceof NumberTarget number
                ? Optional.of(new RegressionDiagnostics(number, noisy))
                : Optional.empty();
    }

    int length();

    /** With a budget, the L2 norm that {@link #add} never exceeds. */
    double sensitivity();

    void add(RowScore row, Tally tally);

    /** Empty if there are too few rows for this deviation of the noise in each value. */
    Optional<JointFindings> read(double[] total, double noise);

    default Optional<JointFindings> sum(BudgetedSums sums, Stage stage, int[] rows, List<RowScore> scores)
            throws InterruptedException {
        var release = new Release(stage, 1, sensitivity());
        double[] total = sums.sum(release, "diagnostics", length(), () -> {
            long[] own = new long[length()];
            for (int i = 0; i < scores.size(); i++) {
                double weight = sums.weight(rows[i]);
                add(
                        scores.get(i),
                        (index, value) -> own[index] =
                                Math.min(SecureSums.MAX_MAGNITUDE, own[index] + FixedPoint.of(weight * value)));
            }
            return own;
        });
        return read(total, sums.deviation(release));
    }

    /** NaN becomes {@code high}. */
    static double clamp(double value, double low, double high) {
        return value < high ? Math.max(low, value) : high;
    }

    /** The bin of a value, among equal bins from {@code -limit} to {@code limit}. */
    static int bin(double value, double limit, int bins) {
        return (int) clamp((value + limit) / (2 * limit) * bins, 0, bins - 1);
    }

    /** Adds in order, so that all JDKs give the same bits. */
    static double total(int count, IntToDoubleFunction term) {
        return IntStream.range(0, count).mapToDouble(term).reduce(0, Double::sum);
    }
}
