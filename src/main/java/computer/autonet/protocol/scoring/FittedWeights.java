package computer.autonet.protocol.scoring;

import computer.autonet.protocol.law.Law;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How much of each update a bounty's next model takes, and how the round's pay is divided. Lists are in the order of the updates.
 * The result has the same bits on every machine.
 *
 * @param admitted whether the update lowers the loss by more than chance explains (FIT-02)
 * @param weights in millionths, from 0 to {@link #MAX_WEIGHT} (FIT-03)
 * @param shares of the pay in millionths, rounded down (FIT-04)
 * @param loss the mean loss of the weighted outputs
 * @param optimism how much of the mean loss was removed only because the same rows chose the weights
 */
public record FittedWeights(
        List<Boolean> admitted, List<Long> weights, List<Long> shares, double loss, double optimism) {
    public static final long MAX_WEIGHT = 1_000L * Law.WHOLE;

    /** Rounding a weight to millionths then moves no output by more than 0.005. */
    private static final double MAX_CHANGE = 1e4;

    /** Among many useless updates, one is admitted by luck. A single weight must reach about 2.8 standard errors to earn. */
    private static final int LUCK_PER_OPTIMISM = 3;

    public FittedWeights {
        admitted = List.copyOf(admitted);
        weights = List.copyOf(weights);
        shares = List.copyOf(shares);
    }

    /**
     * Fits the weights on held-out rows.
     *
     * @param base the base model's raw outputs, by row and output
     * @param updates the same for each updated model; any values are allowed
     * @param standardErrors by how many an update's slope must exceed zero
     */
    public static FittedWeights fit(OutputLoss loss, float[][] base, List<float[][]> updates, double standardErrors) {
        double[] slopes = updates.stream()
                .mapToDouble(update -> significantSlope(loss, base, update, standardErrors))
                .toArray();
        int[] fitted =
                IntStream.range(0, slopes.length).filter(i -> slopes[i] > 0).toArray();
        while (true) {
            int[] tried = fitted;
            var blend = new OutputBlend(
                    loss, base, Arrays.stream(tried).mapToObj(updates::get).toList());
            double[] found = blend.minimize();
            long[] weights = new long[slopes.length];
            for (int i = 0; i < tried.length; i++) {
                weights[tried[i]] = Math.round(found[i] * Law.WHOLE);
                found[i] = (double) weights[tried[i]] / Law.WHOLE;
            }
            // Capping the weight of a tiny step would let it displace the others without doing their work.
            fitted = Arrays.stream(tried).filter(i -> weights[i] <= MAX_WEIGHT).toArray();
            if (fitted.length == tried.length) {
                return new FittedWeights(
                        Arrays.stream(slopes).mapToObj(slope -> slope > 0).toList(),
                        Arrays.stream(weights).boxed().toList(),
                        divide(weights, slopes),
                        blend.total(found) / base.length,
                        blend.optimism(found) / base.length);
            }
        }
    }

    /** The millionths of the base's mean loss that the weighted model removes beyond what chance explains (FIT-06). */
    public long removedMicros(double baseLoss, double measuredLoss) {
        long weighted = weights.stream().filter(weight -> weight > 0).count();
        if (weighted == 0) {
            return 0;
        }
        double gain = baseLoss - measuredLoss - optimism - LUCK_PER_OPTIMISM * optimism / weighted;
        return gain > 0 ? (long) (gain / baseLoss * Law.WHOLE) : 0;
    }

    /** The mean slope if the update is admitted, and otherwise 0. */
    private static double significantSlope(OutputLoss loss, float[][] base, float[][] update, double standardErrors) {
        if (!isBounded(base, update)) {
            return 0;
        }
        double[][] slopes = new OutputBlend(loss, base, List.<float[][]>of(update)).slopes(new double[1]);
        double mean = 0;
        for (double[] row : slopes) {
            mean += row[0] / slopes.length;
        }
        double squares = 0;
        for (double[] row : slopes) {
            squares += (row[0] - mean) * (row[0] - mean);
        }
        return mean > standardErrors * Math.sqrt(squares) / slopes.length ? mean : 0;
    }

    /** False also if an output is not finite. */
    private static boolean isBounded(float[][] base, float[][] update) {
        return IntStream.range(0, base.length)
                .allMatch(row -> IntStream.range(0, base[row].length)
                        .allMatch(output -> Math.abs((double) update[row][output] - base[row][output]) <= MAX_CHANGE));
    }

    private static List<Long> divide(long[] weights, double[] slopes) {
        double[] credits = new double[weights.length];
        Arrays.setAll(credits, i -> weights[i] * slopes[i]);
        double total = Arrays.stream(credits).reduce(0, Double::sum);
        return Arrays.stream(credits)
                .mapToObj(credit -> total > 0 ? (long) (credit / total * Law.WHOLE) : 0L)
                .toList();
    }
}
