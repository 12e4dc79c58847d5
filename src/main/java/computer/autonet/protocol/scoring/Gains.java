package computer.autonet.protocol.scoring;

import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What models gain over a round's base, in nats: the base's loss less the model's, measured example by example on each of the
 * held-out sets (SCORE-01).
 */
public final class Gains {
    private static final double NATS_PER_MICRO_NAT = 1e-6;

    private final Law law;
    private final List<double[]> base;

    /** The sets that count, by their places. */
    private final List<Integer> sets;

    /**
     * Begins with the base.
     *
     * @param base its losses per set, per example; every set has one at least
     */
    public Gains(Law law, List<double[]> base) {
        this.law = law;
        this.base = List.copyOf(base);
        this.sets = places().filter(set -> !isOdd(base, set)).toList();
    }

    /** The places of the sets on which the base loses far more than on most: they do not count. */
    public List<Integer> odd() {
        return odd(base);
    }

    /**
     * SCORE-11: the places of the sets on which the base or the round's average loses far more than on most. A base that has learned
     * nothing tells no set from another.
     */
    public List<Integer> odd(List<double[]> average) {
        return places().filter(set -> isOdd(base, set) || isOdd(average, set)).toList();
    }

    private Stream<Integer> places() {
        return IntStream.range(0, base.size()).boxed();
    }

    private boolean isOdd(List<double[]> model, int set) {
        double[] means = model.stream().mapToDouble(Gains::mean).toArray();
        // Of two, nobody can say which is unlike the other.
        return means.length > 2 && means[set] > lowerMedian(means) * law.get(Parameter.ODD_TRUTH) / Law.WHOLE;
    }

    /** The lower median over the sets: of two the worse. */
    public double of(List<double[]> model) {
        return lowerMedian(
                sets.stream().mapToDouble(set -> mean(differences(model, set))).toArray());
    }

    /**
     * The standard error of the mean difference on one set of the usual size, by the spread of all examples: the median is one set's
     * mean. Each set weighs the same, or a proposer could hide the spread of the others under many copies of one image.
     */
    double error(List<double[]> model) {
        List<double[]> all = sets.stream().map(set -> differences(model, set)).toList();
        double size = lowerMedian(all.stream().mapToDouble(set -> set.length).toArray());
        double examples = size * all.size();
        if (examples < 2) {
            return Double.POSITIVE_INFINITY;
        }
        double mean = mean(all.stream().mapToDouble(Gains::mean).toArray());
        double spread = mean(all.stream()
                .mapToDouble(set -> mean(Arrays.stream(set)
                        .map(each -> (each - mean) * (each - mean))
                        .toArray()))
                .toArray());
        return Math.sqrt(spread * examples / (examples - 1) / size);
    }

    /** SCORE-02: whether the model loses less than the law's tolerance more than the base. */
    public boolean isHarmless(List<double[]> model) {
        return of(model) > -nats(law, Parameter.SCORE_TOLERANCE);
    }

    static double nats(Law law, Parameter microNats) {
        return law.get(microNats) * NATS_PER_MICRO_NAT;
    }

    private double[] differences(List<double[]> model, int set) {
        double[] before = base.get(set);
        double[] after = model.get(set);
        if (before.length != after.length) {
            throw new IllegalArgumentException(
                    "measure the same " + before.length + " examples with every model, not " + after.length);
        }
        double[] differences = new double[before.length];
        Arrays.setAll(differences, i -> before[i] - after[i]);
        return differences;
    }

    /** In the examples' order, since binary64 addition is not associative. */
    private static double mean(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        return sum / values.length;
    }

    private static double lowerMedian(double[] values) {
        double[] rising = values.clone();
        Arrays.sort(rising);
        return rising[(rising.length - 1) / 2];
    }
}
