package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.project.DeclaredModel;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.EightBillion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** LLAMA-10: the dimensions of Llama 3.1 8B, Qwen3-8B, Qwen2.5-7B and Mistral 7B v0.3. */
class EightBillionLimitsTest {
    /** The collector does not count a survivor space. */
    private static final long HEAP = EightBillion.HEAP_BYTES - (40 << 20);

    static Stream<String> configs() {
        return Stream.of(EightBillion.CONFIG, """
                {"model_type": "qwen3", "num_hidden_layers": 36, "hidden_size": 4096, "intermediate_size": 12288, "head_dim": 128,
                 "num_attention_heads": 32, "num_key_value_heads": 8, "vocab_size": 151936, "max_position_embeddings": 40960,
                 "rope_scaling": null, "rope_theta": 1000000, "sliding_window": null, "use_sliding_window": false,
                 "tie_word_embeddings": false, "torch_dtype": "bfloat16"}
                """, """
                {"model_type": "qwen2", "num_hidden_layers": 28, "hidden_size": 3584, "intermediate_size": 18944,
                 "num_attention_heads": 28, "num_key_value_heads": 4, "vocab_size": 152064, "max_position_embeddings": 32768,
                 "rope_theta": 1000000.0, "sliding_window": 131072, "use_sliding_window": false, "tie_word_embeddings": false,
                 "torch_dtype": "bfloat16"}
                """, """
                {"model_type": "mistral", "num_hidden_layers": 32, "hidden_size": 4096, "intermediate_size": 14336,
                 "num_attention_heads": 32, "num_key_value_heads": 8, "vocab_size": 32768, "max_position_embeddings": 32768,
                 "rope_theta": 1000000.0, "sliding_window": null, "tie_word_embeddings": false, "torch_dtype": "bfloat16"}
                """);
    }

    private static LlamaConfig config(String json) throws IOException {
        return LlamaConfig.parse(JsonMappers.JSON.readTree(json));
    }

    @ParameterizedTest
    @MethodSource("configs")
    void onlyFourBitsFitSevenGigabytesAndNoHeapAdmitsTheExactWeights(String json) throws IOException {
        DecoderMemory memory = DecoderMemory.of(config(json), 1, List.of());

        memory.requireGeneration(Quantization.INT4, HEAP);
        memory.requirePacked(Quantization.INT4, HEAP);
        memory.requireGeneration(Quantization.INT8, 2 * HEAP);
        assertThatThrownBy(() -> memory.requireGeneration(Quantization.INT8, HEAP))
                .hasMessageContainingAll("AUTONET_HEAP", "--quantize int4");
        assertThatThrownBy(() -> memory.requireGeneration(Quantization.NONE, 100 * HEAP))
                .hasMessageContainingAll("the limit is 10000", "--quantize int8");
        assertThatThrownBy(() -> memory.requireTraining(1)).hasMessageContaining("the limit is 10000");
    }

    @Test
    void theManualHasTheSizesOfTheirWeights() throws IOException {
        String manual = Files.readString(Path.of("docs/inference/serving.md"));
        for (String json : configs().toList()) {
            DecoderShape shape = config(json).shape();

            assertThat(manual)
                    .contains(String.format(
                            Locale.ROOT,
                            "| %.1f | %.1f | %.1f |",
                            DecoderMemory.checkpointBytes(shape) / 1e9,
                            DecoderMemory.quantizedBytes(shape, Quantization.INT8) / 1e9,
                            DecoderMemory.quantizedBytes(shape, Quantization.INT4) / 1e9));
        }
    }

    @ParameterizedTest
    @MethodSource("configs")
    void theBlobsFitInAManifestAlsoJustUnderTheLimit(String json) throws IOException {
        for (String variant : List.of(json, json.replaceFirst("layers\": \\d+", "layers\": 41"))) {
            DecoderShape shape = config(variant).shape();
            Map<String, BlobRef> blobs = new TreeMap<>();
            DecoderBlobs.plan(shape, new RandomTensors(shape))
                    .forEach(blob -> blobs.put(100 + blobs.size() + ".safetensors", BlobRef.of(new byte[0])));
            assertThat(SampleDecoder.DESIGN
                            .manifest()
                            .withFiles(blobs, Map.of())
                            .toBytes())
                    .hasSizeLessThan(DeclaredModel.MAX_BYTES - 500);
        }
    }
}
