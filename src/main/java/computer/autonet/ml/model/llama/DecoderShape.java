package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The dimensions of a Llama decoder.
 *
 * @param intermediate width of the feed-forward layers
 * @param positions the longest sequence, in tokens
 * @param epsilon of RMS normalization
 * @param tied whether the embeddings are also the output layer
 * @param biased whether queries, keys and values have a bias, as in Qwen2
 */
public record DecoderShape(
        int layers,
        int width,
        int heads,
        int keyValueHeads,
        int headSize,
        int intermediate,
        int vocabulary,
        int positions,
        float epsilon,
        boolean tied,
        boolean biased) {
    static final String EMBEDDINGS = "model.embed_tokens.weight";
    static final String FREQUENCIES = "model.rotary_emb.inv_freq";

    public DecoderShape {
        requireRange("layers", layers, 64);
        requireRange("hidden units", width, 4_096);
        requireRange("attention heads", heads, 64);
        requireRange("key-value heads", keyValueHeads, heads);
        requireRange("units per head", headSize, 256);
        requireRange("intermediate units", intermediate, 16_384);
        requireRange("vocabulary entries", vocabulary, 1 << 18);
        requireRange("positions", positions, ExampleSchema.MAX_TOKENS);
        if (heads % keyValueHeads != 0 || headSize % 2 != 0) {
            throw unsupported(heads + " heads of size " + headSize + " on " + keyValueHeads
                    + " key-value heads, but the size must be even and the groups equal");
        }
        if (!(epsilon > 0 && epsilon <= 1)) {
            throw unsupported("an rms_norm_eps of " + epsilon);
        }
    }

    private static void requireRange(String what, int value, int max) {
        if (value < 1 || value > max) {
            throw unsupported(value + " " + what + ", and 1 to " + max + " are supported");
        }
    }

    private static TrainingException unsupported(String what) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID, "the language model has " + what, "choose another model");
    }

    static DecoderShape read(ModelSettings settings) {
        ToIntFunction<String> size = name -> settings.integer(name, 1, ExampleSchema.MAX_VOCABULARY);
        return new DecoderShape(
                size.applyAsInt("layers"),
                size.applyAsInt("width"),
                size.applyAsInt("heads"),
                size.applyAsInt("key_value_heads"),
                size.applyAsInt("head_size"),
                size.applyAsInt("intermediate"),
                size.applyAsInt("vocabulary"),
                size.applyAsInt("positions"),
                settings.fraction("epsilon"),
                settings.integer("tied", 0, 1) == 1,
                settings.integer("biased", 0, 1) == 1);
    }

    public Map<String, String> toSettings() {
        return Map.ofEntries(
                Map.entry("layers", Integer.toString(layers)),
                Map.entry("width", Integer.toString(width)),
                Map.entry("heads", Integer.toString(heads)),
                Map.entry("key_value_heads", Integer.toString(keyValueHeads)),
                Map.entry("head_size", Integer.toString(headSize)),
                Map.entry("intermediate", Integer.toString(intermediate)),
                Map.entry("vocabulary", Integer.toString(vocabulary)),
                Map.entry("positions", Integer.toString(positions)),
                Map.entry("epsilon", Float.toHexString(epsilon)),
                Map.entry("tied", tied ? "1" : "0"),
                Map.entry("biased", biased ? "1" : "0"));
    }

    int queryWidth() {
        return heads * headSize;
    }

    int keyWidth() {
        return keyValueHeads * headSize;
    }

    String head() {
        return tied ? EMBEDDINGS : "lm_head.weight";
    }

    static String layer(int index) {
        return "model.layers." + index + ".";
    }

    /** Multiply-adds of a forward pass over one sequence. */
    public long cost(int tokens) {
        long layer = width * (2L * queryWidth() + 2L * keyWidth() + 3L * intermediate) + 2L * tokens * queryWidth();
        return tokens * (layers * layer + (long) width * vocabulary);
    }

    /** The shapes of the frozen tensors, under the names of transformers' {@code LlamaForCausalLM}. */
    Map<String, int[]> tensors() {
        Map<String, int[]> tensors = new LinkedHashMap<>();
        tensors.put(FREQUENCIES, new int[] {headSize / 2});
        tensors.put(EMBEDDINGS, new int[] {vocabulary, width});
        for (int i = 0; i < layers; i++) {
            tensors.put(layer(i) + "input_layernorm.weight", new int[] {width});
            for (String projection : List.of("q_proj", "k_proj", "v_proj")) {
                int outputs = projection.equals("q_proj") ? queryWidth() : keyWidth();
                tensors.put(layer(i) + "self_attn." + projection + ".weight", new int[] {outputs, width});
                if (biased) {
                    tensors.put(layer(i) + "self_attn." + projection + ".bias", new int[] {outputs});
                }
            }
            tensors.put(layer(i) + "self_attn.o_proj.weight", new int[] {width, queryWidth()});
            tensors.put(layer(i) + "post_attention_layernorm.weight", new int[] {width});
            tensors.put(layer(i) + "mlp.gate_proj.weight", new int[] {intermediate, width});
            tensors.put(layer(i) + "mlp.up_proj.weight", new int[] {intermediate, width});
            tensors.put(layer(i) + "mlp.down_proj.weight", new int[] {width, intermediate});
        }
        tensors.put("model.norm.weight", new int[] {width});
        tensors.put(head(), new int[] {vocabulary, width});
        return tensors;
    }
}
