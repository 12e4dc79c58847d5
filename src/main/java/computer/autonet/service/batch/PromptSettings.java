package computer.autonet.service.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.SchemaException;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * How the prompts of a file are made and continued. An invalid combination throws OPTIONS_INVALID.
 *
 * @param chat whether each prompt is a user's message; empty to follow the model
 * @param template a prompt in which <code>{name}</code> stands for a column
 * @param choices the texts of which the answer is one; empty for no such limit
 * @param descriptions what some of the choices mean
 * @param schema the JSON schema of an object, whose fields become columns
 */
public record PromptSettings(
        Optional<Boolean> chat,
        Optional<String> system,
        GenerationSettings generation,
        Optional<String> template,
        List<String> choices,
        Map<String, String> descriptions,
        Optional<String> schema) {
    /** Those of {@code predict --prompt}. */
    public static final PromptSettings DEFAULTS = new PromptSettings(
            Optional.empty(),
            Optional.empty(),
            new GenerationSettings(128, defaultTemperature(false), 0.9, 1, List.of(), 0));

    public PromptSettings {
        require(system.isEmpty() || chat.orElse(true), "--system and --no-chat exclude each other", "leave out one");
        choices = choices.stream().map(String::strip).distinct().toList();
        require(
                choices.isEmpty() || schema.isEmpty(),
                "--choices and --schema exclude each other",
                "make the choices an enum in the schema");
        require(
                generation.stop().isEmpty() || (choices.isEmpty() && schema.isEmpty()),
                "--stop could cut an answer of --choices or --schema",
                "leave it out");
        require(
                choices.size() != 1,
                "--choices has only " + Cells.list(choices),
                "give two or more, with commas between them");
        descriptions = Map.copyOf(descriptions);
        for (String name : new TreeSet<>(descriptions.keySet())) {
            require(
                    choices.contains(name),
                    "--describe names " + Cells.quote(name) + ", which is not among --choices",
                    "give it a choice, an equals sign and the description");
            require(
                    !descriptions.getOrDefault(name, "").isBlank(),
                    "the description of " + Cells.quote(name) + " is empty",
                    "give one, or leave it out");
        }
        var unused = format(choices, schema);
    }

    public PromptSettings(Optional<Boolean> chat, Optional<String> system, GenerationSettings generation) {
        this(chat, system, generation, Optional.empty(), List.of(), Map.of(), Optional.empty());
    }

    /** An answer that is {@code restricted} to choices or a schema is by default the most probable one. */
    public static double defaultTemperature(boolean restricted) {
        return restricted ? 0 : 0.7;
    }

    /** Whether a prompt is a user's message. Without a flag or a system message, it is one if the model expects that. */
    public boolean chats(BooleanSupplier expected) {
        return chat.orElseGet(() -> system.isPresent() || expected.getAsBoolean());
    }

    public PromptSettings withChat(boolean enabled) {
        return new PromptSettings(Optional.of(enabled), system, generation, template, choices, descriptions, schema);
    }

    public PromptSettings withTemplate(String text) {
        return new PromptSettings(chat, system, generation, Optional.of(text), choices, descriptions, schema);
    }

    public PromptSettings withChoices(List<String> texts) {
        return new PromptSettings(chat, system, generation, template, texts, descriptions, schema);
    }

    public PromptSettings withDescriptions(Map<String, String> byChoice) {
        return new PromptSettings(chat, system, generation, template, choices, byChoice, schema);
    }

    public PromptSettings withSchema(String json) {
        return new PromptSettings(chat, system, generation, template, choices, descriptions, Optional.of(json));
    }

    /** Whether a setting is given that only a language model follows. The choices are not one. */
    boolean needsLanguageModel() {
        GenerationSettings usual = DEFAULTS.generation;
        var unchanged = new GenerationSettings(
                usual.maxTokens(), defaultTemperature(!choices.isEmpty()), usual.topP(), usual.seed(), List.of(), 0);
        return chat.orElse(false)
                || system.isPresent()
                || template.isPresent()
                || schema.isPresent()
                || !(generation.equals(usual) || generation.equals(unchanged));
    }

    /** The choices as a prompt shows them. */
    String describeChoices() {
        return choices.stream()
                .map(name -> descriptions.containsKey(name) ? name + " (" + descriptions.get(name) + ")" : name)
                .collect(Collectors.joining(", "));
    }

    Optional<JsonNode> schemaTree() {
        return schema.map(PromptSettings::parse);
    }

    /** Empty for free text. */
    Optional<ContentFormat> format() {
        return format(choices, schema);
    }

    private static Optional<ContentFormat> format(List<String> choices, Optional<String> schema) {
        if (choices.isEmpty()) {
            return schema.map(PromptSettings::parse).map(PromptSettings::compile);
        }
        Optional<ContentFormat> format = ContentFormat.choices(JsonMappers.JSON.valueToTree(choices));
        require(
                format.isPresent(),
                "a choice is empty or too long, or there are too many",
                "give at most " + ContentFormat.MAX_CHOICES + " choices of 1 to " + ContentFormat.MAX_CHOICE_LENGTH
                        + " characters");
        return format;
    }

    private static JsonNode parse(String schema) {
        JsonNode json = MarketJson.read(Bytes.of(schema.getBytes(UTF_8)));
        require(json.isObject(), "--schema is not one JSON object with unique keys", "give a JSON schema, or its file");
        return json;
    }

    private static ContentFormat compile(JsonNode schema) {
        require(
                schema.path("properties").isObject()
                        && !schema.get("properties").isEmpty()
                        && (!schema.has("type") || schema.get("type").asText().equals("object")),
                "--schema describes no object with properties, which would become the columns",
                "give one such as {\"properties\": {\"late\": {\"type\": \"boolean\"}}, \"required\": [\"late\"]}");
        try {
            return ContentFormat.schema(schema);
        } catch (SchemaException e) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "in --schema, " + e.getMessage(),
                    "see JSON output in docs/inference/serving.md",
                    e);
        }
    }

    private static void require(boolean condition, String problem, String remedy) {
        if (!condition) {
            throw new UserError("OPTIONS_INVALID", problem, remedy);
        }
    }
}
