package computer.autonet.ml.selection;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.UserError;
import java.util.function.UnaryOperator;

/** The values of {@code --class-weight}. */
public enum ClassWeighting {
    BALANCED,
    NONE;

    /** Replaces a classifier's weights by those for this data. Balancing reads every shard once. */
    public UnaryOperator<SavedModel> forData(ImportedData data) {
        ClassWeights weights = this == BALANCED ? ClassWeights.balanced(countClasses(data)) : ClassWeights.UNIFORM;
        return model -> new SavedModel(
                weights.applyTo(model.manifest()), model.frozen(), model.preprocessing(), model.parameters());
    }

    private static long[] countClasses(ImportedData data) {
        long[] counts = new long[requireClasses(data.validation().schema())];
        for (EncodedExamples shard : data.shards()) {
            for (int i = 0; i < shard.count(); i++) {
                counts[shard.label(i)]++;
            }
        }
        return counts;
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
