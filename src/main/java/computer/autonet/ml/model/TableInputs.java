package computer.autonet.ml.model;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;

/** Turns table rows into the dense input of a network. */
public final class TableInputs {
    private TableInputs() {}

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
