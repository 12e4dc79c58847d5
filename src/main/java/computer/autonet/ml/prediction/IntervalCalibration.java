package computer.autonet.ml.prediction;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.support.UserError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A regression's intervals, by split conformal prediction with normalized errors. Half of the held-out rows show where errors are
 * large, and the other half give the quantiles of error divided by that spread. If the spread is constant, all rows give them.
 *
 * @param rows the number behind the quantiles
 * @param levels for each whole percentage from {@link #MIN_PERCENT} on, as far as there are enough rows
 */
public record IntervalCalibration(int rows, List<SpreadRule> spread, List<Margins> levels) {
    static final IntervalCalibration NONE = new IntervalCalibration(0, List.of(), List.of());
    static final int MIN_PERCENT = 50;
    static final int MAX_PERCENT = 99;

    private static final int MIN_ROWS_TO_HALVE = 100;
    private static final MathContext DIGITS = new MathContext(3, RoundingMode.UP);

    /** How far an interval reaches from the prediction where the spread is 1, in the label's unit. */
    public record Margins(double below, double above) {}

    /**
     * @param refitted whether the intervals are for a later model that has also learned these rows. It may have lost any part of this
     *     model's mean error, so the margins cover the errors both with and without it.
     */
    static IntervalCalibration fit(
            EncodedExamples heldOut, Function<EncodedExamples, float[][]> model, boolean refitted) {
        var target = (ExampleSchema.Regression) heldOut.schema().target();
        float[] predicted = predictions(heldOut, model);
        double[] errors = new double[predicted.length];
        Arrays.setAll(errors, row -> heldOut.target(row) * target.scale() + target.mean() - predicted[row]);
        if (!Arrays.stream(errors).allMatch(Double::isFinite)) {
            return NONE;
        }
        List<SpreadRule> rules =
                errors.length < MIN_ROWS_TO_HALVE ? List.of() : fitEvenRows(heldOut, predicted, errors);
        DoubleFunction<double[]> scoresWithout = bias -> IntStream.range(0, errors.length)
                .filter(row -> rules.isEmpty() || row % 2 == 1)
                .mapToDouble(row -> (errors[row] - bias) / SpreadRule.spread(rules, heldOut, row, predicted[row]))
                .sorted()
                .toArray();
        double[] scores = scoresWithout.apply(0);
        // Unlike sum(), a plain reduction gives the same bits on every JDK.
        double[] centered =
                refitted ? scoresWithout.apply(Arrays.stream(errors).reduce(0, Double::sum) / errors.length) : scores;
        // A new score is below the k-th lowest of n with probability k / (n + 1), and each side may miss half of the
        // rest.
        List<Margins> levels = IntStream.rangeClosed(MIN_PERCENT, MAX_PERCENT)
                .map(percent -> (scores.length + 1) * (100 - percent) / 200)
                .takeWhile(k -> k > 0)
                .mapToObj(k -> new Margins(
                        margin(-Math.min(scores[k - 1], centered[k - 1])),
                        margin(Math.max(scores[scores.length - k], centered[scores.length - k]))))
                .toList();
        return new IntervalCalibration(scores.length, rules, levels);
    }

    private static float[] predictions(EncodedExamples rows, Function<EncodedExamples, float[][]> model) {
        float[] predicted = new float[rows.count()];
        for (int from = 0; from < predicted.length; from += ModelPredictor.MAX_INPUTS) {
            int to = Math.min(predicted.length, from + ModelPredictor.MAX_INPUTS);
            float[][] part = model.apply(rows.select(IntStream.range(from, to).toArray()));
            for (int row = from; row < to; row++) {
                predicted[row] = part[row - from][0];
            }
        }
        return predicted;
    }

    private static List<SpreadRule> fitEvenRows(EncodedExamples rows, float[] predicted, double[] errors) {
        int[] even = IntStream.range(0, errors.length / 2).map(i -> 2 * i).toArray();
        float[] values = new float[even.length];
        for (int i = 0; i < even.length; i++) {
            values[i] = predicted[even[i]];
        }
        return new SpreadFit(rows.select(even), values)
                .rules(Arrays.stream(even).mapToDouble(row -> errors[row]).toArray());
    }

    /** An interval always contains its prediction. */
    private static double margin(double score) {
        return Double.parseDouble(new BigDecimal(Math.max(0, score), DIGITS).toString());
    }

    /** Checks the stored numbers, and returns the margins of the next whole percentage. */
    Margins margins(double percent, ExampleSchema schema) {
        if (spread.size() > SpreadFit.MAX_RULES
                || !spread.stream()
                        .allMatch(rule -> rule.input() >= SpreadRule.PREDICTION
                                && rule.input() < SpreadRule.inputs(schema)
                                && rule.matching() > 0
                                && rule.other() > 0)
                || !levels.stream().allMatch(level -> level.below >= 0 && level.above >= 0)) {
            throw StatisticsJson.malformed();
        }
        int whole = (int) Math.ceil(percent);
        if (whole - MIN_PERCENT >= levels.size()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "the model was calibrated on " + rows + " held-out rows, too few for an interval of " + whole + "%",
                    (levels.isEmpty() ? "" : "give --interval " + (MIN_PERCENT + levels.size() - 1) + " or less, or ")
                            + "train on more rows");
        }
        return levels.get(whole - MIN_PERCENT);
    }

    PredictionDetails.Bounds bounds(
            Margins margins, EncodedExamples inputs, int row, float predicted, Preprocessing preprocessing) {
        double factor = SpreadRule.spread(spread, inputs, row, predicted);
        double least = inputs.schema().hasLogLink() ? 0 : -Float.MAX_VALUE;
        return new PredictionDetails.Bounds(
                preprocessing.predictedValue((float) Math.max(least, predicted - factor * margins.below)),
                preprocessing.predictedValue((float) Math.min(Float.MAX_VALUE, predicted + factor * margins.above)));
    }
}
