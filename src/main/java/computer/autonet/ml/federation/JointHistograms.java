package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.port.federation.SecureSums;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A run's first sum: the number of rows, and a histogram of each column (FEDL-02).
 *
 * @param threshold the rows that make a value frequent
 */
record JointHistograms(double rows, List<ColumnHistogram> columns, double threshold) {
    private static final int MIN_ROWS = 5;
    /** A member that trains alone hides its values from nobody. */
    private static final int MIN_OWN_ROWS = 2;
    /** Noise lifts one empty bin in a billion this high. */
    private static final int MIN_DEVIATIONS = 6;

    static long length(int columns) {
        return 1 + (long) columns * ColumnHistogram.BINS;
    }

    private static Release release(int columns) {
        return new Release(Stage.HISTOGRAMS, 1, Math.sqrt(columns + 1));
    }

    /** With fewer rows, even a value that half of them have is not frequent. */
    static double rowsNeeded(int columns, PrivacyBudget budget, SecureSums.Quorum quorum) {
        return 2 * MIN_DEVIATIONS * budget.totalDeviation(release(columns), quorum);
    }

    static JointHistograms sum(BudgetedSums sums, List<ParsedColumn> columns, int[] rows) throws InterruptedException {
        Release release = release(columns.size());
        int length = Math.toIntExact(length(columns.size()));
        double[] total = sums.countWeighted(release, "histograms", length, () -> {
            long[] counts = new long[length];
            for (int row : rows) {
                long weight = FixedPoint.of(sums.weight(row));
                counts[0] += weight;
                for (int i = 0; i < columns.size(); i++) {
                    counts[(int) length(i) + ColumnHistogram.bin(columns.get(i), row)] += weight;
                }
            }
            return counts;
        });
        double threshold =
                Math.max(sums.members() == 1 ? MIN_OWN_ROWS : MIN_ROWS, MIN_DEVIATIONS * sums.deviation(release));
        List<ColumnHistogram> histograms = IntStream.range(0, columns.size())
                .mapToObj(i -> new ColumnHistogram(
                        Arrays.copyOfRange(total, (int) length(i), (int) length(i + 1)), threshold, !sums.isPrivate()))
                .toList();
        return new JointHistograms(total[0], histograms, threshold);
    }

    /** The range of a column of numbers without which nothing can be learned. */
    BoundedColumn require(int index, ParsedColumn column, String what) {
        return columns.get(index)
                .bounded(column, ParsedColumn.CellKind.NUMBER)
                .orElseThrow(() -> tooFewRows("the range of " + what + " is unknown"));
    }

    DataException tooFewRows(String consequence) {
        return new DataException(
                DataException.Reason.DATASET_TOO_SMALL,
                String.format(
                        Locale.ROOT,
                        "%s: a value counts only if the members have it in %,.0f training rows together",
                        consequence,
                        Math.ceil(threshold)),
                "start a new study with more rows"
                        + (threshold > MIN_ROWS ? ", fewer columns or a larger epsilon" : ""));
    }
}
