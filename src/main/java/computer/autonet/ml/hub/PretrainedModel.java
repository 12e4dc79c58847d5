package computer.autonet.ml.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.data.text.TokenizerSettings;
import computer.autonet.ml.data.text.WordPieceVocabulary;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertConfig;
import computer.autonet.ml.model.bert.LogitScore;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.llama.LlamaConfig;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
        fetchSettings(nameOrFolder, hub);
        fetchWeights(nameOrFolder, decoder, hub);
        return config.resolveSibling("");
    }

    /** The same for a model that does its own job, and so must follow all that its files declare (DATA-47). */
    public static PretrainedModel fetchForInference(String nameOrFolder, ModelHub hub) {
        var model = new PretrainedModel(hub.file(nameOrFolder, ModelHub.CONFIG).resolveSibling(""));
        boolean decoder = isPooledDecoder(nameOrFolder, hub);
        Backbones.describe(model.folder).requireRoomToRun(SHORTEST_TEXT);
        KnownKeys.MODEL.check(model.folder, hub::note);
        fetchSettings(nameOrFolder, hub);
        if (LogitScore.isStepOf(model.folder)) {
            Stream.of(LogitScore.CONFIG, PretrainedDecoder.TEMPLATE)
                    .forEach(file -> hub.optionalFile(nameOrFolder, file, MAX_CONFIG_BYTES));
        }
        var unused = model.tokenizerSettings();
        KnownKeys.TOKENIZER.check(model.folder, hub::note);
        if (Files.exists(model.folder.resolve(SentenceModules.MODULES))) {
            Stream.of(KnownKeys.SENTENCE_MODEL, KnownKeys.SENTENCE_TEXT, KnownKeys.POOLING, KnownKeys.LOGIT_SCORE)
                    .forEach(keys -> keys.check(model.folder, hub::note));
        }
        fetchWeights(nameOrFolder, decoder, hub);
        return model;
    }

    private static void fetchSettings(String nameOrFolder, ModelHub hub) {
        fetchTokenizer(nameOrFolder, hub);
        if (hub.optionalFile(nameOrFolder, SentenceModules.MODULES, MAX_CONFIG_BYTES)
                .isPresent()) {
            for (String name : List.of(SentenceModules.POOLING, SentenceModules.PROMPTS, SentenceModules.TEXT_CONFIG)) {
                var unused = hub.optionalFile(nameOrFolder, name, MAX_CONFIG_BYTES);
            }
        }
    }

    private static void fetchWeights(String nameOrFolder, boolean decoder, ModelHub hub) {
        if (decoder) {
            PretrainedDecoder.fetchWeights(nameOrFolder, hub);
        } else {
            hub.file(nameOrFolder, ModelHub.WEIGHTS);
        }
    }

    /** Whether a fetched encoder belongs to a SetFit classifier, whose head is a pickle beside it. Older ones have no config. */
    public boolean hasSetFitHead(String nameOrFolder, ModelHub hub) {
        return SentenceModules.hasPooling(folder)
                && Stream.of("config_setfit.json", "model_head.pkl")
                        .anyMatch(file -> hub.unusualFile(nameOrFolder, file, MAX_TOKENIZER_BYTES)
                                .isPresent());
    }

    /** A model without a tokenizer.json may have BERT's vocab.txt. */
    private static void fetchTokenizer(String nameOrFolder, ModelHub hub) {
        if (hub.optionalFile(nameOrFolder, ModelHub.TOKENIZER, MAX_TOKENIZER_BYTES)
                        .isEmpty()
                && hub.optionalFile(nameOrFolder, WordPieceVocabulary.FILE, MAX_TOKENIZER_BYTES)
                        .isPresent()) {
            var unused = hub.optionalFile(nameOrFolder, WordPieceVocabulary.ADDED_TOKENS, MAX_CONFIG_BYTES);
        } else {
            hub.file(nameOrFolder, ModelHub.TOKENIZER);
        }
        var unused = hub.optionalFile(nameOrFolder, TOKENIZER_CONFIG, MAX_CONFIG_BYTES);
    }

    /** The longest input that the model declares for its head. */
    public int tokenLimit() {
        double limit = sentenceConfig(SentenceModules.TEXT_CONFIG)
                .path("max_seq_length")
                .asDouble(optionalConfig(TOKENIZER_CONFIG)
                        .path("model_max_length")
                        .asDouble());
        return limit >= 1 ? (int) limit : Integer.MAX_VALUE;
    }

    /** Whether a model embeds, classifies or scores texts instead of generating them. */
    public static boolean isEncoder(String nameOrFolder, ModelHub hub) {
        JsonNode config = ConfigFile.read(hub.file(nameOrFolder, ModelHub.CONFIG));
        return BertConfig.isEncoder(config.path("model_type").asText()) || isPooledDecoder(nameOrFolder, hub);
    }

    /** The config of Qwen3-Embedding is that of a language model. One that has a language model's weights can be trained as one. */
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
                && hub.unusualFile(nameOrFolder, SentenceModules.MODULES, MAX_CONFIG_BYTES)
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
        return withTextConfig(tokenizerSettings().files(tokenizer()));
    }

    /** The same for a training, whose record may ask for the tokenizer of an earlier release. Its folder has no tokenizer config. */
    public Map<String, byte[]> textFiles(ReaderRevision revision) {
        byte[] tokenizer = revision.has(ReaderFeature.TOKENIZER_SETTINGS)
                ? tokenizerSettings().follow(tokenizer())
                : tokenizer();
        return withTextConfig(Map.of(ModelHub.TOKENIZER, tokenizer));
    }

    private Map<String, byte[]> withTextConfig(Map<String, byte[]> tokenizer) {
        Map<String, byte[]> files = new TreeMap<>(tokenizer);
        if (Files.exists(folder.resolve(SentenceModules.MODULES))) {
            files.put(
                    SentenceModules.TEXT_CONFIG,
                    SentenceTokenizer.configFile(
                            optionalConfig(SentenceModules.TEXT_CONFIG),
                            optionalConfig(TOKENIZER_CONFIG),
                            Backbones.tokenLimit(Backbones.describe(folder))));
        }
        return files;
    }

    /** The tokenizer and the chat template of a model that is built on a decoder. */
    public Map<String, byte[]> chatFiles() {
        return new PretrainedDecoder(
                        folder,
                        "",
                        LlamaConfig.read(folder.resolve(ModelHub.CONFIG)).shape(),
                        false)
                .tokenizerFiles();
    }

    public TokenizerSettings tokenizerSettings() {
        return new TokenizerSettings(optionalConfig(TOKENIZER_CONFIG), optionalConfig(ModelHub.CONFIG));
    }

    /** A file of sentence-transformers, which reads none without its list of steps. */
    public JsonNode sentenceConfig(String name) {
        return Files.exists(folder.resolve(SentenceModules.MODULES)) ? optionalConfig(name) : MissingNode.getInstance();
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
