package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.DeclaredHead;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A Hugging Face model folder, read under the tensor names of {@link EncoderShape#tensors} (KERNEL-08). */
final class PretrainedEncoder {
    /** Replacements, in order, that turn a BERT name into DistilBERT's. */
    private static final List<Map.Entry<String, String>> DISTILBERT_NAMES = List.of(
            Map.entry("encoder.", "transformer."),
            Map.entry("self.query", "q_lin"),
            Map.entry("self.key", "k_lin"),
            Map.entry("self.value", "v_lin"),
            Map.entry("attention.output.dense", "attention.out_lin"),
            Map.entry("attention.output.LayerNorm", "sa_layer_norm"),
            Map.entry("intermediate.dense", "ffn.lin1"),
            Map.entry("output.dense", "ffn.lin2"),
            Map.entry("output.LayerNorm", "output_layer_norm"));

    private static final List<Map.Entry<String, String>> MPNET_NAMES = List.of(
            Map.entry("self.query", "attn.q"),
            Map.entry("self.key", "attn.k"),
            Map.entry("self.value", "attn.v"),
            Map.entry("attention.output.dense", "attention.attn.o"),
            Map.entry("attention.output.LayerNorm", "attention.LayerNorm"));

    private static final List<Map.Entry<String, String>> MODERN_BERT_NAMES =
            List.of(Map.entry("encoder.layer.", "layers."), Map.entry("word_embeddings", "tok_embeddings"));

    /** ModernBERT's fused matrices, and the modules whose rows they hold in turn. */
    private static final Map<String, List<String>> FUSED = Map.of(
            "attn.Wqkv",
            List.of(EncoderWeights.QUERY, EncoderWeights.KEY, EncoderWeights.VALUE),
            "mlp.Wi",
            List.of(ModernBertEncoder.GATE, ModernBertEncoder.UP));

    private static final Map<String, List<Map.Entry<String, String>>> RENAMED =
            Map.of("distilbert", DISTILBERT_NAMES, "mpnet", MPNET_NAMES, ModernBertConfig.TYPE, MODERN_BERT_NAMES);

    /** Keeps the copies of word embeddings small. */
    private static final int WORDS_PER_READ = 256;

    private final JsonNode json;
    private final BertConfig config;
    private final Path path;
    private final Safetensors file;
    private final String prefix;

    PretrainedEncoder(Path folder) {
        this.json = ConfigFile.read(folder.resolve("config.json"));
        this.config = BertConfig.parse(json);
        this.path = folder.resolve("model.safetensors");
        this.file = open(path);
        // A model that was saved with a task head has its encoder under such a prefix.
        this.prefix = Stream.of("bert.", "distilbert.", "model.", "mpnet.", "roberta.")
                .filter(candidate -> file.names().contains(candidate + renamed(EncoderShape.WORDS)))
                .findFirst()
                .orElse("");
    }

    private static Safetensors open(Path path) {
        try {
            return Safetensors.open(path);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static TrainingException unreadable(Path path, IOException cause) {
        return new TrainingException(
                Reason.RECIPE_INVALID,
                path + (Files.exists(path) ? " cannot be read" : " is missing"),
                "use a model folder with config.json and a single model.safetensors",
                cause);
    }

    EncoderShape shape() {
        return config.shape();
    }

    /** The encoder, whose weights are read on request. */
    TextBackbone.Checkpoint checkpoint() {
        return new TextBackbone.Checkpoint(
                shape(), () -> FrozenBlobs.of(FrozenWeights.encodeInParts(shape().tensors(), this::write)));
    }

    /** The same for inference: no blob stays in memory, and none is read if the cache has the hashes. */
    TextBackbone.Checkpoint checkpoint(EncoderCache cache) {
        return new TextBackbone.Checkpoint(shape(), () -> {
            try {
                return FrozenWeights.encodeLazily(shape().tensors(), this::write, cache.hashes(json, path));
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        });
    }

    private void write(String name, int[] shape, FloatBuffer target) {
        if (!name.startsWith(EncoderShape.WORDS)) {
            target.put(read(name, shape));
            return;
        }
        int first = Integer.parseInt(name.substring(EncoderShape.WORDS.length() + 1)) * shape().wordsPerPart();
        for (int row = 0; row < shape[0]; row += WORDS_PER_READ) {
            target.put(rows(
                    EncoderShape.WORDS, shape().vocabulary(), first + row, Math.min(WORDS_PER_READ, shape[0] - row)));
        }
    }

    private float[] read(String name, int[] shape) {
        if (shape().modernBert().isPresent()) {
            for (var fused : FUSED.entrySet()) {
                List<String> modules = fused.getValue();
                for (int i = 0; i < modules.size(); i++) {
                    if (name.contains(modules.get(i))) {
                        return rows(
                                name.replace(modules.get(i), fused.getKey()),
                                modules.size() * shape[0],
                                i * shape[0],
                                shape[0]);
                    }
                }
            }
        }
        return switch (name) {
            case ModernBertEncoder.FREQUENCIES -> ModernBertConfig.parse(json).frequencies();
            case EncoderShape.POSITIONS ->
                rows(name, config.firstPosition() + shape[0], config.firstPosition(), shape[0]);
            case EncoderShape.TOKEN_TYPE ->
                config.tokenTypes() == 0 ? new float[shape[1]] : rows(name, config.tokenTypes(), 0, 1);
            // A range is read, not mapped, and so does not stay resident.
            default ->
                file.stored(storedName(name), shape, 0, Arrays.stream(shape).reduce(1, Math::multiplyExact))
                        .values();
        };
    }

    BertConfig config() {
        return config;
    }

    /** The type embedding of a pair's second text. A model with fewer than two types treats both texts alike. */
    float[] secondTokenType() {
        return config.tokenTypes() < 2
                ? read(EncoderShape.TOKEN_TYPE, new int[] {1, shape().width()})
                : rows(EncoderShape.TOKEN_TYPE, config.tokenTypes(), 1, 1);
    }

    /** A tensor of a task head, by its name in the file. BERT's pooler is stored with the encoder. */
    float[] readHead(String name, int[] shape) {
        String stored = file.names().contains(prefix + name) ? prefix + name : name;
        DeclaredHead.require(file.names().contains(stored), "the weights lack " + Safetensors.quote(name));
        return file.tensor(stored, shape).values();
    }

    private float[] rows(String name, int total, int first, int count) {
        int width = shape().width();
        return file.stored(storedName(name), new int[] {total, width}, first * width, count * width)
                .values();
    }

    private String renamed(String name) {
        String stored = name;
        for (Map.Entry<String, String> replacement : RENAMED.getOrDefault(config.type(), List.of())) {
            stored = stored.replace(replacement.getKey(), replacement.getValue());
        }
        return stored;
    }

    private String storedName(String name) {
        String stored = prefix + renamed(name);
        // The original BERT checkpoints keep TensorFlow's names.
        String legacy =
                stored.replace("LayerNorm.weight", "LayerNorm.gamma").replace("LayerNorm.bias", "LayerNorm.beta");
        return file.names().contains(legacy) ? legacy : stored;
    }
}
