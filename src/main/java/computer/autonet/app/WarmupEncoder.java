package computer.autonet.app;

import computer.autonet.ml.weights.Safetensors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs {@code predict} with a tiny text encoder, for {@link CdsWarmup}. */
final class WarmupEncoder {
    private static final int WIDTH = 16;

    private static final String CONFIG = """
            {"model_type": "bert", "architectures": ["BertForSequenceClassification"], "num_hidden_layers": 1,
             "hidden_size": 16, "num_attention_heads": 2, "intermediate_size": 16, "vocab_size": 16,
             "max_position_embeddings": 16, "type_vocab_size": 16, "num_labels": 16}""";

    private WarmupEncoder() {}

    /** Embeds and classifies some texts, and returns the exit statuses. */
    static List<Integer> predict(Path folder) throws IOException {
        Path model = writeModel(Files.createDirectory(folder.resolve("encoder")));
        Path texts = Files.writeString(folder.resolve("texts.csv"), "text\na\n\"a, a\"\n" + "a a a a\n".repeat(40));
        List<Integer> statuses = new ArrayList<>();
        for (List<String> job : List.of(
                List.of("vectors.npy", "--embed", "--quantize=int8"),
                List.of("vectors.jsonl", "--embed"),
                List.of("classes.csv"))) {
            List<String> command =
                    new ArrayList<>(List.of("predict", model.toString(), texts.toString(), "--no-cache"));
            command.add("--out=" + folder.resolve(job.get(0)));
            command.addAll(job.subList(1, job.size()));
            statuses.add(Main.run(command.toArray(String[]::new)));
        }
        return statuses;
    }

    private static Path writeModel(Path folder) throws IOException {
        String layer = "encoder.layer.0.";
        int[] square = {WIDTH, WIDTH};
        int[] vector = {WIDTH};
        Map<String, int[]> shapes = new TreeMap<>();
        for (String table : List.of("word", "position", "token_type")) {
            shapes.put("embeddings." + table + "_embeddings.weight", square);
        }
        for (String name : List.of(
                "embeddings.LayerNorm",
                layer + "attention.self.query",
                layer + "attention.self.key",
                layer + "attention.self.value",
                layer + "attention.output.dense",
                layer + "attention.output.LayerNorm",
                layer + "intermediate.dense",
                layer + "output.dense",
                layer + "output.LayerNorm",
                "pooler.dense",
                "classifier")) {
            shapes.put(name + ".weight", name.endsWith("LayerNorm") ? vector : square);
            shapes.put(name + ".bias", vector);
        }
        Files.write(
                folder.resolve("model.safetensors"),
                Safetensors.writeFrom(shapes, (name, shape, values) -> values.put(new float[values.remaining()])));
        Files.writeString(folder.resolve("config.json"), CONFIG);
        Files.write(folder.resolve("vocab.txt"), List.of("[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "a", ","));
        return folder;
    }
}
