package computer.autonet.ml.model;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;

/** Turns table rows into the dense input of a network. */
public final class TableInputs {
    private static final int MAX_INPUTS = 1 << 16;

    private TableInputs() {}

    /** The values in one row; throws RECIPE_INVALID if a network cannot take that many. */
    public static int width(ExampleSchema.Features features) {
        int inputs = features.categories().stream().reduce(features.numeric(), Integer::sum);
        if (inputs > MAX_INPUTS) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "the table has " + inputs + " inputs after one-hot encoding, and the limit is " + MAX_INPUTS,
                    "leave out columns with many categories");
        }
        return inputs;
    }

    /** One row of {@code inputs} values per index: the numeric features, then each categorical column one-hot encoded. */
    public static FloatMatrix oneHot(
            ExampleSchema.Features features, int inputs, EncodedExamples examples, int[] indices) {
        FloatMatrix rows = FloatMatrix.zeros(indices.length, inputs);
        int position = 0;
        for (int index : indices) {
            for (int feature = 0; feature < features.numeric(); feature++) {
                rows.values()[position++] = examples.numeric(index, feature);
            }
            for (int column = 0; column < features.categories().size(); column++) {
                rows.values()[position + examples.category(index, column)] = 1;
                position += features.categories().get(column);
            }
        }
        return rows;
    }
}
