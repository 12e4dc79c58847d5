package computer.autonet.ml.selection;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.UserError;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/** The values of {@code --class-weight}. */
public enum ClassWeighting {
    BALANCED,
    NONE;

    /** Weighted class sizes are scaled to this total, so that rounding them changes no ratio noticeably. */
    private static final double WEIGHTED_TOTAL = 1e8;

    /**
     * Replaces a classifier's weights by those for this data. Balancing reads every shard once.
     *
     * @param byRowWeight whether a class's size is the total weight of its rows, and not their number
     */
    public UnaryOperator<SavedModel> forData(ImportedData data, boolean byRowWeight) {
        ClassWeights weights =
                this == BALANCED ? ClassWeights.balanced(classSizes(data, byRowWeight)) : ClassWeights.UNIFORM;
        return model -> new SavedModel(
                weights.applyTo(model.manifest()), model.frozen(), model.preprocessing(), model.parameters());
    }

    private static long[] classSizes(ImportedData data, boolean byRowWeight) {
        double[] sizes = new double[requireClasses(data.validation().schema())];
        for (EncodedExamples shard : data.shards()) {
            for (int i = 0; i < shard.count(); i++) {
                sizes[shard.label(i)] += byRowWeight ? shard.weight(i) : 1;
            }
        }
        double scale = byRowWeight ? WEIGHTED_TOTAL / Arrays.stream(sizes).reduce(0, Double::sum) : 1;
        return Arrays.stream(sizes)
                .mapToLong(size -> (long) Math.ceil(size * scale))
                .toArray();
    }

    /** The number of classes; refuses the option for any other target. */
    public static int requireClasses(ExampleSchema schema) {
        if (schema.target() instanceof ExampleSchema.Classes classes) {
            return classes.count();
        }
        throw new UserError(
                "FLAG_INVALID",
                "--class-weight is for classifiers, and this model predicts " + schema.target(),
                "leave it out"
                        + (schema.target() instanceof ExampleSchema.Regression
                                ? ", or add --task classification if the numbers are classes"
                                : ""));
    }
}
