package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.weights.Safetensors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps that a sentence-transformers folder declares around its encoder (KERNEL-12).
 *
 * @param unsupported the first step that Autonet cannot compute; the pooling is then the mean
 */
public record SentenceModules(Pooling pooling, Optional<String> unsupported) {
    /** The file that lists the steps. A model without it is a plain encoder. */
    public static final String MODULES = "modules.json";

    public static final String POOLING = "1_Pooling/config.json";
    public static final String PROMPTS = "config_sentence_transformers.json";

    /** The name of a model's preprocessing file for the length and case of the texts that it embeds. */
    public static final String TEXT_CONFIG = "sentence_bert_config.json";

    private static final String MODE_PREFIX = "pooling_mode_";

    public static boolean hasPooling(Path folder) {
        return steps(folder).stream().anyMatch(type -> type.matches("(.*\\.)?Pooling"));
    }

    /** The types of the steps, in order. Those of sentence-transformers itself lack their package, which its versions change. */
    public static List<String> steps(Path folder) {
        return Files.exists(folder.resolve(MODULES))
                ? ConfigFile.read(folder.resolve(MODULES))
                        .valueStream()
                        .map(step -> step.path("type").asText().replaceFirst("^sentence_transformers\\.(.*\\.)?", ""))
                        .toList()
                : List.of();
    }

    /** The steps for a head that is trained on the encoder, which adds no prompt to its texts. */
    public static SentenceModules read(Path folder) {
        return read(folder, false);
    }

    /** The steps for the model's own embeddings. The caller adds the default prompt of its {@link SentenceSettings}. */
    static SentenceModules ofEmbeddings(Path folder) {
        Path textConfig = folder.resolve(TEXT_CONFIG);
        if (Files.exists(textConfig)
                && ConfigFile.read(textConfig).path("modality_config").has("message")) {
            return unsupported("the chat template that modality_config asks for");
        }
        return read(folder, SentenceSettings.read(folder).defaultPrompt().isPresent());
    }

    private static SentenceModules read(Path folder, boolean addsDefaultPrompt) {
        if (!Files.exists(folder.resolve(MODULES))) {
            return new SentenceModules(Pooling.MEAN, Optional.empty());
        }
        JsonNode modules = ConfigFile.read(folder.resolve(MODULES));
        if (!modules.isArray() || modules.size() < 2) {
            return unsupported("a " + MODULES + " without an encoder and a pooling");
        }
        for (int i = 0; i < modules.size(); i++) {
            String type = modules.get(i).path("type").asText();
            String expected = i == 0 ? ".Transformer" : i == 1 ? ".Pooling" : ".Normalize";
            if (!type.startsWith("sentence_transformers.") || !type.endsWith(expected)) {
                return unsupported("the module " + Safetensors.quote(type));
            }
        }
        if (!POOLING.equals(modules.get(1).path("path").asText() + "/config.json")
                || !Files.exists(folder.resolve(POOLING))) {
            return unsupported("a pooling that is not described in " + POOLING);
        }
        if (!addsDefaultPrompt
                && Files.exists(folder.resolve(PROMPTS))
                && ConfigFile.read(folder.resolve(PROMPTS)).hasNonNull("default_prompt_name")) {
            return unsupported("a default prompt");
        }
        String mode = mode(ConfigFile.read(folder.resolve(POOLING)));
        if (mode.equals("lasttoken") && Backbones.hasDecoder(folder)) {
            return new SentenceModules(Pooling.LAST, Optional.empty());
        }
        return switch (mode) {
            // Dividing by the square root of the length gives the same direction as the mean.
            case "mean", "mean_tokens", "mean_sqrt_len_tokens" -> new SentenceModules(Pooling.MEAN, Optional.empty());
            case "cls", "cls_token" -> new SentenceModules(Pooling.CLS, Optional.empty());
            default -> unsupported("the pooling " + Safetensors.quote(mode));
        };
    }

    /** Either one name, or a flag for each mode, of which only the mean's is set by default. */
    static String mode(JsonNode config) {
        if (config.hasNonNull("pooling_mode")) {
            JsonNode named = config.get("pooling_mode");
            return named.isArray() && named.size() == 1 ? named.get(0).asText() : named.asText(named.toString());
        }
        List<String> modes = new ArrayList<>();
        config.fieldNames().forEachRemaining(key -> {
            if (key.startsWith(MODE_PREFIX) && config.get(key).asBoolean()) {
                modes.add(key.substring(MODE_PREFIX.length()));
            }
        });
        if (!config.has(MODE_PREFIX + "mean_tokens")) {
            modes.add("mean_tokens");
        }
        return String.join(" and ", modes);
    }

    private static SentenceModules unsupported(String step) {
        return new SentenceModules(Pooling.MEAN, Optional.of(step));
    }
}
