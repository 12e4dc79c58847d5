package computer.autonet.ml.model.llama;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.List;

/**
 * The {@code config.json} of a supported Hugging Face language model (LLAMA-02).
 *
 * @param frequencies of the rotary position embedding, in radians per token
 */
public record LlamaConfig(DecoderShape shape, float[] frequencies) {
    private static final List<String> TYPES = List.of("llama", "mistral", "qwen2");

    /** Throws RECIPE_INVALID, naming the key, for anything that this family would compute differently from transformers. */
    public static LlamaConfig read(Path file) {
        JsonNode config = ConfigFile.read(file);
        String type = config.path("model_type").asText();
        if (!TYPES.contains(type)) {
            throw unsupported("architecture " + Safetensors.quote(type) + " is not a supported language model");
        }
        if (config.hasNonNull("quantization_config")) {
            throw unsupported("quantized weights are not supported");
        }
        for (String key : List.of("hidden_act", "attention_bias", "mlp_bias")) {
            String supported = key.equals("hidden_act") ? "silu" : "false";
            if (!config.path(key).asText(supported).equals(supported)) {
                throw unsupported(key + " " + Safetensors.quote(config.path(key).asText()) + " is not supported");
            }
        }
        int width = size(config, "hidden_size");
        int heads = size(config, "num_attention_heads");
        var shape = new DecoderShape(
                size(config, "num_hidden_layers"),
                width,
                heads,
                config.hasNonNull("num_key_value_heads") ? size(config, "num_key_value_heads") : heads,
                config.hasNonNull("head_dim") ? size(config, "head_dim") : width / heads,
                size(config, "intermediate_size"),
                size(config, "vocab_size"),
                positions(config, type),
                (float) config.path("rms_norm_eps").asDouble(1e-6),
                config.path("tie_word_embeddings").asBoolean(),
                type.equals("qwen2"));
        return new LlamaConfig(shape, frequencies(config, shape.headSize()));
    }

    /** A sliding window has no effect on a sequence that fits into it. */
    private static int positions(JsonNode config, String type) {
        int positions = Math.min(ExampleSchema.MAX_TOKENS, size(config, "max_position_embeddings"));
        boolean slides = config.path("use_sliding_window").asBoolean(type.equals("mistral"));
        return slides && config.hasNonNull("sliding_window")
                ? Math.min(positions, size(config, "sliding_window"))
                : positions;
    }

    private static float[] frequencies(JsonNode config, int headSize) {
        JsonNode rope = config.path(config.hasNonNull("rope_parameters") ? "rope_parameters" : "rope_scaling");
        double base = rope.path("rope_theta").asDouble(config.path("rope_theta").asDouble(10_000));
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

    private static int size(JsonNode config, String key) {
        if (!config.path(key).isInt() || config.path(key).asInt() < 1) {
            throw unsupported("config.json has no positive whole number for " + key);
        }
        return config.path(key).asInt();
    }

    private static TrainingException unsupported(String problem) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID,
                problem,
                "use a Llama-family model (" + String.join(", ", TYPES)
                        + ") such as HuggingFaceTB/SmolLM2-135M-Instruct; a text classifier needs --text and --label");
    }
}
