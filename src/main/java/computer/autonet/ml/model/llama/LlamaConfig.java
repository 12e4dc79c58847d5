package computer.autonet.ml.model.llama;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.List;

/**
 * The {@code config.json} of a supported Hugging Face language model (LLAMA-02).
 *
 * @param frequencies of the rotary position embedding, in radians per token; none for GPT-2, and for Gemma 3 those of global and then of local layers
 * @param encoding of the weights, as far as the file tells
 */
public record LlamaConfig(DecoderShape shape, float[] frequencies, StoredTensor.Encoding encoding) {
    private static final List<String> TYPES =
            List.of("llama", "mistral", "qwen2", "qwen3", "smollm3", GemmaConfig.TYPE, "gpt2");

    /** Throws RECIPE_INVALID, naming the key, for anything that this family would compute differently from transformers. */
    public static LlamaConfig read(Path file) {
        return parse(ConfigFile.read(file));
    }

    static LlamaConfig parse(JsonNode config) {
        String type = config.path("model_type").asText();
        if (type.equals("gemma3")) {
            throw unsupported("architecture 'gemma3' also reads images; only Gemma 3's text models are supported");
        }
        if (!TYPES.contains(type)) {
            throw unsupported("architecture " + Safetensors.quote(type) + " is not a supported language model");
        }
        if (config.hasNonNull("quantization_config")) {
            throw unsupported("quantized weights are not supported");
        }
        if (type.equals("gpt2")) {
            return new LlamaConfig(gpt2Shape(config), new float[0], encoding(config));
        }
        if (type.equals(GemmaConfig.TYPE)) {
            DecoderShape gemma = GemmaConfig.shape(config);
            return new LlamaConfig(gemma, GemmaConfig.frequencies(config, gemma.headSize()), encoding(config));
        }
        DecoderShape shape = llamaShape(config, type);
        return new LlamaConfig(shape, frequencies(config, type, shape.headSize()), encoding(config));
    }

    /** Files without a type date from when transformers saved only F32. */
    private static StoredTensor.Encoding encoding(JsonNode config) {
        return switch (config.path("dtype").asText(config.path("torch_dtype").asText())) {
            case "bfloat16" -> StoredTensor.Encoding.BF16;
            case "float16" -> StoredTensor.Encoding.F16;
            default -> StoredTensor.Encoding.F32;
        };
    }

    /** Absent keys have the defaults of each type's class in transformers. */
    private static DecoderShape llamaShape(JsonNode config, String type) {
        requireOneOf(config, "hidden_act", "silu");
        requireOneOf(config, "attention_bias", "false");
        requireOneOf(config, "mlp_bias", "false");
        boolean qwen3 = type.equals("qwen3");
        boolean smolLm3 = type.equals("smollm3");
        int layers = size(config, "num_hidden_layers");
        int width = size(config, "hidden_size");
        int heads = size(config, "num_attention_heads");
        return new DecoderShape(
                layers,
                width,
                heads,
                size(config, "num_key_value_heads", smolLm3 && !config.has("num_key_value_heads") ? 4 : heads),
                size(config, "head_dim", qwen3 ? 128 : width / heads),
                size(config, "intermediate_size"),
                size(config, "vocab_size"),
                positions(config, type),
                (float) config.path("rms_norm_eps").asDouble(1e-6),
                config.path("tie_word_embeddings").asBoolean(smolLm3),
                type.equals("qwen2"),
                qwen3 ? Architecture.QWEN3 : Architecture.LLAMA,
                smolLm3 ? unrotatedLayers(config, layers) : 0);
    }

    /** Despite its name, {@code no_rope_layers} has a 1 for each layer with rotary positions. */
    private static long unrotatedLayers(JsonNode config, int layers) {
        JsonNode flags = config.path("no_rope_layers");
        int interval = size(config, "no_rope_layer_interval", 4);
        long mask = 0;
        for (int i = 0; i < Math.min(layers, Long.SIZE); i++) {
            if (config.hasNonNull("no_rope_layers")
                    && !flags.path(i).isInt()
                    && !flags.path(i).isBoolean()) {
                throw unsupported("no_rope_layers has no 0 or 1 for layer " + i);
            }
            if (!flags.path(i).asBoolean((i + 1) % interval != 0)) {
                mask |= 1L << i;
            }
        }
        return mask;
    }

    private static DecoderShape gpt2Shape(JsonNode config) {
        requireOneOf(config, "activation_function", "gelu_new", "gelu_pytorch_tanh", "gelu_fast");
        requireOneOf(config, "scale_attn_weights", "true");
        requireOneOf(config, "scale_attn_by_inverse_layer_idx", "false");
        requireOneOf(config, "add_cross_attention", "false");
        int width = size(config, "n_embd");
        int heads = size(config, "n_head");
        return new DecoderShape(
                size(config, "n_layer"),
                width,
                heads,
                heads,
                width / heads,
                size(config, "n_inner", 4 * width),
                size(config, "vocab_size"),
                size(config, "n_positions"),
                (float) config.path("layer_norm_epsilon").asDouble(1e-5),
                config.path("tie_word_embeddings").asBoolean(true),
                true,
                Architecture.GPT2,
                0);
    }

    /** The first supported value is the default. */
    static void requireOneOf(JsonNode config, String key, String... supported) {
        String value = config.path(key).asText(supported[0]);
        if (!List.of(supported).contains(value)) {
            throw unsupported(key + " " + Safetensors.quote(value) + " is not supported");
        }
    }

    /** A sliding window has no effect on a sequence that fits into it. */
    private static int positions(JsonNode config, String type) {
        int positions = Math.min(ExampleSchema.MAX_TOKENS, size(config, "max_position_embeddings"));
        boolean slides = config.path("use_sliding_window").asBoolean(type.equals("mistral"));
        return slides && config.hasNonNull("sliding_window")
                ? Math.min(positions, size(config, "sliding_window"))
                : positions;
    }

    static void requireOneRopeForm(JsonNode config) {
        if (config.hasNonNull("rope_parameters")
                && config.hasNonNull("rope_scaling")
                && !config.get("rope_parameters").equals(config.get("rope_scaling"))) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "config.json has both rope_parameters and rope_scaling, and versions of transformers differ in which they follow",
                    "keep only the one that the model was trained with");
        }
    }

    private static float[] frequencies(JsonNode config, String type, int headSize) {
        requireOneRopeForm(config);
        JsonNode rope = config.path(config.hasNonNull("rope_parameters") ? "rope_parameters" : "rope_scaling");
        double usual = type.equals("smollm3") ? 2_000_000 : 10_000;
        return frequencies(rope, config.path("rope_theta").asDouble(usual), headSize);
    }

    /** Takes {@code rope_scaling} or {@code rope_parameters}, and the base to use if that has none. */
    static float[] frequencies(JsonNode rope, double theta, int headSize) {
        double base = rope.path("rope_theta").asDouble(theta);
        float[] frequencies = new float[headSize / 2];
        for (int i = 0; i < frequencies.length; i++) {
            frequencies[i] = (float) scaled(1 / (float) StrictMath.pow(base, 2.0 * i / headSize), rope);
            if (!(frequencies[i] > 0 && frequencies[i] <= 1)) {
                throw unsupported("rope_theta or rope_scaling is out of range");
            }
        }
        return frequencies;
    }

    private static double scaled(double frequency, JsonNode rope) {
        String type = rope.path("rope_type").asText(rope.path("type").asText("default"));
        double slowed = frequency / rope.path("factor").asDouble();
        return switch (type) {
            case "default" -> frequency;
            case "linear" -> slowed;
            case "llama3" -> {
                double turns = rope.path("original_max_position_embeddings").asDouble() * frequency / (2 * Math.PI);
                double low = rope.path("low_freq_factor").asDouble();
                double kept = Math.max(
                        0,
                        Math.min(
                                1,
                                (turns - low) / (rope.path("high_freq_factor").asDouble() - low)));
                yield kept * frequency + (1 - kept) * slowed;
            }
            default -> throw unsupported("rope_scaling " + Safetensors.quote(type) + " is not supported");
        };
    }

    static int size(JsonNode config, String key, int absent) {
        return config.hasNonNull(key) ? size(config, key) : absent;
    }

    static int size(JsonNode config, String key) {
        if (!config.path(key).isInt() || config.path(key).asInt() < 1) {
            throw unsupported("config.json has no positive whole number for " + key);
        }
        return config.path(key).asInt();
    }

    static TrainingException unsupported(String problem) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID,
                problem,
                "use a model of type " + String.join(", ", TYPES)
                        + ", such as HuggingFaceTB/SmolLM2-135M-Instruct; for a text classifier, give train --text and --label");
    }
}
