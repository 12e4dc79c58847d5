package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.support.ProgressMeter;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A supervised model's metrics, gathered in one pass and in memory that grows only with the number of groups. */
public abstract sealed class HeldOutMetrics permits ClassificationMetrics, RegressionMetrics, TagMetrics {
    /**
     * The metrics of one set of predictions.
     *
     * @param unweighted with each row counted once
     * @param weighted empty if the rows have no weights
     * @param groups 0 for independent rows
     */
    public record Measured(HeldOutMetrics unweighted, Optional<HeldOutMetrics> weighted, long groups) {
        public static Measured of(HeldOutMetrics unweighted) {
            return new Measured(unweighted, Optional.empty(), 0);
        }
    }

    /**
     * Predicts each example once. Empty without examples or labels.
     *
     * @param groups the group of each row of all sets; empty for independent rows
     * @param predict gives probabilities, or values in their original unit
     */
    public static Optional<Measured> measure(
            ExampleSchema schema,
            List<EncodedExamples> sets,
            List<Long> groups,
            Function<EncodedExamples, float[][]> predict) {
        if (sets.isEmpty() || !supports(schema)) {
            return Optional.empty();
        }
        HeldOutMetrics metrics = empty(schema);
        Optional<HeldOutMetrics> weighted =
                sets.stream().filter(EncodedExamples::hasWeights).findFirst().map(any -> empty(schema));
        Iterator<Long> keys = groups.iterator();
        try (var meter = ProgressMeter.start(
                "predicting", sets.stream().mapToLong(EncodedExamples::count).sum(), "examples")) {
            for (EncodedExamples set : sets) {
                for (int start = 0; start < set.count(); start += ModelPredictor.MAX_INPUTS) {
                    int end = Math.min(set.count(), start + ModelPredictor.MAX_INPUTS);
                    EncodedExamples part =
                            set.select(IntStream.range(start, end).toArray());
                    float[][] predictions = meter.part(part.count(), () -> predict.apply(part));
                    for (int index = start; index < end; index++) {
                        Optional<Long> group = groups.isEmpty() ? Optional.empty() : Optional.of(keys.next());
                        metrics.add(set, index, predictions[index - start], new RowWeight(1, group));
                        // Encoded weights are positive, so the smallest stands for 0.
                        if (weighted.isPresent() && set.weight(index) > Float.MIN_NORMAL) {
                            weighted.get()
                                    .add(
                                            set,
                                            index,
                                            predictions[index - start],
                                            new RowWeight(set.weight(index), group));
                        }
                    }
                }
            }
        }
        return Optional.of(new Measured(
                metrics,
                weighted.filter(any -> any.count() > 0),
                groups.stream().distinct().count()));
    }

    private static HeldOutMetrics empty(ExampleSchema schema) {
        if (schema.target() instanceof ExampleSchema.Tags tags) {
            return new TagMetrics(tags.count());
        }
        return schema.target() instanceof ExampleSchema.Classes classes
                ? new ClassificationMetrics(classes.count())
                : new RegressionMetrics((ExampleSchema.Regression) schema.target());
    }

    /** Whether the target is a class, a number or tags. */
    public static boolean supports(ExampleSchema schema) {
        return schema.hasLabels();
    }

    abstract void add(EncodedExamples examples, int index, float[] prediction, RowWeight weight);

    /** All classes or tags, in the order of the model's outputs; none for a number. */
    public List<ClassCounts> classes() {
        return List.of();
    }

    /** The classes or tags that have examples, lowest recall first. */
    public List<ClassCounts> presentClasses() {
        return classes().stream()
                .filter(each -> each.examples() > 0)
                .sorted(Comparator.comparingDouble(each -> each.recall().value()))
                .toList();
    }

    /** The number of examples. */
    public abstract long count();

    /** The accuracy, RMSE or F1 score. */
    public abstract ConfidenceInterval score();

    /** The score of the best constant prediction for these examples: their most frequent class, or their mean. */
    public abstract double baseline();

    /** In ascending order of prediction. */
    public abstract List<CalibrationBin> calibration();
}
