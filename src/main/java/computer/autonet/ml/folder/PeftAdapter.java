package computer.autonet.ml.folder;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.hub.HubName;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.LoraAdapter;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files that make a language model's folder an adapter for Hugging Face's {@code peft}. */
final class PeftAdapter {
    static final String CONFIG = "adapter_config.json";
    private static final String WEIGHTS = "adapter_model.safetensors";

    static final List<String> FILES = List.of(CONFIG, WEIGHTS, ChatTokenizer.CONFIG);

    private static final Pattern REVISION = Pattern.compile("\"revision\" : \"(\\p{XDigit}{1,64})\"");

    private PeftAdapter() {}

    /** The commit in a config that {@link #files} wrote. */
    static Optional<String> revisionIn(String config) {
        return REVISION.matcher(config).results().map(match -> match.group(1)).findFirst();
    }

    /**
     * The commit of the cached base model, if it has exactly this model's frozen weights. The commit is no part of a model's hashes:
     * members of a federation, and a resumed run, may get the same weights from different commits.
     */
    static Optional<String> baseRevision(SavedModel trained, ModelHub hub) {
        if (!(Preprocessing.from(trained.preprocessing()).input() instanceof Preprocessing.CorpusInput input)
                || input.baseModel().isEmpty()) {
            return Optional.empty();
        }
        try {
            return hub.cachedCommit(
                    input.baseModel(),
                    folder -> DecoderCheckpoint.isBaseOf(
                            GrpoFamily.withoutEnvironment(trained).manifest(), folder));
        } catch (IOException | UncheckedIOException | DataException | TrainingException unusableCache) {
            return Optional.empty();
        }
    }

    /** The files by name; none for other families. The tensors in {@code weights} have PEFT's names already. */
    static Map<String, byte[]> files(SavedModel model, byte[] weights, Optional<String> baseRevision) {
        if (!(Preprocessing.from(model.preprocessing()).input() instanceof Preprocessing.CorpusInput input)) {
            return Map.of();
        }
        LoraAdapter lora = LoraAdapter.of(model.manifest());
        Optional<HubName> base = HubName.parse(input.baseModel());
        String config = JsonMappers.pretty(JSON.createObjectNode()
                .put("peft_type", "LORA")
                .put("task_type", "CAUSAL_LM")
                .put("base_model_name_or_path", base.map(HubName::repository).orElse(null))
                .put(
                        "revision",
                        baseRevision.or(() -> base.flatMap(HubName::revision)).orElse(null))
                .put("r", lora.rank())
                .put("lora_alpha", LlamaFamily.LORA_SCALE * lora.rank())
                .put("fan_in_fan_out", lora.fanInFanOut())
                .putPOJO("target_modules", lora.targetModules()));
        return Map.of(
                CONFIG,
                (config + "\n").getBytes(StandardCharsets.UTF_8),
                WEIGHTS,
                weights,
                ChatTokenizer.CONFIG,
                model.preprocessing().getOrDefault(ChatTokenizer.CONFIG, new byte[0]));
    }
}
