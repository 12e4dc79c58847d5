package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-02 */
class CheckpointLoadingTest {
    @TempDir
    Path folder;

    private Path weights() {
        return folder.resolve("model.safetensors");
    }

    private SavedModel load() {
        return LanguageModels.load(folder.toString(), note -> {});
    }

    private GeneratedText generate() {
        try (TextGenerator generator = ModelLoader.cpu(1).generator(load())) {
            return generator.generate(generator.encode("abc"), GenerationSettings.greedy(5));
        }
    }

    @BeforeEach
    void writeModel() throws IOException {
        TinyLlama.write(folder);
    }

    @Test
    void shardsInF32GiveTheSameBitsAsOneFileInBf16() throws IOException {
        GeneratedText expected = generate();
        Safetensors whole = Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(weights())));
        Files.delete(weights());
        assertThatThrownBy(this::load).hasMessageContaining("pickle");
        Map<String, String> index = new TreeMap<>();
        for (String name : whole.names()) {
            String shard = index.size() + ".safetensors";
            Files.write(folder.resolve(shard), Safetensors.write(List.of(whole.tensor(name)), Map.of()));
            index.put(name, shard);
        }
        writeIndex(index);
        assertThat(generate()).isEqualTo(expected);

        Files.delete(folder.resolve("3.safetensors"));
        assertThatThrownBy(this::load).hasMessageContaining("has no 3.safetensors");
        writeIndex(Map.of("x", "../other.safetensors"));
        assertThatThrownBy(this::load).hasMessageContaining("of its own folder");
    }

    private void writeIndex(Map<String, String> index) throws IOException {
        new ObjectMapper().writeValue(folder.resolve(DecoderCheckpoint.INDEX).toFile(), Map.of("weight_map", index));
    }

    @Test
    void aTruncatedFileNamesItselfAndTheTensor() throws IOException {
        Files.write(weights(), Arrays.copyOf(Files.readAllBytes(weights()), 5_000));
        assertThatThrownBy(this::load)
                .hasMessageContainingAll(weights().toString(), "truncated in tensor 'model.embed_tokens.weight'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "intermediate_size": 40 | gate_proj.weight' has shape [48, 32], but the model needs [40, 32]
            "tie_word_embeddings": false | no tensor 'lm_head.weight'
            "num_hidden_layers": 3 | no tensor 'model.layers.2.
            "num_hidden_layers": 1 | has tensor 'model.layers.1.
            "model_type": "mamba" | architecture 'mamba'
            "model_type": "gpt2" | n_embd
            "model_type": "gpt2", "activation_function": "relu" | activation_function 'relu'
            "model_type": "gpt2", "scale_attn_by_inverse_layer_idx": true | scale_attn_by_inverse_layer_idx
            "model_type": "qwen3", "head_dim": 8 | no tensor 'model.layers.0.self_attn.q_norm.weight'
            "model_type": "smollm3", "no_rope_layers": [1] | no_rope_layers has no 0 or 1 for layer 1
            "rope_scaling": {"type": "linear", "factor": 2}, "rope_parameters": {} | both rope_parameters and rope_scaling
            "attention_bias": true | attention_bias
            "rope_scaling": {"type": "yarn"} | yarn
            "rope_theta": 0 | rope_theta
            "quantization_config": {} | quantized
            "num_attention_heads": 0 | num_attention_heads
            "num_hidden_layers": 64, "hidden_size": 4096, "num_attention_heads": 32, "intermediate_size": 9999 | the limit is 10000
            """)
    void aConfigThatIsUnsupportedOrDoesNotMatchIsRefusedByName(String entries, String message) throws IOException {
        Path config = folder.resolve("config.json");
        Files.writeString(config, Files.readString(config).replace("}", ", " + entries + "}"));
        assertThatThrownBy(this::load).hasMessageContaining(message);
    }

    @Test
    void aMutatedCheckpointGivesLogitsOrIsRefusedWithAPrintableMessage() throws IOException {
        byte[] original = Files.readAllBytes(weights());
        int header = (int) Long.reverseBytes(ByteBuffer.wrap(original).getLong());
        int refused = 0;
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            byte[] mutated = original.clone();
            int at = random.nextInt(seed % 3 == 0 ? original.length - 8 : header);
            switch (seed % 4) {
                case 0 -> mutated[at] = (byte) random.nextInt();
                case 1 -> mutated[at] = (byte) ('0' + random.nextInt(10));
                case 2 -> System.arraycopy(original, random.nextInt(header), mutated, at, 8);
                default -> mutated = Arrays.copyOf(original, at);
            }
            Files.write(weights(), mutated);
            try {
                SavedModel model = load();
                assertThat(new LlamaDecoder(model.open(1), model.parameters().toArray())
                                .newSequence()
                                .append(1))
                        .hasSize(258);
            } catch (RuntimeException e) {
                assertThat(e)
                        .as("seed %d", seed)
                        .isInstanceOfAny(TrainingException.class, DataException.class)
                        .hasMessageMatching("\\P{C}+");
                refused++;
            }
        }
        assertThat(refused).isBetween(150, 280);
    }
}
