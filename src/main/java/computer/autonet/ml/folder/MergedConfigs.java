package computer.autonet.ml.folder;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.data.text.SamplingDefaults;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.llama.RestoredConfig;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The files of a merged model besides its weights (LLAMA-12). */
final class MergedConfigs {
    private static final String SENTENCE_PIECE = "tokenizer.model";
    private static final int MAX_SENTENCE_PIECE_BYTES = 32 << 20;

    /** Names Python code that is not exported. */
    private static final String REMOTE_CODE = "auto_map";

    private final SavedModel model;
    private final Preprocessing.CorpusInput input;
    private final Optional<String> base;
    private final Consumer<String> notes;
    private final ModelHub hub;

    MergedConfigs(SavedModel model, Preprocessing.CorpusInput input, Optional<String> base, Consumer<String> notes) {
        this.model = model;
        this.input = input;
        this.base = base;
        this.notes = notes;
        this.hub = new ModelHub(System.getenv(), notes);
    }

    Map<String, byte[]> files() throws IOException {
        ObjectNode config = base.map(this::originalConfig).orElseGet(this::derivedConfig);
        Map<String, byte[]> files = new TreeMap<>();
        try (var tokenizer = new ChatTokenizer(model.preprocessing(), input.vocabulary())) {
            ObjectNode settings = object(JSON.readTree(stored(ChatTokenizer.CONFIG)));
            ObjectNode sampling = object(settings.path(SamplingDefaults.KEY)).retain(SamplingDefaults.FIELDS);
            // Autonet follows tokenizer.json, and other programs this key.
            settings.remove(List.of(SamplingDefaults.KEY, REMOTE_CODE))
                    .put("add_bos_token", tokenizer.addedStartToken().isPresent());
            ObjectNode tokens = specialTokens(tokenizer);
            files.put(
                    ModelHub.CONFIG,
                    json(config.put("torch_dtype", "float32")
                            .put("dtype", "float32")
                            .setAll(tokens)));
            files.put("generation_config.json", json(sampling.deepCopy().setAll(tokens)));
            files.put(ChatTokenizer.CONFIG, json(settings));
            files.put(
                    OllamaModelfile.NAME,
                    OllamaModelfile.of(tokenizer, sampling, notes).getBytes(StandardCharsets.UTF_8));
        }
        files.put(ModelHub.TOKENIZER, stored(ModelHub.TOKENIZER));
        Optional<Path> pieces = base.flatMap(name -> hub.optionalFile(name, SENTENCE_PIECE, MAX_SENTENCE_PIECE_BYTES));
        if (pieces.isPresent()) {
            files.put(SENTENCE_PIECE, Files.readAllBytes(pieces.get()));
        } else if (JSON.readTree(stored(ModelHub.TOKENIZER))
                .at("/model/byte_fallback")
                .asBoolean()) {
            notes.accept("note: Ollama needs this model's " + SENTENCE_PIECE + "; export with a --base that has it");
        }
        return files;
    }

    private ObjectNode derivedConfig() {
        return new RestoredConfig(model)
                .derive()
                .orElseThrow(() -> new DataException(
                        DataException.Reason.MODEL_UNSUPPORTED,
                        "the base model's rope scaling cannot be derived from the saved weights",
                        "name the base model with --base"));
    }

    private ObjectNode originalConfig(String name) {
        ObjectNode config = object(ConfigFile.read(hub.file(name, ModelHub.CONFIG)));
        if (!new RestoredConfig(model).matches(config)) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the config.json of " + name + " describes another model",
                    "give as --base the model that was trained, or leave it out");
        }
        // Ollama and transformers 4 silently ignore the form of transformers 5.
        if (config.remove("rope_parameters") instanceof ObjectNode parameters) {
            Optional.ofNullable(parameters.path(LocalAttention.SLIDING).get("rope_theta"))
                    .ifPresent(theta -> config.set("rope_local_base_freq", theta));
            ObjectNode rope = parameters.get(LocalAttention.FULL) instanceof ObjectNode global ? global : parameters;
            Optional.ofNullable(rope.remove("rope_theta")).ifPresent(theta -> config.set("rope_theta", theta));
            config.set("rope_scaling", rope.has("factor") ? rope : config.nullNode());
        }
        if (config.get("rope_scaling") instanceof ObjectNode rope
                && rope.path("rope_type").asText().equals("linear")) {
            rope.put("type", "linear");
        }
        return config.remove(List.of("_name_or_path", REMOTE_CODE));
    }

    /** An absent token is null, because transformers would take the default id of the architecture. */
    private ObjectNode specialTokens(ChatTokenizer tokenizer) {
        ObjectNode ids = JSON.createObjectNode();
        for (String name : List.of("bos_token", "pad_token")) {
            ids.put(
                    name + "_id",
                    tokenizer
                            .namedToken(name)
                            .filter(id -> id < input.vocabulary())
                            .orElse(null));
        }
        List<Integer> ends = Stream.concat(tokenizer.endToken().stream(), input.endTokens().stream())
                .distinct()
                .toList();
        return ids.putPOJO(
                "eos_token_id",
                ends.size() > 1 ? ends : ends.stream().findFirst().orElse(null));
    }

    private byte[] stored(String name) {
        return model.preprocessing().getOrDefault(name, new byte[0]);
    }

    private static ObjectNode object(JsonNode node) {
        return node instanceof ObjectNode object ? object : JSON.createObjectNode();
    }

    private static byte[] json(ObjectNode node) {
        return (JsonMappers.pretty(node) + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
