package computer.autonet.ml.model.llama;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives a Hugging Face {@code config.json} from a saved decoder, which keeps only its shape and rotary frequencies (LLAMA-12).
 * A config is accepted only if {@link LlamaConfig} reads the same shape and the same frequencies, bit for bit, from it.
 */
public final class RestoredConfig {
    private static final int FLOAT_DIGITS = 8;

    private final DecoderShape shape;
    private final float[] frequencies;

    /** Takes a model of the family {@code llama}, and reads its first blob. */
    public RestoredConfig(SavedModel model) {
        this.shape = DecoderShape.of(model.manifest());
        int[] size = shape.tensors().shapes().get(DecoderTensors.FREQUENCIES);
        this.frequencies = size == null
                ? new float[0]
                : new DecoderWeights.PartStream(model.frozen())
                        .take(new DecoderBlobs.Part(DecoderTensors.FREQUENCIES, size, 0))
                        .values();
    }

    /** Whether the config describes this decoder. */
    public boolean matches(JsonNode config) {
        try {
            LlamaConfig read = LlamaConfig.parse(config);
            return read.shape().equals(shape) && Arrays.equals(read.frequencies(), frequencies);
        } catch (TrainingException unsupported) {
            return false;
        }
    }

    /** Empty if the frequencies are not plain, linearly scaled, or scaled with Llama 3's usual bounds. */
    public Optional<ObjectNode> derive() {
        Stream<ObjectNode> candidates = switch (shape.architecture()) {
            case GPT2 -> Stream.of(gpt2());
            case LLAMA, QWEN3 -> thetas(0).flatMap(this::scalings);
            case GEMMA3 ->
                thetas(shape.headSize() / 2)
                        .flatMap(local -> thetas(0)
                                .flatMap(this::scalings)
                                .map(config -> config.put("rope_local_base_freq", local)));
        };
        return candidates.filter(this::matches).findFirst();
    }

    /** Candidate bases of the frequencies from {@code first} on. The last one gives the most digits, but only the second escapes Llama 3's scaling. */
    private Stream<Double> thetas(int first) {
        int count = shape.headSize() / 2;
        return count == 1
                ? Stream.of(10_000.0)
                : Stream.of(1, count - 1)
                        .flatMap(i -> roundings(StrictMath.pow(
                                (double) frequencies[first] / frequencies[first + i], (double) count / i)));
    }

    private Stream<ObjectNode> scalings(double theta) {
        int last = shape.headSize() / 2 - 1;
        List<ObjectNode> configs = new ArrayList<>(List.of(llama(theta)));
        roundings(StrictMath.pow(theta, (double) -last / (last + 1)) / frequencies[last])
                .forEach(factor -> {
                    ObjectNode linear = llama(theta);
                    // Ollama reads the older key.
                    linear.putObject("rope_scaling")
                            .put("rope_type", "linear")
                            .put("type", "linear")
                            .put("factor", factor);
                    ObjectNode llama3 = llama(theta);
                    llama3.putObject("rope_scaling")
                            .put("rope_type", "llama3")
                            .put("factor", factor)
                            .put("low_freq_factor", 1.0)
                            .put("high_freq_factor", 4.0)
                            .put("original_max_position_embeddings", 8_192);
                    configs.addAll(List.of(linear, llama3));
                });
        return configs.stream();
    }

    /** The value with one significant digit, then two, and so on. */
    private static Stream<Double> roundings(double value) {
        return IntStream.rangeClosed(1, Double.isFinite(value) ? FLOAT_DIGITS : 0)
                .mapToObj(digits ->
                        BigDecimal.valueOf(value).round(new MathContext(digits)).doubleValue())
                .distinct();
    }

    /** Within its sliding window, which bounds the context, Mistral is a Llama. */
    private ObjectNode llama(double theta) {
        ObjectNode config;
        if (shape.unrotatedLayers() != 0) {
            config = common("smollm3", "SmolLM3ForCausalLM");
            IntStream.range(0, shape.layers())
                    .map(layer -> shape.rotates(layer) ? 1 : 0)
                    .forEach(config.putArray("no_rope_layers")::add);
        } else if (shape.architecture() == Architecture.GEMMA3) {
            config = gemma();
        } else if (shape.architecture() == Architecture.QWEN3) {
            config = common("qwen3", "Qwen3ForCausalLM");
        } else {
            config = shape.biased() ? common("qwen2", "Qwen2ForCausalLM") : common("llama", "LlamaForCausalLM");
        }
        boolean gemma = shape.architecture() == Architecture.GEMMA3;
        return config.put("num_hidden_layers", shape.layers())
                .put("hidden_size", shape.width())
                .put(gemma ? "hidden_activation" : "hidden_act", gemma ? "gelu_pytorch_tanh" : "silu")
                .put("num_attention_heads", shape.heads())
                .put("num_key_value_heads", shape.keyValueHeads())
                .put("head_dim", shape.headSize())
                .put("intermediate_size", shape.intermediate())
                .put("max_position_embeddings", shape.positions())
                .put("rms_norm_eps", shape.epsilon())
                .put("rope_theta", theta);
    }

    private ObjectNode gemma() {
        ObjectNode config = common(GemmaConfig.TYPE, "Gemma3ForCausalLM")
                .put("query_pre_attn_scalar", shape.headSize())
                .put("sliding_window", shape.local().window());
        IntStream.range(0, shape.layers())
                .mapToObj(layer -> LocalAttention.type(shape.local().includes(layer)))
                .forEach(config.putArray("layer_types")::add);
        return config;
    }

    private ObjectNode gpt2() {
        return common("gpt2", "GPT2LMHeadModel")
                .put("n_layer", shape.layers())
                .put("n_embd", shape.width())
                .put("activation_function", "gelu_new")
                .put("n_head", shape.heads())
                .put("n_inner", shape.intermediate())
                .put("n_positions", shape.positions())
                .put("n_ctx", shape.positions())
                .put("layer_norm_epsilon", shape.epsilon());
    }

    private ObjectNode common(String type, String className) {
        ObjectNode config = JSON.createObjectNode().put("model_type", type);
        config.putArray("architectures").add(className);
        return config.put("vocab_size", shape.vocabulary()).put("tie_word_embeddings", shape.tied());
    }
}
