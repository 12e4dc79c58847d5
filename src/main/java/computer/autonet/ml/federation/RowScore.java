package computer.autonet.ml.federation;

import computer.autonet.ml.model.Objective;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainableModel;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A model's result for one row.
 *
 * @param score 1 for a right class and 0 for a wrong one, the squared standardized error, or a language model's loss
 * @param truth the class, or the standardized label
 * @param outputs the classes' probabilities, or the standardized prediction; empty for a language model
 */
record RowScore(double score, double truth, float[] outputs) {
    private static final double MIN_PROBABILITY = 1e-12;

    static RowScore ofClass(float[] probabilities, int label) {
        return new RowScore(TrainableModel.mostProbable(probabilities) == label ? 1 : 0, label, probabilities);
    }

    static List<RowScore> of(TrainableModel model, float[] parameters, EncodedExamples examples) {
        IntStream rows = IntStream.range(0, examples.count());
        if (examples.schema().target() instanceof ExampleSchema.Classes) {
            float[][] probabilities = model.predict(parameters, examples);
            return rows.mapToObj(i -> ofClass(probabilities[i], examples.label(i)))
                    .toList();
        }
        double[] losses = model.evaluate(parameters, examples).losses();
        if (examples.schema().target() instanceof ExampleSchema.Regression number) {
            float[][] values = model.predict(parameters, examples);
            return rows.mapToObj(i -> {
                        float value = (float) ((values[i][0] - number.mean()) / number.scale());
                        double square =
                                examples.schema().hasLogLink() ? squaredError(examples.target(i), value) : losses[i];
                        return new RowScore(square, examples.target(i), new float[] {value});
                    })
                    .toList();
        }
        return rows.mapToObj(i -> new RowScore(losses[i], 0, new float[0])).toList();
    }

    /** Capped like a plain regression's loss. */
    private static double squaredError(float truth, float value) {
        double square = Distribution.NORMAL.deviance(truth, value);
        return square < Objective.MAX_LOSS ? square : Objective.MAX_LOSS;
    }

    /** A classifier's log loss, and otherwise the score. */
    double loss() {
        if (outputs.length < 2) {
            return score;
        }
        double probability = outputs[(int) truth];
        return -StrictMath.log(probability > MIN_PROBABILITY ? Math.min(1, probability) : MIN_PROBABILITY);
    }
}
