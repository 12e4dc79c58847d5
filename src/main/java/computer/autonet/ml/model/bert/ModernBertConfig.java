package computer.autonet.ml.model.bert;

import static computer.autonet.ml.model.bert.BertConfig.requireDefault;
import static computer.autonet.ml.model.bert.BertConfig.size;
import static computer.autonet.ml.model.bert.BertConfig.unsupported;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Optional;

/**
 * The {@code config.json} of a ModernBERT, as transformers 4 or 5 writes it (KERNEL-08).
 *
 * @param globalTheta the base of the rotary frequencies in global layers
 */
record ModernBertConfig(EncoderShape shape, double globalTheta, double localTheta) {
    static final String TYPE = "modernbert";

    static ModernBertConfig parse(JsonNode config) {
        requireDefault(config, "hidden_activation", "gelu");
        for (String key : List.of("attention_bias", "mlp_bias", "norm_bias", "is_causal")) {
            requireDefault(config, key, "false");
        }
        if (config.hasNonNull("rope_scaling")) {
            throw unsupported("rope_scaling is not supported");
        }
        int layers = size(config, "num_hidden_layers");
        int period = config.path("global_attn_every_n_layers").asInt(3);
        if (period < 1) {
            throw unsupported("global_attn_every_n_layers is not positive");
        }
        int window = size(config, "local_attention") / 2 + 1;
        var shape = new EncoderShape(
                layers,
                size(config, "hidden_size"),
                size(config, "num_attention_heads"),
                size(config, "intermediate_size"),
                size(config, "vocab_size"),
                Math.min(ExampleSchema.MAX_TOKENS, size(config, "max_position_embeddings")),
                (float) config.path("norm_eps").asDouble(1e-5),
                false,
                Optional.of(LocalAttention.parse(config, layers, window, i -> i % period != 0)));
        double global = theta(
                config, LocalAttention.FULL, config.path("global_rope_theta").asDouble(160_000));
        JsonNode local = config.path("local_rope_theta");
        return new ModernBertConfig(
                shape, global, theta(config, LocalAttention.SLIDING, local.isNull() ? global : local.asDouble(10_000)));
    }

    private static double theta(JsonNode config, String layerType, double absent) {
        JsonNode rope = config.path("rope_parameters").path(layerType);
        requireDefault(rope, "rope_type", "default");
        double theta = rope.path("rope_theta").asDouble(absent);
        if (!(theta >= 1 && theta <= Float.MAX_VALUE)) {
            throw unsupported("the rope_theta of " + layerType + " is out of range");
        }
        return theta;
    }

    /** Those of global layers, and then those of local layers. */
    float[] frequencies() {
        float[] frequencies = new float[shape.width() / shape.heads()];
        int half = frequencies.length / 2;
        for (int i = 0; i < frequencies.length; i++) {
            frequencies[i] =
                    1 / (float) StrictMath.pow(i < half ? globalTheta : localTheta, (double) (i % half) / half);
        }
        return frequencies;
    }
}
