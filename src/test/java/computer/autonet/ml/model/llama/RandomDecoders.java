package computer.autonet.ml.model.llama;

import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decoders with random weights, for the tests of other packages. */
public final class RandomDecoders {
    private RandomDecoders() {}

    /** A Hugging Face folder of this {@code model_type}, with the tokenizer of {@link TinyLlama}. */
    public static Path write(Path folder, String type) throws IOException {
        Path config = Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "%s", "num_hidden_layers": 2, "hidden_size": 48, "num_attention_heads": 4, "head_dim": 12,
                 "num_key_value_heads": 2, "intermediate_size": 72, "max_position_embeddings": 64, "no_rope_layer_interval": 2,
                 "n_layer": 2, "n_embd": 48, "n_head": 4, "n_inner": 72, "n_positions": 64, "vocab_size": 258, "eos_token_id": 257}
                """.formatted(type));
        Files.writeString(folder.resolve("tokenizer.json"), TinyLlama.tokenizer());
        Files.writeString(
                folder.resolve("tokenizer_config.json"), "{\"tokenizer_class\": \"PreTrainedTokenizerFast\"}");
        DecoderShape shape = LlamaConfig.read(config).shape();
        var random = new RandomTensors(shape);
        List<NamedTensor> tensors = new ArrayList<>();
        shape.tensors()
                .shapes()
                .forEach((name, size) -> tensors.add(new NamedTensor(
                        name,
                        size,
                        random.read(name, size, 0, Math.toIntExact(DecoderBlobs.size(size)))
                                .values())));
        Files.write(folder.resolve("model.safetensors"), Safetensors.write(tensors, Map.of()));
        return folder;
    }

    /** With an adapter of rank 3 on every linear module. */
    public static ModelFamily.Design fullyAdapted(DecoderShape shape, EncodedExamples sample) {
        var request =
                new ModelFamily.Request(Map.of(), sample, sample.count(), Optional.empty(), 3, List.of("all-linear"));
        return new LlamaFamily().design(request, shape, new RandomTensors(shape));
    }
}
