package computer.autonet.ml.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.data.text.WordPieceVocabulary;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertConfig;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A local folder with the config, tokenizer and weights of a pretrained text encoder. */
public record PretrainedModel(Path folder) {
    /** A small English sentence encoder under the Apache licence. */
    public static final String DEFAULT = "sentence-transformers/all-MiniLM-L6-v2";

    /** A sentence encoder for about 50 languages, under the same licence. */
    public static final String MULTILINGUAL = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2";

    /** The size of its vocabulary, by which a model shows that it is not built on {@link #DEFAULT}. */
    public static final int MULTILINGUAL_VOCABULARY = 250_037;

    private static final String TOKENIZER_CONFIG = "tokenizer_config.json";
    private static final long MAX_CONFIG_BYTES = 4 << 20;
    private static final long MAX_TOKENIZER_BYTES = 48 << 20;
    private static final int SHORTEST_TEXT = 2;

    /** The folder of a model, which is downloaded if necessary. Its architecture and size are checked before its weights are fetched. */
    public static Path fetch(String nameOrFolder, Consumer<String> progress) {
        return fetch(nameOrFolder, 0, new ModelHub(System.getenv(), progress));
    }

    /** The same for training; a {@code loraRank} above 0 needs more memory. */
    public static Path fetch(String nameOrFolder, int loraRank, ModelHub hub) {
        Path config = hub.file(nameOrFolder, ModelHub.CONFIG);
        boolean decoder = isPooledDecoder(nameOrFolder, hub);
        Backbones.describe(config.resolveSibling("")).requireRoom(SHORTEST_TEXT, loraRank);
        fetchTokenizer(nameOrFolder, hub);
        if (hub.optionalFile(nameOrFolder, SentenceModules.MODULES, MAX_CONFIG_BYTES)
                .isPresent()) {
            for (String name : List.of(
                    SentenceModules.POOLING, SentenceModules.PROMPTS, SentenceModules.TEXT_CONFIG, TOKENIZER_CONFIG)) {
                var unused = hub.optionalFile(nameOrFolder, name, MAX_CONFIG_BYTES);
            }
        }
        if (decoder) {
            PretrainedDecoder.fetchWeights(nameOrFolder, hub);
        } else {
            hub.file(nameOrFolder, ModelHub.WEIGHTS);
        }
        return config.resolveSibling("");
    }

    /** A model without a tokenizer.json may have BERT's vocab.txt. */
    private static void fetchTokenizer(String nameOrFolder, ModelHub hub) {
        if (hub.optionalFile(nameOrFolder, ModelHub.TOKENIZER, MAX_TOKENIZER_BYTES)
                        .isEmpty()
                && hub.optionalFile(nameOrFolder, WordPieceVocabulary.FILE, MAX_TOKENIZER_BYTES)
                        .isPresent()) {
            for (String name : List.of(TOKENIZER_CONFIG, WordPieceVocabulary.ADDED_TOKENS)) {
                var unused = hub.optionalFile(nameOrFolder, name, MAX_CONFIG_BYTES);
            }
        } else {
            hub.file(nameOrFolder, ModelHub.TOKENIZER);
        }
    }

    /** The longest input that the model's tokenizer declares. */
    public static int tokenizerLimit(String nameOrFolder, ModelHub hub) {
        double limit = hub.optionalFile(nameOrFolder, TOKENIZER_CONFIG, MAX_CONFIG_BYTES)
                .map(file -> ConfigFile.read(file).path("model_max_length").asDouble())
                .orElse(0.0);
        return limit >= 1 ? (int) limit : Integer.MAX_VALUE;
    }

    /** Whether a model embeds texts instead of generating them. Only for a pooled decoder are the weights fetched, because they decide. */
    public static boolean isEncoder(String nameOrFolder, ModelHub hub) {
        JsonNode config = ConfigFile.read(hub.file(nameOrFolder, ModelHub.CONFIG));
        if (!isEmbeddingDecoder(nameOrFolder, hub)) {
            return BertConfig.isEncoder(config.path("model_type").asText());
        }
        fetch(nameOrFolder, 0, hub);
        return !hasLanguageWeights(nameOrFolder, hub);
    }

    /** The config of Qwen3-Embedding is that of a language model. A cached language model causes no request. */
    static boolean isEmbeddingDecoder(String nameOrFolder, ModelHub hub) {
        return Backbones.hasDecoder(hub.file(nameOrFolder, ModelHub.CONFIG).resolveSibling(""))
                && !hasLanguageWeights(nameOrFolder, hub)
                && isPooledDecoder(nameOrFolder, hub);
    }

    /** Whether the weights are at hand, and have the prefix that transformers gives a model with an output layer. */
    private static boolean hasLanguageWeights(String nameOrFolder, ModelHub hub) {
        String tensor = "model.norm.weight";
        try {
            Optional<Path> whole = hub.localFile(nameOrFolder, ModelHub.WEIGHTS);
            return whole.isPresent()
                    ? Safetensors.open(whole.get()).names().contains(tensor)
                    : hub.localFile(nameOrFolder, DecoderCheckpoint.INDEX)
                            .filter(index ->
                                    ConfigFile.read(index).path("weight_map").has(tensor))
                            .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isPooledDecoder(String nameOrFolder, ModelHub hub) {
        Path folder = hub.file(nameOrFolder, ModelHub.CONFIG).resolveSibling("");
        return Backbones.hasDecoder(folder)
                && hub.optionalFile(nameOrFolder, SentenceModules.MODULES, MAX_CONFIG_BYTES)
                        .isPresent()
                && Backbones.hasPooledDecoder(folder);
    }

    /** The encoder of a text model for which the user named none. */
    public static String chosenFor(ExampleSchema schema) {
        return schema.input()
                        .textPart()
                        .filter(text -> text.vocabulary() == MULTILINGUAL_VOCABULARY)
                        .isPresent()
                ? MULTILINGUAL
                : DEFAULT;
    }

    /** The content of tokenizer.json, or else the same for the model's vocab.txt. */
    public byte[] tokenizer() {
        Path vocabulary = folder.resolve(WordPieceVocabulary.FILE);
        if (Files.notExists(folder.resolve(ModelHub.TOKENIZER)) && Files.exists(vocabulary)) {
            return WordPieceVocabulary.toTokenizer(
                    new String(read(vocabulary), UTF_8),
                    optionalConfig(TOKENIZER_CONFIG),
                    optionalConfig(WordPieceVocabulary.ADDED_TOKENS),
                    optionalConfig(ModelHub.CONFIG).path("model_type").asText());
        }
        return read(folder.resolve(ModelHub.TOKENIZER));
    }

    /** The preprocessing files of a model that is built on this encoder: the tokenizer, and any sentence-transformers settings. */
    public Map<String, byte[]> textFiles() {
        return Files.exists(folder.resolve(SentenceModules.MODULES))
                ? Map.of(
                        ModelHub.TOKENIZER,
                        tokenizer(),
                        SentenceModules.TEXT_CONFIG,
                        SentenceTokenizer.configFile(
                                optionalConfig(SentenceModules.TEXT_CONFIG),
                                optionalConfig(TOKENIZER_CONFIG),
                                Backbones.tokenLimit(Backbones.describe(folder))))
                : Map.of(ModelHub.TOKENIZER, tokenizer());
    }

    private JsonNode optionalConfig(String name) {
        return Files.exists(folder.resolve(name)) ? ConfigFile.read(folder.resolve(name)) : MissingNode.getInstance();
    }

    public int vocabulary() {
        return Backbones.describe(folder).vocabulary();
    }

    public int maxTokens() {
        return Backbones.describe(folder).positions();
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
