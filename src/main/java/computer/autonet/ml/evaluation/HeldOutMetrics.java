package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.support.ProgressMeter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A supervised model's metrics, gathered in one pass and in memory that does not grow with the data. */
public abstract sealed class HeldOutMetrics permits ClassificationMetrics, RegressionMetrics {
    /**
     * Predicts each example once. Empty without examples, or unless the target is a class or a number.
     *
     * @param predict gives class probabilities, or values in their original unit
     */
    public static Optional<HeldOutMetrics> measure(
            ExampleSchema schema, List<EncodedExamples> sets, Function<EncodedExamples, float[][]> predict) {
        if (sets.isEmpty() || !supports(schema)) {
            return Optional.empty();
        }
        HeldOutMetrics metrics = schema.target() instanceof ExampleSchema.Classes classes
                ? new ClassificationMetrics(classes.count())
                : new RegressionMetrics((ExampleSchema.Regression) schema.target());
        try (var meter = ProgressMeter.start(
                "predicting", sets.stream().mapToLong(EncodedExamples::count).sum(), "examples")) {
            for (EncodedExamples set : sets) {
                for (int start = 0; start < set.count(); start += ModelPredictor.MAX_INPUTS) {
                    int end = Math.min(set.count(), start + ModelPredictor.MAX_INPUTS);
                    EncodedExamples part =
                            set.select(IntStream.range(start, end).toArray());
                    float[][] predictions = meter.part(part.count(), () -> predict.apply(part));
                    for (int index = start; index < end; index++) {
                        metrics.add(set, index, predictions[index - start]);
                    }
                }
            }
        }
        return Optional.of(metrics);
    }

    /** Whether the target is a class or a number. */
    public static boolean supports(ExampleSchema schema) {
        return schema.target() instanceof ExampleSchema.Classes || schema.target() instanceof ExampleSchema.Regression;
    }

    abstract void add(EncodedExamples examples, int index, float[] prediction);

    /** The number of examples. */
    public abstract long count();

    /** The accuracy or the RMSE. */
    public abstract ConfidenceInterval score();

    /** The score of the best constant prediction for these examples: their most frequent class, or their mean. */
    public abstract double baseline();

    /** In ascending order of prediction. */
    public abstract List<CalibrationBin> calibration();
}
