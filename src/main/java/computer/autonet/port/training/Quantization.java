package computer.autonet.port.training;

import computer.autonet.support.UserError;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** How a model's frozen matrices are rounded for inference: the values of {@code --quantize} (LLAMA-10, KERNEL-19). */
public enum Quantization {
    NONE,
    INT8,
    INT4;

    /** No family knows this setting, so a manifest that has it cannot be trained. */
    private static final String SETTING = "quantize";

    /** @throws TrainingException RECIPE_INVALID if the manifest names an unknown one */
    public static Quantization of(ModelManifest manifest) {
        String name = manifest.settings().get(SETTING);
        if (name == null) {
            return NONE;
        }
        return Stream.of(INT8, INT4)
                .filter(known -> name.equals(known.toString()))
                .findFirst()
                .orElseThrow(() ->
                        TrainingException.recipeInvalid("the model's quantization is unknown", "upgrade Autonet"));
    }

    /** The manifest with this quantization in place of its own. */
    public ModelManifest apply(ModelManifest manifest) {
        ExampleSchema schema = manifest.schema();
        requireSupport(
                schema.hasRewards() || (schema.input() instanceof ExampleSchema.Tokens && !schema.hasLabels()),
                isEncoder(manifest));
        return this == NONE ? manifest.withoutSetting(SETTING) : manifest.withSetting(SETTING, toString());
    }

    public SavedModel apply(SavedModel model) {
        return new SavedModel(apply(model.manifest()), model.frozen(), model.preprocessing(), model.parameters());
    }

    /** Whether the model is a text encoder with the layers of BERT or ModernBERT. Those of Qwen3-Embedding are a decoder's. */
    public static boolean isEncoder(ModelManifest manifest) {
        return manifest.family().equals("bert") && !manifest.settings().containsKey("key_value_heads");
    }

    /** As {@link #requireSupport(boolean, boolean)}, for a model that is no text encoder. */
    public void requireSupport(boolean generatesText) {
        requireSupport(generatesText, false);
    }

    /** Throws OPTIONS_INVALID unless this applies to such a model. */
    public void requireSupport(boolean generatesText, boolean isEncoder) {
        if (this == NONE || generatesText || (this == INT8 && isEncoder)) {
            return;
        }
        throw isEncoder
                ? new UserError(
                        "OPTIONS_INVALID",
                        "--quantize " + this + " needs a model that generates text",
                        "use int8 for a text encoder")
                : new UserError(
                        "OPTIONS_INVALID",
                        "--quantize needs a model that generates text, or a text encoder such as BERT or ModernBERT",
                        "leave it out");
    }

    /** An estimate of the memory for these frozen weights: for each 16 bits that are stored, 8.25, or 5 with the usual share of 8-bit matrices. */
    public long heldBytes(Map<String, BlobRef> frozen) {
        long stored = BlobRef.totalSize(frozen);
        return switch (this) {
            case NONE -> stored;
            case INT8 -> stored * 33 / 64;
            case INT4 -> stored * 5 / 16;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
