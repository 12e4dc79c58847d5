package computer.autonet.ml.hub;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.data.text.SamplingDefaults;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.llama.Architecture;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.llama.DecoderMemory;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaConfig;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A local folder with a pretrained language model.
 *
 * @param hubName empty if the user named the folder, whose path must not become public
 * @param keepsSampling whether {@link #tokenizerFiles} has the sampling defaults, which runs of earlier releases lack
 */
public record PretrainedDecoder(Path folder, String hubName, DecoderShape shape, boolean keepsSampling) {
    private static final String GENERATION_CONFIG = "generation_config.json";
    static final String TEMPLATE = "chat_template.jinja";
    private static final long MAX_SMALL_FILE_BYTES = 4 << 20;
    private static final long MAX_WEIGHT_BYTES = 20L << 30;

    public PretrainedDecoder(Path folder, String hubName, DecoderShape shape) {
        this(folder, hubName, shape, true);
    }

    public PretrainedDecoder withoutSamplingDefaults() {
        return new PretrainedDecoder(folder, hubName, shape, false);
    }

    /** Downloads the model if necessary. Its architecture and size are checked before its weights are fetched. */
    public static PretrainedDecoder fetch(String nameOrFolder, Consumer<String> progress) {
        return fetch(nameOrFolder, new ModelHub(System.getenv(), progress));
    }

    static PretrainedDecoder fetch(String name, ModelHub hub) {
        PretrainedDecoder model = withoutWeights(name, hub);
        model.fetchWeights(hub, Quantization.NONE);
        return model;
    }

    /** Like {@link #fetch}, for a model that must only fit for generation. */
    public static PretrainedDecoder fetchForGeneration(String name, Quantization planned, ModelHub hub) {
        PretrainedDecoder model = withoutWeights(name, hub, config -> DecoderMemory.requireRoom(config, planned));
        model.requireOnlyGeneration(name, hub);
        model.fetchWeights(hub, planned);
        return model;
    }

    /** Embedders and rerankers that are built on a decoder have a language model's config (DATA-47). */
    private void requireOnlyGeneration(String name, ModelHub hub) {
        if (hub.unusualFile(name, SentenceModules.MODULES, MAX_SMALL_FILE_BYTES).isPresent()) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    name
                            + (SentenceModules.hasPooling(folder)
                                    ? " is an embedding model"
                                    : " is a reranker or another encoder")
                            + ", and generates no text: its " + SentenceModules.MODULES + " lists "
                            + SentenceModules.steps(folder).stream()
                                    .map(Safetensors::quote)
                                    .collect(Collectors.joining(", ")),
                    Backbones.hasPooledDecoder(folder)
                            ? "serve it, or give predict a file of texts"
                            : "use an encoder, Qwen3-Embedding or Qwen3-Reranker, because other decoders only generate");
        }
        if (!json(ModelHub.CONFIG).path("is_causal").asBoolean(true)) {
            throw KnownKeys.refusal(ModelHub.CONFIG, "is_causal as false");
        }
        if (json(ChatTokenizer.CONFIG).path("add_eos_token").asBoolean()) {
            throw KnownKeys.refusal(ChatTokenizer.CONFIG, "add_eos_token as true");
        }
        Stream.of(KnownKeys.MODEL, KnownKeys.TOKENIZER, KnownKeys.GENERATION)
                .forEach(keys -> keys.check(folder, hub::note));
    }

    /** Fetches what reading a corpus needs. {@link #fetchForTraining} completes the folder. */
    public static PretrainedDecoder withoutWeights(String name, ModelHub hub) {
        return withoutWeights(name, hub, DecoderMemory::requireRoom);
    }

    private static PretrainedDecoder withoutWeights(String name, ModelHub hub, Consumer<LlamaConfig> memoryCheck) {
        Path file = hub.file(name, ModelHub.CONFIG);
        LlamaConfig config = LlamaConfig.read(file);
        memoryCheck.accept(config);
        hub.file(name, ModelHub.TOKENIZER);
        for (String optional : List.of(ChatTokenizer.CONFIG, GENERATION_CONFIG, TEMPLATE)) {
            hub.optionalFile(name, optional, MAX_SMALL_FILE_BYTES);
        }
        return new PretrainedDecoder(file.resolveSibling(""), PathNames.isFolder(name) ? "" : name, config.shape());
    }

    /** Fetches the weights, unless this training would not fit the heap or the model lacks a target. */
    public void fetchForTraining(ModelHub hub, int maxTokens, int loraRank, List<String> loraTargets) {
        DecoderMemory.requireRoom(LlamaConfig.read(folder.resolve(ModelHub.CONFIG)), maxTokens, loraRank, loraTargets);
        fetchWeights(hub, Quantization.NONE);
    }

    private void fetchWeights(ModelHub hub, Quantization planned) {
        DiskRoom.ofUser(hub).check(this, planned);
        String name = hubName.isEmpty() ? folder.toString() : hubName;
        fetchWeights(name, hub);
        if (PretrainedModel.isEmbeddingDecoder(name, hub)) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    name + " is an embedding model, and generates no text",
                    "serve it, give predict a file of texts, or train a classifier with --text and --label");
        }
    }

    static void fetchWeights(String name, ModelHub hub) {
        if (hub.optionalFile(name, ModelHub.WEIGHTS, MAX_WEIGHT_BYTES).isEmpty()) {
            Path index = hub.optionalFile(name, DecoderCheckpoint.INDEX, MAX_SMALL_FILE_BYTES)
                    .orElseThrow(() -> new DataException(
                            DataException.Reason.MODEL_NOT_FOUND,
                            name + " has neither " + ModelHub.WEIGHTS + " nor " + DecoderCheckpoint.INDEX,
                            "save the weights as safetensors, or name a pull request that adds them, as OWNER/NAME@refs/pr/N;"
                                    + " pickle and GGUF files are not read"));
            DecoderCheckpoint.shards(index).forEach(shard -> hub.file(name, shard, MAX_WEIGHT_BYTES));
        }
    }

    /** The tokenizer and its config, with the chat template and sampling defaults inside, and without keys that hold local paths. */
    public Map<String, byte[]> tokenizerFiles() {
        ObjectNode config =
                json(ChatTokenizer.CONFIG).remove(List.of("name_or_path", "tokenizer_file", "special_tokens_map_file"));
        // GPT-2's files name no tokenizer class, and transformers cannot tell it from an adapter's folder.
        if (shape.architecture() == Architecture.GPT2 && !config.has("tokenizer_class")) {
            config.put("tokenizer_class", "GPT2Tokenizer");
        }
        ObjectNode sampling = json(GENERATION_CONFIG).retain(SamplingDefaults.FIELDS);
        if (keepsSampling && !sampling.isEmpty()) {
            config.set(SamplingDefaults.KEY, sampling);
        }
        try {
            if (Files.isRegularFile(folder.resolve(TEMPLATE))) {
                config.put(
                        "chat_template",
                        Files.readString(folder.resolve(TEMPLATE)).replaceFirst("^\uFEFF", ""));
            }
            return Map.of(
                    ModelHub.TOKENIZER,
                    Files.readAllBytes(folder.resolve(ModelHub.TOKENIZER)),
                    ChatTokenizer.CONFIG,
                    config.toString().getBytes(StandardCharsets.UTF_8));
        } catch (CharacterCodingException e) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    folder.resolve(TEMPLATE) + " is not UTF-8 text",
                    "save it as UTF-8",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tokens that end a text. */
    public List<Integer> endTokens() {
        return Stream.of(ModelHub.CONFIG, GENERATION_CONFIG)
                .map(file -> json(file).path("eos_token_id"))
                .flatMap(ids -> ids.isArray() ? ids.valueStream() : Stream.of(ids))
                .map(id -> id.asInt(-1))
                .filter(id -> id >= 0 && id < shape.vocabulary())
                .distinct()
                .toList();
    }

    private ObjectNode json(String file) {
        return Files.isRegularFile(folder.resolve(file))
                        && ConfigFile.read(folder.resolve(file)) instanceof ObjectNode object
                ? object
                : JSON.createObjectNode();
    }
}
