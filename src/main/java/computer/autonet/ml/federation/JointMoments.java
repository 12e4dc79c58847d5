package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A run's second sum: the number of rows, the moments of the numeric columns, and the mean of any embeddings (FEDL-03).
 *
 * @param rows at least 1
 */
record JointMoments(double rows, List<Spread> columns, double[] meanVector) {
    /** Relative to the column's range. Fixed point cannot tell less from none. */
    private static final double MIN_VARIANCE = 1e-8;

    private static final int FLOOR_DEVIATIONS = 3;

    /** A column's mean and standard deviation, in its own unit, and the number of rows without a value. */
    record Spread(double mean, double scale, boolean constant, double absent) {
        NumberTarget asTarget(String column) {
            if (constant) {
                throw DataException.malformed(
                        "the label " + Cells.quote(column) + " has the same value in all rows", "name another column");
            }
            return new NumberTarget(column, mean, scale, null);
        }
    }

    /** A vector for each row, which is shortened to {@code radius} if it is longer. */
    record Vectors(int width, double radius, IntFunction<float[]> ofRow) {
        static final Vectors NONE = new Vectors(0, 1, row -> new float[0]);
    }

    static JointMoments sum(BudgetedSums sums, List<BoundedColumn> columns, Vectors vectors, int[] rows)
            throws InterruptedException {
        int scalars = 1 + 2 * columns.size();
        var release = new Release(Stage.MOMENTS, 1, Math.sqrt(scalars + Math.min(1, vectors.width())));
        // A row without a value adds 1 to its declared column's count, and nothing to the moments: the bound stays.
        int firstCount = scalars + vectors.width();
        int length = firstCount + (columns.stream().anyMatch(BoundedColumn::declared) ? columns.size() : 0);
        double[] total = sums.sum(release, "moments", length, () -> {
            long[] own = new long[length];
            for (int row : rows) {
                double weight = sums.weight(row);
                own[0] += FixedPoint.of(weight);
                for (int i = 0; i < columns.size(); i++) {
                    BoundedColumn column = columns.get(i);
                    double value = column.unit(row);
                    own[1 + 2 * i] += FixedPoint.of(weight * value);
                    own[2 + 2 * i] += FixedPoint.of(weight * value * value);
                    if (column.declared() && column.cells().kind(row) != column.kind()) {
                        own[firstCount + i] += FixedPoint.of(weight);
                    }
                }
                addClipped(vectors.ofRow().apply(row), vectors.radius(), weight, own, scalars);
            }
            return own;
        });
        double count = Math.max(1, total[0]);
        double noise = sums.deviation(release);
        List<Spread> spreads = IntStream.range(0, columns.size())
                .mapToObj(i -> {
                    BoundedColumn column = columns.get(i);
                    boolean counted = column.declared() && total[firstCount + i] > FLOOR_DEVIATIONS * noise;
                    double absent = counted ? total[firstCount + i] : column.absent();
                    return spread(column, count, absent, total[1 + 2 * i], total[2 + 2 * i], noise);
                })
                .toList();
        double[] vector = Arrays.copyOfRange(total, scalars, firstCount);
        double factor = shrinkage(vector, noise) * vectors.radius() / count;
        Arrays.setAll(vector, i -> factor * vector[i]);
        return new JointMoments(count, spreads, vector);
    }

    private static void addClipped(float[] vector, double radius, double weight, long[] sum, int offset) {
        double divisor = Math.max(radius, Math.sqrt(ClippedGradient.squares(vector, 0, vector.length)));
        for (int i = 0; i < vector.length && Double.isFinite(divisor); i++) {
            sum[offset + i] += FixedPoint.of(weight * vector[i] / divisor);
        }
    }

    private static Spread spread(
            BoundedColumn column, double rows, double absent, double sum, double squares, double noise) {
        double present = Math.max(1, rows - absent);
        double mean = Math.max(-1, Math.min(1, sum / present));
        double variance = Math.min(1, Math.max(squares / present - mean * mean, FLOOR_DEVIATIONS * noise / present));
        return new Spread(
                column.low() + (mean + 1) * column.halfWidth(),
                Math.sqrt(Math.max(variance, MIN_VARIANCE)) * column.halfWidth(),
                variance < MIN_VARIANCE,
                absent);
    }

    /** The James-Stein factor: the share of a noisy vector's squared length that is not noise. */
    private static double shrinkage(double[] vector, double noise) {
        double squares = Arrays.stream(vector).map(value -> value * value).reduce(0, Double::sum);
        return squares == 0 ? 0 : Math.max(0, 1 - vector.length * noise * noise / squares);
    }
}
