package computer.autonet.ml.prediction;

import computer.autonet.port.training.EncodedExamples;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Learns where a regression's errors are large, by boosting {@link SpreadRule stumps} on the likelihood of Laplace errors. */
final class SpreadFit {
    static final int MAX_RULES = 48;

    private static final int MIN_SIDE_ROWS = 15;
    private static final int BINS = 16;

    /** A threshold is the mean of this many rows, so that it is no single row's value. */
    private static final int THRESHOLD_ROWS = 5;

    /** Bounds on an error, as multiples of the mean error, so that neither outliers nor exact hits decide a rule. */
    private static final double MIN_ERROR = 0.01;

    private static final double MAX_ERROR = 6;

    /** An input's candidate thresholds, and the first of them that each row matches. */
    private record Binned(int input, boolean ordered, List<Float> thresholds, int[] bins) {}

    private final EncodedExamples rows;
    private final float[] predicted;
    private final List<Binned> inputs;

    SpreadFit(EncodedExamples rows, float[] predicted) {
        this.rows = rows;
        this.predicted = predicted;
        inputs = IntStream.range(SpreadRule.PREDICTION, SpreadRule.inputs(rows.schema()))
                .mapToObj(this::binned)
                .toList();
    }

    /** Empty if the errors are equally large everywhere, as far as these rows show. */
    List<SpreadRule> rules(double[] errors) {
        double[] sizes = Arrays.stream(errors).map(Math::abs).toArray();
        List<SpreadRule> rules = new ArrayList<>();
        while (rules.size() < MAX_RULES && total(sizes) > 0) {
            double mean = total(sizes) / sizes.length;
            List<SpreadRule> next = best(Arrays.stream(sizes)
                            .map(size -> Math.max(MIN_ERROR, Math.min(MAX_ERROR, size / mean)))
                            .toArray())
                    .stream()
                    .toList();
            if (next.isEmpty()) {
                break;
            }
            rules.addAll(next);
            Arrays.setAll(sizes, row -> sizes[row] / SpreadRule.spread(next, rows, row, predicted[row]));
        }
        return rules;
    }

    /** By chance alone, the best of k candidates gains less than about ln k. */
    private Optional<SpreadRule> best(double[] sizes) {
        double bestGain = StrictMath.log(
                inputs.stream().mapToInt(input -> input.thresholds.size()).sum());
        Optional<SpreadRule> best = Optional.empty();
        double mean = total(sizes) / sizes.length;
        for (Binned input : inputs) {
            double[] sums = new double[input.thresholds.size() + 1];
            int[] counts = new int[sums.length];
            for (int row = 0; row < sizes.length; row++) {
                sums[input.bins[row]] += sizes[row] / mean;
                counts[input.bins[row]]++;
            }
            for (int bin = 0; bin < input.thresholds.size(); bin++) {
                if (input.ordered && bin > 0) {
                    sums[bin] += sums[bin - 1];
                    counts[bin] += counts[bin - 1];
                }
                int others = sizes.length - counts[bin];
                if (Math.min(counts[bin], others) >= MIN_SIDE_ROWS) {
                    double matching = sums[bin] / counts[bin];
                    double other = (sizes.length - sums[bin]) / others;
                    double gain = -counts[bin] * StrictMath.log(matching) - others * StrictMath.log(other);
                    if (gain > bestGain) {
                        bestGain = gain;
                        best = Optional.of(new SpreadRule(
                                input.input, input.thresholds.get(bin), (float) matching, (float) other));
                    }
                }
            }
        }
        return best;
    }

    private Binned binned(int input) {
        int numbers = SpreadRule.numbers(rows.schema());
        double[] values = new double[rows.count()];
        Arrays.setAll(values, row -> SpreadRule.value(input, numbers, rows, row, predicted[row]));
        double[] sorted = Arrays.stream(values).sorted().toArray();
        DoubleStream candidates = input < numbers
                ? IntStream.range(1, BINS)
                        .map(bin -> bin * (sorted.length - THRESHOLD_ROWS) / BINS)
                        .mapToDouble(
                                from -> total(Arrays.copyOfRange(sorted, from, from + THRESHOLD_ROWS)) / THRESHOLD_ROWS)
                : Arrays.stream(sorted);
        List<Float> thresholds =
                candidates.mapToObj(value -> (float) value).distinct().toList();
        int[] bins = Arrays.stream(values)
                .mapToInt(value -> Collections.binarySearch(thresholds, (float) value))
                .map(found -> found < 0 ? ~found : found)
                .toArray();
        return new Binned(input, input < numbers, thresholds, bins);
    }

    /** Unlike a stream's sum, it is the same on every JDK. */
    private static double total(double[] values) {
        return Arrays.stream(values).reduce(0, Double::sum);
    }
}
