package computer.autonet.ml.model.bert;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.tensor.FloatMatrix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Hugging Face folders with a random BERT of 16 positions, a task head, and a {@code vocab.txt} in place of a tokenizer. */
public final class TinyHeads {
    public static final List<String> VOCABULARY = List.of(
            "[PAD]", "[UNK]", "[CLS]", "[SEP]", "good", "bad", "film", "##s", "##ly", "ann", "paris", "in", ",", ".");

    private static final int WIDTH = 16;

    private TinyHeads() {}

    public static Path classifier(Path folder) throws IOException {
        return write(folder, "SequenceClassification", "negative", "neutral", "positive");
    }

    public static Path reranker(Path folder) throws IOException {
        return write(folder, "SequenceClassification", "LABEL_0");
    }

    public static Path tagger(Path folder) throws IOException {
        return write(folder, "TokenClassification", "B-PER", "B-LOC");
    }

    /** {@code task} ends the name of the architecture. */
    public static Path write(Path folder, String task, String... labels) throws IOException {
        ObjectNode config = JSON.createObjectNode()
                .put("model_type", "bert")
                .put("num_hidden_layers", 2)
                .put("hidden_size", WIDTH)
                .put("num_attention_heads", 2)
                .put("intermediate_size", WIDTH)
                .put("vocab_size", VOCABULARY.size())
                .put("max_position_embeddings", 16);
        config.putArray("architectures").add("BertFor" + task);
        IntStream.range(0, labels.length)
                .forEach(i -> config.withObjectProperty("id2label").put(Integer.toString(i), labels[i]));
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), config.toString());
        Files.write(folder.resolve("vocab.txt"), VOCABULARY);

        Map<String, int[]> shapes = new LinkedHashMap<>();
        BertConfig.parse(config)
                .shape()
                .tensors()
                .forEach((name, shape) -> shapes.put("bert." + name.replace("weight.0", "weight"), shape));
        shapes.put("bert." + EncoderShape.TOKEN_TYPE, new int[] {2, WIDTH});
        HeadLayers.TANH
                .tensors(WIDTH, labels.length)
                .forEach((name, shape) -> shapes.put(
                        name.replace(HeadLayers.DENSE, "bert.pooler.dense").replace(HeadLayers.OUTPUT, "classifier"),
                        shape));
        var random = new SplittableRandom(1);
        Map<String, byte[]> blobs = FrozenWeights.encode(
                shapes,
                (name, shape) -> FloatMatrix.uniform(
                                1,
                                Arrays.stream(shape).reduce(1, Math::multiplyExact),
                                name.endsWith("LayerNorm.weight") ? 1.5 : name.endsWith(".bias") ? 0.05 : 0.5,
                                random)
                        .values());
        Files.write(
                folder.resolve("model.safetensors"), blobs.values().iterator().next());
        return folder;
    }
}
