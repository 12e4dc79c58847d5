package computer.autonet.ml.model;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The weight of each class in a classifier's training and validation loss (KERNEL-11). A balanced model's manifest has the size of
 * each class in the training data, so every participant derives the same weights, whatever its own shard holds.
 */
public final class ClassWeights {
    /** Every example has weight 1. */
    public static final ClassWeights UNIFORM = new ClassWeights(new long[0]);

    private static final String SETTING = "class_counts";

    /** Keeps a weighted cross entropy below the cap on a regression's loss. */
    private static final double MAX_WEIGHT = 10_000;

    private final long[] counts;
    private final float[] weights;

    private ClassWeights(long[] counts) {
        this.counts = counts;
        this.weights = new float[counts.length];
        double meanCount =
                Arrays.stream(counts).filter(count -> count > 0).average().orElse(0);
        for (int label = 0; label < counts.length; label++) {
            weights[label] = counts[label] == 0 ? 1 : (float) Math.min(MAX_WEIGHT, meanCount / counts[label]);
        }
    }

    /** Weights that give classes of these sizes equal totals, and average 1 over the examples. An empty class has weight 1. */
    public static ClassWeights balanced(long[] counts) {
        return new ClassWeights(counts.clone());
    }

    /** The weights that a manifest declares. */
    public static ClassWeights of(ModelManifest manifest) {
        return read(new ModelSettings(manifest.settings()), manifest.schema());
    }

    /** Consumes the optional setting; throws RECIPE_INVALID unless it has one count for each class of the schema. */
    public static ClassWeights read(ModelSettings settings, ExampleSchema schema) {
        if (!settings.has(SETTING)) {
            return UNIFORM;
        }
        String[] counts = settings.text(SETTING).split(",", -1);
        if (!(schema.target() instanceof ExampleSchema.Classes classes)
                || counts.length != classes.count()
                || !Arrays.stream(counts).allMatch(count -> count.matches("[0-9]{1,9}"))) {
            throw ModelSettings.invalid("setting " + SETTING + " is not one whole number for each class");
        }
        return new ClassWeights(Arrays.stream(counts).mapToLong(Long::parseLong).toArray());
    }

    /** The same model with these weights instead of its own. */
    public ModelManifest applyTo(ModelManifest manifest) {
        Map<String, String> settings = new TreeMap<>(manifest.settings());
        settings.remove(SETTING);
        if (isBalanced()) {
            settings.put(SETTING, Arrays.stream(counts).mapToObj(Long::toString).collect(Collectors.joining(",")));
        }
        return new ModelManifest(
                manifest.family(),
                manifest.schema(),
                settings,
                manifest.frozen(),
                manifest.preprocessing(),
                manifest.parameterCount(),
                manifest.costPerExample());
    }

    public boolean isBalanced() {
        return counts.length > 0;
    }

    /** The weight of a class. */
    public float weight(int label) {
        return isBalanced() ? weights[label] : 1;
    }

    /** The weight of an example; 1 for any target that is not a class. */
    public float weight(EncodedExamples examples, int index) {
        return weight(examples.label(index));
    }
}
