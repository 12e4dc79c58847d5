package computer.autonet.ml.model.bert;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A Hugging Face folder with a tiny BERT: random weights and one token per byte. */
public final class ByteLevelBert {
    private static final String BERT = """
            {"model_type": "bert", "num_hidden_layers": 1, "hidden_size": 16, "num_attention_heads": 2, "hidden_act": "gelu",
             "intermediate_size": 16, "vocab_size": 258, "max_position_embeddings": 16, "type_vocab_size": 1}
            """;

    private ByteLevelBert() {}

    public static Path write(Path folder, long seed) throws IOException {
        return write(folder, seed, BERT, UnaryOperator.identity());
    }

    /** With MPNet's attention bias, and its names for the tensors. */
    public static Path writeMpnet(Path folder) throws IOException {
        return write(
                folder,
                1,
                BERT.replace("\"bert\"", "\"mpnet\""),
                name -> name.replaceFirst("self[.](.)[a-z]+", "attn.$1")
                        .replace("attention.output.dense", "attention.attn.o")
                        .replace("attention.output.LayerNorm", "attention.LayerNorm"));
    }

    private static Path write(Path folder, long seed, String config, UnaryOperator<String> names) throws IOException {
        Path model = Files.createDirectories(folder);
        Files.copy(TinyLlama.write(folder.resolve("llama")).resolve("tokenizer.json"), model.resolve("tokenizer.json"));
        Files.writeString(model.resolve("config.json"), config);
        var random = new SplittableRandom(seed);
        List<NamedTensor> tensors = new ArrayList<>();
        BertConfig parsed = BertConfig.parse(JSON.readTree(config));
        parsed.shape().tensors().forEach((tensor, shape) -> {
            shape[0] += tensor.equals(EncoderShape.POSITIONS) ? parsed.firstPosition() : 0;
            int size = Arrays.stream(shape).reduce(1, Math::multiplyExact);
            float[] values = FloatMatrix.uniform(1, size, tensor.contains("word") ? 1 : 0.2, random)
                    .values();
            if (tensor.endsWith("LayerNorm.weight")) {
                Arrays.fill(values, 1);
            }
            tensors.add(new NamedTensor(names.apply(tensor.replace("weight.0", "weight")), shape, values));
        });
        Files.write(model.resolve("model.safetensors"), Safetensors.write(tensors, Map.of()));
        return model;
    }
}
