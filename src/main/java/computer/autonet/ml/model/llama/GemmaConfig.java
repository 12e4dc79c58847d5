package computer.autonet.ml.model.llama;

import static computer.autonet.ml.model.llama.LlamaConfig.requireOneOf;
import static computer.autonet.ml.model.llama.LlamaConfig.size;
import static computer.autonet.ml.model.llama.LlamaConfig.unsupported;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.port.training.ExampleSchema;
import java.nio.FloatBuffer;

/** Reads the {@code config.json} of a Gemma 3 text model, as transformers 4 or 5 writes it and with their defaults (LLAMA-02). */
final class GemmaConfig {
    static final String TYPE = "gemma3_text";

    private GemmaConfig() {}

    static DecoderShape shape(JsonNode config) {
        requireOneOf(config, "hidden_activation", "gelu_pytorch_tanh");
        requireOneOf(config, "attention_bias", "false");
        requireOneOf(config, "use_bidirectional_attention", "false");
        requireOneOf(config, "attn_logit_softcapping", "null");
        requireOneOf(config, "final_logit_softcapping", "null");
        int headSize = size(config, "head_dim", 256);
        if (config.path("query_pre_attn_scalar").asDouble(256) != headSize) {
            throw unsupported("a query_pre_attn_scalar other than head_dim is not supported");
        }
        int layers = size(config, "num_hidden_layers", 26);
        int period = size(config, "sliding_window_pattern", 6);
        return new DecoderShape(
                layers,
                size(config, "hidden_size", 2_304),
                size(config, "num_attention_heads", 8),
                size(config, "num_key_value_heads", 4),
                headSize,
                size(config, "intermediate_size", 9_216),
                size(config, "vocab_size", 262_208),
                Math.min(ExampleSchema.MAX_TOKENS, size(config, "max_position_embeddings", 131_072)),
                (float) config.path("rms_norm_eps").asDouble(1e-6),
                config.path("tie_word_embeddings").asBoolean(true),
                false,
                Architecture.GEMMA3,
                0,
                LocalAttention.parse(
                        config, layers, size(config, "sliding_window", 4_096), i -> (i + 1) % period != 0));
    }

    /** Those of global layers, and then those of local layers. */
    static float[] frequencies(JsonNode config, int headSize) {
        LlamaConfig.requireOneRopeForm(config);
        JsonNode byType = config.path("rope_parameters");
        if (!byType.isEmpty() && !byType.has(LocalAttention.FULL) && !byType.has(LocalAttention.SLIDING)) {
            throw unsupported("rope_parameters has no entry for a layer type");
        }
        JsonNode global = byType.isEmpty() ? config.path("rope_scaling") : byType.path(LocalAttention.FULL);
        JsonNode local = byType.path(LocalAttention.SLIDING);
        // transformers 4 cannot scale local layers, so a merged export would be another model there.
        requireOneOf(local, "rope_type", "default");
        return FloatBuffer.allocate(headSize)
                .put(LlamaConfig.frequencies(global, config.path("rope_theta").asDouble(1e6), headSize))
                .put(LlamaConfig.frequencies(
                        local, config.path("rope_local_base_freq").asDouble(1e4), headSize))
                .array();
    }
}
