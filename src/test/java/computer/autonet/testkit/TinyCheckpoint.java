package computer.autonet.testkit;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hugging Face folders with the keys, tensor names and special tokens of published models, small random weights, and a token per byte. */
public enum TinyCheckpoint {
    GEMMA3("""
            {"model_type": "gemma3_text", "num_key_value_heads": 1, "head_dim": 12, "query_pre_attn_scalar": 12,
             "hidden_activation": "gelu_pytorch_tanh", "attn_logit_softcapping": null, "final_logit_softcapping": null,
             "sliding_window": 5, "sliding_window_pattern": 2, "rope_theta": 500000, "rope_local_base_freq": 100,
             "rope_scaling": {"rope_type": "linear", "factor": 8.0}, "eos_token_id": [257, 259]}
            """, "<bos> A"),
    MODERN_BERT("""
            {"model_type": "modernbert", "local_attention": 8, "global_attn_every_n_layers": 2, "pad_token_id": 257,
             "global_rope_theta": 50000.0, "local_rope_theta": 100.0, "position_embedding_type": "absolute"}
            """, "<bos> A <eos>"),
    QWEN3_EMBEDDING("""
            {"model_type": "qwen3", "architectures": ["Qwen3ForCausalLM"], "num_key_value_heads": 1, "head_dim": 12,
             "rope_theta": 1000000, "rope_scaling": null, "sliding_window": null, "tie_word_embeddings": false}
            """, "A <eos>");

    public static final int WIDTH = 16;
    public static final int VOCABULARY = 261;

    private static final int LAYERS = 3;
    private static final int HEAD_SIZE = 12;
    private static final int INTERMEDIATE = 20;

    /** From id 256 on. */
    private static final List<String> SPECIALS = List.of("<bos>", "<eos>", "<start_of_turn>", "<end_of_turn>");

    private static final String GEMMA_TURNS = """
            {{ bos_token }}{% for message in messages %}
            <start_of_turn>{{ 'model' if message.role == 'assistant' else 'user' }}
            {{ message.content | trim }}<end_of_turn>
            {% endfor %}{% if add_generation_prompt %}
            <start_of_turn>model
            {% endif %}
            """;

    private final String config;

    /** The special tokens around a text, which is A. */
    private final String frame;

    TinyCheckpoint(String config, String frame) {
        this.config = config;
        this.frame = frame;
    }

    public Path write(Path folder) throws IOException {
        return write(folder, this == QWEN3_EMBEDDING ? "" : "model.");
    }

    public Path write(Path folder, String tensorPrefix) throws IOException {
        ObjectNode json = ((ObjectNode) JSON.readTree(config))
                .put("num_hidden_layers", LAYERS)
                .put("hidden_size", WIDTH)
                .put("num_attention_heads", 2)
                .put("intermediate_size", INTERMEDIATE)
                .put("vocab_size", VOCABULARY)
                .put("max_position_embeddings", 32_768);
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), json.toString());
        Files.writeString(folder.resolve("tokenizer.json"), tokenizer());
        Files.writeString(
                folder.resolve("tokenizer_config.json"),
                JSON.createObjectNode()
                        .put("tokenizer_class", "PreTrainedTokenizerFast")
                        .put("model_max_length", 131_072)
                        .put("bos_token", "<bos>")
                        .put("eos_token", "<eos>")
                        .put("pad_token", "<eos>")
                        .put("chat_template", this == GEMMA3 ? GEMMA_TURNS : null)
                        .toString());
        var random = new SplittableRandom(1);
        List<NamedTensor> tensors = new ArrayList<>();
        (this == MODERN_BERT ? encoderShapes() : decoderShapes()).forEach((name, shape) -> {
            int size = Arrays.stream(shape).reduce(1, Math::multiplyExact);
            float[] values = FloatMatrix.uniform(1, size, shape.length == 1 ? 1.5 : 0.4, random)
                    .values();
            tensors.add(new NamedTensor(tensorPrefix + name + ".weight", shape, values));
        });
        Files.write(folder.resolve("model.safetensors"), Safetensors.write(tensors, Map.of("format", "pt")));
        if (this == QWEN3_EMBEDDING) {
            writeModules(folder);
        }
        return folder;
    }

    /** Sets entries of a folder's config, after removing some keys. */
    public static void editConfig(Path folder, String entries, String... removed) throws IOException {
        Path file = folder.resolve("config.json");
        ObjectNode config = ((ObjectNode) JSON.readTree(file.toFile())).remove(List.of(removed));
        config.setAll((ObjectNode) JSON.readTree("{" + entries + "}"));
        Files.writeString(file, config.toString());
    }

    private static void writeModules(Path folder) throws IOException {
        Files.writeString(folder.resolve("modules.json"), """
                [{"name": "0", "path": "", "type": "sentence_transformers.models.Transformer"},
                 {"name": "1", "path": "1_Pooling", "type": "sentence_transformers.models.Pooling"},
                 {"name": "2", "path": "2_Normalize", "type": "sentence_transformers.models.Normalize"}]
                """);
        Files.writeString(Files.createDirectories(folder.resolve("1_Pooling")).resolve("config.json"), """
                {"word_embedding_dimension": 16, "pooling_mode_mean_tokens": false, "pooling_mode_lasttoken": true, "include_prompt": true}
                """);
        Files.writeString(folder.resolve("config_sentence_transformers.json"), """
                {"prompts": {"query": "Query:", "document": ""}, "default_prompt_name": null}
                """);
    }

    private static Map<String, int[]> encoderShapes() {
        Map<String, int[]> shapes = new TreeMap<>();
        put(shapes, "embeddings.", "tok_embeddings", VOCABULARY, WIDTH);
        put(shapes, "", "embeddings.norm final_norm", WIDTH);
        for (int i = 0; i < LAYERS; i++) {
            String layer = "layers." + i + ".";
            put(shapes, layer, i == 0 ? "mlp_norm" : "attn_norm mlp_norm", WIDTH);
            put(shapes, layer, "attn.Wqkv", 3 * WIDTH, WIDTH);
            put(shapes, layer, "attn.Wo", WIDTH, WIDTH);
            put(shapes, layer, "mlp.Wi", 2 * INTERMEDIATE, WIDTH);
            put(shapes, layer, "mlp.Wo", WIDTH, INTERMEDIATE);
        }
        return shapes;
    }

    private Map<String, int[]> decoderShapes() {
        Map<String, int[]> shapes = new TreeMap<>();
        put(shapes, "", "embed_tokens", VOCABULARY, WIDTH);
        put(shapes, "", "norm", WIDTH);
        for (int i = 0; i < LAYERS; i++) {
            String layer = "layers." + i + ".";
            put(shapes, layer, "input_layernorm post_attention_layernorm", WIDTH);
            if (this == GEMMA3) {
                put(shapes, layer, "pre_feedforward_layernorm post_feedforward_layernorm", WIDTH);
            }
            put(shapes, layer + "self_attn.", "q_norm k_norm", HEAD_SIZE);
            put(shapes, layer + "self_attn.", "q_proj", 2 * HEAD_SIZE, WIDTH);
            put(shapes, layer + "self_attn.", "k_proj v_proj", HEAD_SIZE, WIDTH);
            put(shapes, layer + "self_attn.", "o_proj", WIDTH, 2 * HEAD_SIZE);
            put(shapes, layer + "mlp.", "gate_proj up_proj", INTERMEDIATE, WIDTH);
            put(shapes, layer + "mlp.", "down_proj", WIDTH, INTERMEDIATE);
        }
        return shapes;
    }

    private static void put(Map<String, int[]> shapes, String prefix, String names, int... shape) {
        Stream.of(names.split(" ", -1)).forEach(name -> shapes.put(prefix + name, shape));
    }

    private String tokenizer() throws IOException {
        var tokenizer = (ObjectNode) JSON.readTree("""
                {"normalizer": {"type": "Replace", "pattern": {"String": " "}, "content": "▁"},
                 "decoder": {"type": "Sequence", "decoders": [
                   {"type": "Replace", "pattern": {"String": "▁"}, "content": " "}, {"type": "ByteFallback"}, {"type": "Fuse"}]},
                 "post_processor": {"type": "TemplateProcessing", "pair": []},
                 "model": {"type": "BPE", "byte_fallback": true, "merges": [], "vocab": {"▁": 260}}}
                """);
        ObjectNode vocabulary = tokenizer.withObject("/model/vocab");
        IntStream.range(0, 256).forEach(b -> vocabulary.put(String.format(Locale.ROOT, "<0x%02X>", b), b));
        for (String special : SPECIALS) {
            int id = 256 + SPECIALS.indexOf(special);
            vocabulary.put(special, id);
            ObjectNode added = tokenizer
                    .withArray("/added_tokens")
                    .addObject()
                    .put("id", id)
                    .put("content", special)
                    .put("special", true);
            Stream.of("single_word", "lstrip", "rstrip", "normalized").forEach(flag -> added.put(flag, false));
            tokenizer
                    .withObject("/post_processor/special_tokens/" + special)
                    .put("id", special)
                    .putPOJO("ids", List.of(id))
                    .putPOJO("tokens", List.of(special));
        }
        for (String piece : frame.split(" ", -1)) {
            tokenizer
                    .withArray("/post_processor/single")
                    .addObject()
                    .putObject(piece.equals("A") ? "Sequence" : "SpecialToken")
                    .put("id", piece)
                    .put("type_id", 0);
        }
        return tokenizer.toString();
    }
}
