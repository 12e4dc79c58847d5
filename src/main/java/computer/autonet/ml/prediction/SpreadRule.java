package computer.autonet.ml.prediction;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;

/**
 * One factor in the expected size of a row's error.
 *
 * @param input numbers come first, then categories; {@link #PREDICTION} tests the predicted value
 * @param threshold the largest number, or the one category code, that matches
 */
public record SpreadRule(int input, float threshold, float matching, float other) {
    static final int PREDICTION = -1;

    static int inputs(ExampleSchema schema) {
        return schema.input()
                .featurePart()
                .map(row -> row.numeric() + row.categories().size())
                .orElse(0);
    }

    static int numbers(ExampleSchema schema) {
        return schema.input().featurePart().map(ExampleSchema.Features::numeric).orElse(0);
    }

    static float value(int input, int numbers, EncodedExamples rows, int row, float predicted) {
        if (input == PREDICTION) {
            return predicted;
        }
        return input < numbers ? rows.numeric(row, input) : (float) rows.category(row, input - numbers);
    }

    /** The product of the rules' factors for a row. */
    static double spread(List<SpreadRule> rules, EncodedExamples rows, int row, float predicted) {
        int numbers = numbers(rows.schema());
        double spread = 1;
        for (SpreadRule rule : rules) {
            float value = value(rule.input, numbers, rows, row, predicted);
            boolean matches = rule.input < numbers ? value <= rule.threshold : value == rule.threshold;
            spread *= matches ? rule.matching : rule.other;
        }
        return spread;
    }
}
