package computer.autonet.ml.data.dataset.encode;

import computer.autonet.port.training.ExampleSchema;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sums the labels of one column's categories by fold, and estimates their {@link LabelMeans}. Means are shrunk towards the overall mean
 * by empirical Bayes, so a column that says little about the label needs many rows to move them.
 */
public final class CategoryStatistics {
    public static final int FOLDS = 5;

    private static final int NO_FOLD = -1;

    /** More classes get an input for each bit of their number. */
    private static final int MAX_SEPARATE_CLASSES = 8;

    private static final double MIN_PRIOR_ROWS = 0.01;
    private static final double MAX_PRIOR_ROWS = 100;
    private static final MathContext DIGITS = new MathContext(5);

    private final LabelMeans earlier;
    private final ExampleSchema.Target target;
    private final int minRows;
    private final int[] counts;

    /** By category and fold. */
    private final double[] weights;

    /** By input, then as {@link #weights}. */
    private final double[][] sums;

    private final double[] squares;
    private final double[] overallMeans;
    private final double[] priorRows;

    /** @param minRows the training rows that a category needs for a mean of its own */
    public CategoryStatistics(LabelMeans earlier, ExampleSchema.Target target, int minRows) {
        this.minRows = minRows;
        this.earlier = earlier;
        this.target = target;
        counts = new int[earlier.categories().size()];
        weights = new double[FOLDS * counts.length];
        sums = new double[earlier.width()][weights.length];
        squares = new double[earlier.width()];
        overallMeans = new double[earlier.width()];
        priorRows = new double[earlier.width()];
    }

    /** The inputs that a column needs for this target. */
    static int width(ExampleSchema.Target target) {
        if (target instanceof ExampleSchema.Tags tags) {
            return Math.min(tags.count(), RecordEncoder.LEADING_TAGS);
        }
        if (!(target instanceof ExampleSchema.Classes classes)) {
            return 1;
        }
        return areSeparate(classes)
                ? classes.count()
                : Integer.SIZE - Integer.numberOfLeadingZeros(classes.count() - 1);
    }

    private static boolean areSeparate(ExampleSchema.Classes classes) {
        return classes.count() > 2 && classes.count() <= MAX_SEPARATE_CLASSES;
    }

    private double outcome(float label, int input) {
        if (target instanceof ExampleSchema.Tags) {
            return ((int) label >> input) & 1;
        }
        if (!(target instanceof ExampleSchema.Classes classes)) {
            return label;
        }
        int bits = areSeparate(classes) ? 1 << (int) label : (int) label;
        return (bits >> input) & 1;
    }

    public void add(int category, int fold, float label, float weight) {
        counts[category]++;
        weights[FOLDS * category + fold] += weight;
        for (int input = 0; input < sums.length; input++) {
            double outcome = outcome(label, input);
            sums[input][FOLDS * category + fold] += weight * outcome;
            squares[input] += weight * outcome * outcome;
        }
    }

    /** The means of all added rows. */
    public LabelMeans fit() {
        List<List<Double>> values = new ArrayList<>();
        for (int input = 0; input < sums.length; input++) {
            fitPrior(input);
            List<Double> means = new ArrayList<>();
            for (int category = 0; category < counts.length; category++) {
                means.add(new BigDecimal(meanWithout(NO_FOLD, category, input), DIGITS).doubleValue());
            }
            values.add(means);
        }
        return new LabelMeans(
                earlier.categories(),
                IntStream.range(0, counts.length)
                        .mapToObj(category ->
                                keepsEarlier(category) ? earlier.counts().get(category) : counts[category])
                        .toList(),
                values);
    }

    /** The prior weighs as many rows as the variance within categories is a multiple of that between them. */
    private void fitPrior(int input) {
        double weight = Arrays.stream(weights).reduce(0, Double::sum);
        double sum = Arrays.stream(sums[input]).reduce(0, Double::sum);
        double explained = 0;
        int present = 0;
        for (int category = 0; category < counts.length; category++) {
            if (counts[category] > 0) {
                double total = total(sums[input], category, NO_FOLD);
                explained += total * total / total(weights, category, NO_FOLD);
                present++;
            }
        }
        overallMeans[input] = present == 0 ? 0 : sum / weight;
        double within =
                (squares[input] - explained) / Math.max(1, Arrays.stream(counts).sum() - present);
        double between = (explained - sum * overallMeans[input] - (present - 1) * within) / weight;
        priorRows[input] =
                between > 0 ? Math.max(MIN_PRIOR_ROWS, Math.min(MAX_PRIOR_ROWS, within / between)) : MAX_PRIOR_ROWS;
    }

    /** A category's mean in the other folds, less the overall mean. Valid after {@link #fit}. */
    public double meanWithout(int fold, int category, int input) {
        if (keepsEarlier(category)) {
            return earlier.value(category, input);
        }
        double weight = total(weights, category, fold);
        return (total(sums[input], category, fold) - weight * overallMeans[input]) / (weight + priorRows[input]);
    }

    /**
     * An earlier model's mean may include the labels of these rows, so it stays only if it rests on far more, or if a new mean
     * would reveal the labels of too few rows (DATA-43). A new model's earlier means are 0.
     */
    private boolean keepsEarlier(int category) {
        return 2 * counts[category] < earlier.counts().get(category)
                || (counts[category] > 0 && counts[category] < minRows);
    }

    private static double total(double[] values, int category, int omittedFold) {
        double total = 0;
        for (int fold = 0; fold < FOLDS; fold++) {
            total += fold == omittedFold ? 0 : values[FOLDS * category + fold];
        }
        return total;
    }
}
