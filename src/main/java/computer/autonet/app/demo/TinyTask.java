package computer.autonet.app.demo;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A language model with random weights and twelve tokens, and an environment that it learns in seconds: counting. */
public final class TinyTask {
    static final int STEPS = 16;
    static final int BATCH = 8;
    static final double LEARNING_RATE = 0.01;

    /** The options of {@code train} that suit it. */
    public static final List<String> OPTIONS = List.of(
            "--steps",
            String.valueOf(STEPS),
            "--batch",
            String.valueOf(BATCH),
            "--learning-rate",
            String.valueOf(LEARNING_RATE));

    private static final DecoderShape SHAPE = new DecoderShape(2, 64, 4, 4, 16, 64, 12, 32, 1e-5f, false, false);

    private TinyTask() {}

    /** The environment's Lua source. */
    public static String environment() throws IOException {
        try (InputStream source = Objects.requireNonNull(TinyTask.class.getResourceAsStream("count.lua"))) {
            return new String(source.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Writes the model as a Hugging Face folder, and returns that. */
    public static Path writeModel(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve("config.json"), """
                {"model_type": "llama", "num_hidden_layers": 2, "hidden_size": 64, "num_attention_heads": 4,
                 "num_key_value_heads": 4, "intermediate_size": 64, "vocab_size": 12, "max_position_embeddings": 32,
                 "rms_norm_eps": 1e-5, "tie_word_embeddings": false, "eos_token_id": 11}
                """);
        Files.writeString(folder.resolve("tokenizer.json"), """
                {"added_tokens": [{"id": 11, "content": "<end>", "special": true, "single_word": false,
                                   "lstrip": false, "rstrip": false, "normalized": false}],
                 "pre_tokenizer": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "decoder": {"type": "ByteLevel", "add_prefix_space": false, "trim_offsets": true},
                 "model": {"type": "BPE", "merges": [], "vocab":
                   {"0": 0, "1": 1, "2": 2, "3": 3, "4": 4, "5": 5, "6": 6, "7": 7, "8": 8, "9": 9, "=": 10}}}
                """);
        EncodedExamples sample = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(SHAPE.vocabulary(), 8), new ExampleSchema.NextToken()),
                1,
                1);
        Files.write(
                folder.resolve("model.safetensors"),
                new LlamaFamily()
                        .withRandomWeights(SHAPE, sample, 1)
                        .frozen()
                        .values()
                        .iterator()
                        .next());
        return folder;
    }
}
