package computer.autonet.testkit;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.evaluation.PermutationImportance;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Metrics of predictions that a test gives by the index of each example. */
public final class GivenPredictions {
    private GivenPredictions() {}

    public static ClassificationMetrics ofClasses(
            int classes, int count, IntUnaryOperator label, IntFunction<float[]> probabilities) {
        return (ClassificationMetrics)
                measure(new ExampleSchema.Classes(classes), count, label::applyAsInt, probabilities);
    }

    /** The examples hold standardized targets, with mean 100 and scale 20. */
    public static RegressionMetrics ofNumbers(int count, IntToDoubleFunction actual, IntToDoubleFunction predicted) {
        return (RegressionMetrics)
                measure(new ExampleSchema.Regression(100, 20), count, i -> (actual.applyAsDouble(i) - 100) / 20, i ->
                        new float[] {(float) predicted.applyAsDouble(i)});
    }

    /** Their evaluation on a test set. */
    public static ModelEvaluation evaluation(
            HeldOutMetrics metrics,
            Preprocessing.TargetEncoding target,
            boolean balanced,
            List<PermutationImportance.ColumnEffect> importance) {
        return new ModelEvaluation(
                HeldOutMetrics.Measured.of(metrics), "test", target, balanced, importance, List.of(), RecordVersion.V2);
    }

    private static HeldOutMetrics measure(
            ExampleSchema.Target target, int count, IntToDoubleFunction encoded, IntFunction<float[]> predictions) {
        var schema = new ExampleSchema(new ExampleSchema.Features(1, List.of()), target);
        EncodedExamples.Builder examples = EncodedExamples.builder(schema);
        for (int i = 0; i < count; i++) {
            examples.addFeatures(new float[] {i}, new int[0], (float) encoded.applyAsDouble(i));
        }
        return HeldOutMetrics.measure(
                        schema,
                        List.of(examples.build()),
                        List.of(),
                        part -> IntStream.range(0, part.count())
                                .map(i -> (int) part.numeric(i, 0))
                                .mapToObj(predictions)
                                .toArray(float[][]::new))
                .orElseThrow()
                .unweighted();
    }
}
