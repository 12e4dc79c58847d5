package computer.autonet.testkit;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A Hugging Face folder with a tiny Llama: random weights, one token per byte, the ChatML template and a context of 256. */
public final class TinyLlama {
    public static final int START = 256;
    public static final int END = 257;

    private static final ObjectMapper JSON = new ObjectMapper();

    private TinyLlama() {}

    public static Path write(Path folder) throws IOException {
        return write(folder, 32, 48);
    }

    /** With layers of other widths. */
    public static Path write(Path folder, int hidden, int intermediate) throws IOException {
        var shape = new DecoderShape(2, hidden, 4, 2, hidden / 4, intermediate, 258, 256, 1e-5f, true, false);
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "llama", "num_hidden_layers": 2, "hidden_size": %d, "num_attention_heads": 4,
                 "num_key_value_heads": 2, "intermediate_size": %d, "vocab_size": 258, "max_position_embeddings": 256,
                 "rms_norm_eps": 1e-5, "tie_word_embeddings": true, "eos_token_id": 257}
                """.formatted(hidden, intermediate));
        Files.writeString(folder.resolve("tokenizer.json"), tokenizer());
        Files.writeString(
                folder.resolve("tokenizer_config.json"),
                JSON.createObjectNode()
                        .put("tokenizer_class", "PreTrainedTokenizerFast")
                        .put("eos_token", "<|im_end|>")
                        .put("chat_template", """
                {% for message in messages %}
                <|im_start|>{{ message.role }}
                {{ message.content }}<|im_end|>
                {% endfor %}
                {% if add_generation_prompt %}
                <|im_start|>assistant
                {% endif %}
                """)
                        .toString());
        EncodedExamples sample = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(258, 8), new ExampleSchema.NextToken()), 1, 1);
        Files.write(
                folder.resolve("model.safetensors"),
                new LlamaFamily()
                        .withRandomWeights(shape, sample, 1)
                        .frozen()
                        .values()
                        .iterator()
                        .next());
        return folder;
    }

    public static TextGenerator open(Path folder) throws IOException {
        return ModelLoader.cpu(1).generator(LanguageModels.load(write(folder).toString(), note -> {}));
    }

    /** The content of {@code tokenizer.json}. */
    public static String tokenizer() {
        ObjectNode vocabulary = JSON.createObjectNode();
        int substitute = 256;
        for (int b = 0; b < 256; b++) {
            boolean visible = (b > ' ' && b < 0x7f) || (b > 0xa0 && b != 0xad);
            vocabulary.put(Character.toString(visible ? b : substitute++), b);
        }
        String flags =
                "\"special\": true, \"single_word\": false, \"lstrip\": false, \"rstrip\": false, \"normalized\": false";
        return """
                {"added_tokens": [{"id": 256, "content": "<|im_start|>", %s}, {"id": 257, "content": "<|im_end|>", %s}],
                 "pre_tokenizer": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "decoder": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "model": {"type": "BPE", "merges": [], "vocab": %s}}
                """.formatted(flags, flags, vocabulary);
    }
}
