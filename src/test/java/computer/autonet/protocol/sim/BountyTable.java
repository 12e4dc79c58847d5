package computer.autonet.protocol.sim;

import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.scoring.FittedWeights;
import computer.autonet.protocol.scoring.OutputLoss;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A synthetic linear regression for {@link SimulatedBounty}, with a quarter of its variance in noise. A model or an update is its
 * output for every row. The owner's test rows come first, then those of four holders with 160, 80, 40 and 20 rows.
 */
final class BountyTable {
    static final int HOLDERS = 4;
    static final int ROWS = 900;

    private static final int COLUMNS = 40;
    private static final int[] TEST_SETS = {0, 300, 400, 500, 600};
    private static final int[] HOLDINGS = {600, 760, 840, 880, ROWS};

    private final Random random;
    private final double[][] features = new double[ROWS][];
    private final double[] labels = new double[ROWS];

    BountyTable(long seed) {
        random = new Random(seed);
        Arrays.setAll(features, row -> noise(COLUMNS));
        Arrays.setAll(
                labels,
                row -> Arrays.stream(features[row]).sum() * Math.sqrt(0.75 / COLUMNS) + random.nextGaussian() / 2);
    }

    double[] noise(int length) {
        return IntStream.range(0, length)
                .mapToDouble(i -> random.nextGaussian())
                .toArray();
    }

    /** Replaces this share of the test labels by random ones of the same distribution. */
    void falsify(double share) {
        for (int row = 0; row < HOLDINGS[0]; row++) {
            if (random.nextDouble() < share) {
                labels[row] = random.nextGaussian();
            }
        }
    }

    /** The step of one pass of stochastic gradient descent over the rows of the holders from first to last. */
    double[] train(double[] base, int first, int last) {
        double[] slopes = new double[COLUMNS];
        for (int row = HOLDINGS[first]; row < HOLDINGS[last + 1]; row++) {
            slopes = add(slopes, 0.4 / COLUMNS * (labels[row] - base[row] - dot(slopes, features[row])), features[row]);
        }
        double[] trained = slopes;
        return Arrays.stream(features).mapToDouble(row -> dot(trained, row)).toArray();
    }

    /** The step of a solver that knows the test labels. */
    double[] memorize(double[] base) {
        return IntStream.range(0, ROWS)
                .mapToDouble(row -> row < HOLDINGS[0] ? labels[row] - base[row] : 0)
                .toArray();
    }

    FittedWeights fit(int round, double[] base, List<double[]> steps) {
        return FittedWeights.fit(
                loss(round),
                outputs(round, base),
                steps.stream().map(step -> outputs(round, add(base, 1, step))).toList(),
                (double) Parameter.SCORE_ERRORS.byDefault());
    }

    double meanLoss(int round, double[] model) {
        float[][] outputs = outputs(round, model);
        return loss(round).total(outputs) / outputs.length;
    }

    private OutputLoss loss(int round) {
        return OutputLoss.squared(Arrays.copyOfRange(labels, TEST_SETS[round - 1], TEST_SETS[round]));
    }

    private static float[][] outputs(int round, double[] model) {
        return Arrays.stream(model, TEST_SETS[round - 1], TEST_SETS[round])
                .mapToObj(value -> new float[] {(float) value})
                .toArray(float[][]::new);
    }

    static double[] add(double[] base, double weight, double[] step) {
        double[] sum = new double[base.length];
        Arrays.setAll(sum, i -> base[i] + weight * step[i]);
        return sum;
    }

    private static double dot(double[] left, double[] right) {
        double sum = 0;
        for (int i = 0; i < left.length; i++) {
            sum += left[i] * right[i];
        }
        return sum;
    }
}
