package computer.autonet.ml.data.dataset.encode;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Encodes a number by its position among quantiles of the training data (DATA-30). The map is strictly increasing, and spends a float's
 * precision evenly on the rows, whatever their magnitudes.
 */
public record RankScale(List<Double> knots) {
    /** As many as a tree has bins. */
    static final int INTERVALS = 256;

    private static final int DOUBLE_DIGITS = 17;

    public RankScale {
        boolean ascending = IntStream.range(1, knots.size()).allMatch(i -> knots.get(i - 1) < knots.get(i));
        if (knots.size() < 2 || !ascending || !Double.isFinite(knots.get(knots.size() - 1) - knots.get(0))) {
            throw new IllegalArgumentException("the knots are not two or more ascending numbers");
        }
    }

    /**
     * Quantiles of the rows keep frequent values apart, and quantiles of the distinct values do so for the rest.
     *
     * @param window how many neighbouring values a knot stands for (DATA-43)
     * @return empty if the values are too few for two knots
     */
    static Optional<RankScale> of(double[] sorted, int intervals, int window) {
        double[] distinct = Arrays.stream(sorted).distinct().toArray();
        List<Double> knots = DoubleStream.concat(
                        quantiles(sorted, intervals, window), quantiles(distinct, intervals, window))
                .sorted()
                .distinct()
                .boxed()
                .toList();
        return knots.size() < 2 ? Optional.empty() : Optional.of(new RankScale(knots));
    }

    private static DoubleStream quantiles(double[] sorted, int intervals, int window) {
        return sorted.length < window
                ? DoubleStream.empty()
                : IntStream.rangeClosed(0, intervals)
                        .map(i -> i * (sorted.length - window) / intervals)
                        .mapToDouble(first -> roundest(sorted[first], sorted[first + window - 1]));
    }

    /** The middle of a range, with as few digits as keep it inside. */
    private static double roundest(double low, double high) {
        if (low == high) {
            return low;
        }
        var middle = new BigDecimal(low / 2 + high / 2);
        return IntStream.rangeClosed(1, DOUBLE_DIGITS)
                .mapToDouble(digits -> middle.round(new MathContext(digits)).doubleValue())
                .filter(rounded -> low < rounded && rounded < high)
                .findFirst()
                .orElse(low);
    }

    /** Whether one float of {@code encoding} hides a bin's worth of rows behind another value. The most frequent value needs only one bin. */
    static boolean isNeeded(double[] sorted, DoubleUnaryOperator encoding) {
        int mostHidden = 0;
        int mostFrequent = 0;
        for (int start = 0, end = 0; start < sorted.length; start = end) {
            float input = (float) encoding.applyAsDouble(sorted[start]);
            int copies = 1;
            int mostCopies = 1;
            while (++end < sorted.length && (float) encoding.applyAsDouble(sorted[end]) == input) {
                copies = sorted[end] == sorted[end - 1] ? copies + 1 : 1;
                mostCopies = Math.max(mostCopies, copies);
            }
            mostHidden = Math.max(mostHidden, end - start - mostCopies);
            mostFrequent = Math.max(mostFrequent, mostCopies);
        }
        return mostHidden > Math.max(1, (sorted.length - mostFrequent) / INTERVALS);
    }

    /** From -2 to 2 within the knots, none of which gives the 0 of a missing value. */
    double encode(double value) {
        return (4 * position(value) + 1) / knots.size() - 2;
    }

    /** Beyond the knots it grows logarithmically, so that further training can still split new extremes. */
    private double position(double value) {
        int found = Collections.binarySearch(knots, value);
        int below = Math.max(0, Math.min(knots.size() - 2, found >= 0 ? found : -found - 2));
        double share = (value - knots.get(below)) / (knots.get(below + 1) - knots.get(below));
        double inside = Math.max(0, Math.min(1, share));
        double beyond = StrictMath.log1p(Math.min(Double.MAX_VALUE, Math.abs(share - inside)));
        return below + inside + Math.copySign(beyond, share);
    }
}
