package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.util.List;

/**
 * The {@code config.json} of a supported Hugging Face encoder (KERNEL-08).
 *
 * @param type its {@code model_type}
 * @param firstPosition the row of the position embeddings that the first token uses
 * @param tokenTypes rows of the token type embeddings; 0 if there are none
 */
public record BertConfig(String type, EncoderShape shape, int firstPosition, int tokenTypes) {
    private static final List<String> TYPES =
            List.of("bert", "distilbert", ModernBertConfig.TYPE, "mpnet", "roberta", "xlm-roberta");

    /** Whether a {@code model_type} names a text encoder, supported or not. */
    public static boolean isEncoder(String type) {
        return TYPES.contains(type) || type.contains("bert");
    }

    /** Throws RECIPE_INVALID, naming the supported architectures, for any other. */
    static BertConfig parse(JsonNode config) {
        String type = config.path("model_type").asText();
        if (!TYPES.contains(type)) {
            throw unsupported(
                    type.isEmpty()
                            ? "config.json has no model_type"
                            : "architecture " + Safetensors.quote(type) + " is not supported");
        }
        if (type.equals(ModernBertConfig.TYPE)) {
            return new BertConfig(type, ModernBertConfig.parse(config).shape(), 0, 0);
        }
        boolean distilled = type.equals("distilbert");
        requireDefault(config, distilled ? "activation" : "hidden_act", "gelu");
        requireDefault(config, "position_embedding_type", "absolute");
        requireDefault(config, "is_decoder", "false");
        boolean mpnet = type.equals("mpnet");
        requireDefault(config, "relative_attention_num_buckets", Integer.toString(RelativePositions.BUCKETS));
        // Positions start after the padding id, which transformers fixes to 1 for MPNet.
        int firstPosition = mpnet ? 2 : type.endsWith("roberta") ? size(config, "pad_token_id") + 1 : 0;
        var shape = new EncoderShape(
                size(config, distilled ? "n_layers" : "num_hidden_layers"),
                size(config, distilled ? "dim" : "hidden_size"),
                size(config, distilled ? "n_heads" : "num_attention_heads"),
                size(config, distilled ? "hidden_dim" : "intermediate_size"),
                size(config, "vocab_size"),
                size(config, "max_position_embeddings") - firstPosition,
                (float) config.path("layer_norm_eps").asDouble(1e-12),
                mpnet);
        return new BertConfig(
                type,
                shape,
                firstPosition,
                distilled || mpnet ? 0 : config.path("type_vocab_size").asInt(2));
    }

    static int size(JsonNode config, String key) {
        if (!config.path(key).isInt() || config.path(key).asInt() < 0) {
            throw unsupported("config.json has no whole number for " + key);
        }
        return config.path(key).asInt();
    }

    static void requireDefault(JsonNode config, String key, String supported) {
        String value = config.path(key).asText(supported);
        if (!value.equals(supported)) {
            throw unsupported(key + " " + Safetensors.quote(value) + " is not supported, only " + supported);
        }
    }

    static TrainingException unsupported(String problem) {
        return new TrainingException(
                Reason.RECIPE_INVALID,
                problem,
                "use a BERT-family encoder (" + String.join(", ", TYPES)
                        + "), such as sentence-transformers/all-MiniLM-L6-v2, or Qwen3-Embedding with its modules.json");
    }
}
