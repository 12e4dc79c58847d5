package computer.autonet.port.training;

import computer.autonet.support.UserError;
import java.util.Locale;
import java.util.Map;

/** How a language model's frozen matrices are rounded for inference: the values of {@code --quantize} (LLAMA-10). */
public enum Quantization {
    NONE,
    INT8;

    /** No family knows this setting, so a manifest that has it cannot be trained. */
    private static final String SETTING = "quantize";

    /** @throws TrainingException RECIPE_INVALID if the manifest names an unknown one */
    public static Quantization of(ModelManifest manifest) {
        String name = manifest.settings().get(SETTING);
        if (name != null && !name.equals(INT8.toString())) {
            throw TrainingException.recipeInvalid("the model's quantization is unknown", "upgrade Autonet");
        }
        return name == null ? NONE : INT8;
    }

    /** The manifest with this quantization in place of its own. */
    public ModelManifest apply(ModelManifest manifest) {
        ExampleSchema schema = manifest.schema();
        requireSupport(schema.hasRewards() || (schema.input() instanceof ExampleSchema.Tokens && !schema.hasLabels()));
        return this == NONE ? manifest.withoutSetting(SETTING) : manifest.withSetting(SETTING, toString());
    }

    public SavedModel apply(SavedModel model) {
        return new SavedModel(apply(model.manifest()), model.frozen(), model.preprocessing(), model.parameters());
    }

    /** Throws OPTIONS_INVALID if this would round a model of another kind. */
    public void requireSupport(boolean generatesText) {
        if (this != NONE && !generatesText) {
            throw new UserError("OPTIONS_INVALID", "--quantize needs a model that generates text", "leave it out");
        }
    }

    /** An estimate of the memory for these frozen weights: 8.25 bits for each 16 that are stored. */
    public long heldBytes(Map<String, BlobRef> frozen) {
        long stored = BlobRef.totalSize(frozen);
        return this == NONE ? stored : stored * 33 / 64;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
