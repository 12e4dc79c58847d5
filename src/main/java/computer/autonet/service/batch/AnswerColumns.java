package computer.autonet.service.batch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.UserError;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns that a language model fills: its text, its choice or the fields of its schema, and how the answer ended. */
final class AnswerColumns implements ResultLayout {
    private static final List<ResultColumn> STATISTICS = List.of(
            ResultColumn.text("finish"),
            ResultColumn.integer("prompt_tokens"),
            ResultColumn.integer("completion_tokens"));

    /** Fewer rows often have one answer by chance. */
    private static final int MIN_EQUAL_CHOICES = 20;

    private final Optional<ContentFormat> format;

    /** By the name of the property; empty unless there is a schema. */
    private final Map<String, ResultColumn> fields = new LinkedHashMap<>();

    private final InputCounts counts;
    private final Map<String, Long> chosen = new HashMap<>();

    AnswerColumns(PromptSettings settings, InputCounts counts) {
        this.format = settings.format();
        this.counts = counts;
        settings.schemaTree().ifPresent(schema -> {
            ObjectNode properties = schema.path("properties").deepCopy();
            // The model also writes a required property that has no schema.
            schema.path("required").forEach(name -> properties.putIfAbsent(name.asText(), properties.objectNode()));
            properties.forEachEntry((name, property) -> {
                String column = name;
                while (isStatistic(column) || (!column.equals(name) && properties.has(column))) {
                    column = "answer_" + column;
                }
                fields.put(name, column(column, types(property, schema).collect(Collectors.toSet())));
            });
        });
    }

    private static boolean isStatistic(String name) {
        return STATISTICS.stream().anyMatch(column -> column.name().equals(name));
    }

    /** The JSON types, apart from null, that a compiled schema allows. "any" stands for unknown ones. */
    private static Stream<String> types(JsonNode schema, JsonNode root) {
        if (schema.has("$ref")) {
            return types(root.at(schema.get("$ref").asText().substring(1)), root);
        }
        for (String union : List.of("anyOf", "oneOf", "allOf")) {
            if (schema.has(union)) {
                return schema.get(union).valueStream().flatMap(option -> types(option, root));
            }
        }
        JsonNode stated = schema.path("type");
        Stream<String> types;
        if (schema.has("enum") || schema.has("const")) {
            types = (schema.has("enum") ? schema.get("enum").valueStream() : Stream.of(schema.get("const")))
                    .map(AnswerColumns::typeOf);
        } else {
            types = stated.isArray() ? stated.valueStream().map(JsonNode::asText) : Stream.of(stated.asText("any"));
        }
        return types.filter(type -> !type.equals("null"));
    }

    private static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case NUMBER -> value.isIntegralNumber() ? "integer" : "number";
            case BOOLEAN -> "boolean";
            case NULL -> "null";
            default -> "any";
        };
    }

    private static ResultColumn column(String name, Set<String> types) {
        return switch (types.stream().sorted().collect(Collectors.joining(" "))) {
            case "string" -> ResultColumn.text(name);
            case "integer" -> ResultColumn.integer(name);
            case "number", "integer number" -> ResultColumn.float64(name);
            case "boolean" -> ResultColumn.bool(name);
            default -> ResultColumn.json(name);
        };
    }

    @Override
    public List<ResultColumn> columns() {
        Collection<ResultColumn> answer = format.isEmpty()
                ? List.of(ResultColumn.text("text"))
                : fields.isEmpty()
                        ? List.of(ResultColumn.text("choice"), ResultColumn.float64("probability"))
                        : fields.values();
        return Stream.concat(answer.stream(), STATISTICS.stream()).toList();
    }

    /** Whether an untrusted answer obeys the format. That needs no model, so every answer is checked. */
    boolean obeysFormat(Bytes output) {
        JsonNode answer = MarketJson.read(output);
        return format.isEmpty() || GenerationJson.isCut(answer) || format.get().allows(content(answer));
    }

    /** A choice that continues a plain prompt begins with a space. */
    private static String content(JsonNode answer) {
        return answer.path("text").asText().stripLeading();
    }

    /** Counts an input if one of its answers is cut. */
    static void countCut(InputLines.Line line, Stream<JsonNode> answers, String consequence, InputCounts counts) {
        // An answer without a generated token has only scored its prompt.
        answers.filter(GenerationJson::isCut)
                .map(answer -> answer.path("finish").asText().equals("length") ? answer : MissingNode.getInstance())
                .filter(answer -> answer.path("completion_tokens").asInt(1) > 0)
                .findFirst()
                .ifPresent(answer -> counts.add(
                        InputCounts.Kind.CUT_ANSWER,
                        line.location(),
                        "the answer is cut" + consequence,
                        answer.isMissingNode()
                                ? "its schema or choices take too much work to follow, so simplify them"
                                : "raise the token limit, or shorten a prompt that nearly fills the context"));
    }

    @Override
    public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
        JsonNode answer = MarketJson.read(outputs.get(0));
        countCut(line, Stream.of(answer), format.isEmpty() ? "" : ", and its cells are empty", counts);
        boolean cut = GenerationJson.isCut(answer);
        List<@Nullable Object> cells = new ArrayList<>();
        if (format.isEmpty()) {
            cells.add(answer.path("text").asText());
        } else if (fields.isEmpty()) {
            cells.add(cut ? null : content(answer));
            cells.add(cut ? null : answer.path("probability").asDouble());
            if (!cut) {
                chosen.merge(content(answer), 1L, Long::sum);
            }
        } else {
            JsonNode object = cut ? MissingNode.getInstance() : parse(content(answer));
            fields.forEach((name, column) -> cells.add(cell(column, object.path(name))));
        }
        cells.add(answer.path("finish").asText());
        cells.add(answer.path("prompt_tokens").intValue());
        cells.add(answer.path("completion_tokens").intValue());
        return cells;
    }

    /** The choice of all answers so far, if they are many. A model that has not understood its task answers like that. */
    Optional<String> onlyChoice() {
        return chosen.entrySet().stream()
                .filter(choice -> chosen.size() == 1 && choice.getValue() >= MIN_EQUAL_CHOICES)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static JsonNode parse(String text) {
        try {
            return JsonMappers.JSON
                    .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .readTree(text);
        } catch (JsonProcessingException | NumberFormatException e) {
            throw new UserError("ANSWER_INVALID", "the answer is not valid JSON", "simplify the schema", e);
        }
    }

    private static @Nullable Object cell(ResultColumn column, JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (column.type() == ResultColumn.Type.INTEGER && !value.canConvertToLong()) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "the value of " + column.name() + " does not fit in 64 bits",
                    "give it bounds or the type string in the schema");
        }
        if (column.type() == ResultColumn.Type.FLOAT64 && !fitsDouble(value)) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "the value of " + column.name() + " has too many digits for a floating-point number",
                    "give it the type integer or string in the schema");
        }
        return switch (column.type()) {
            case TEXT -> value.asText();
            case INTEGER -> value.longValue();
            case FLOAT64 -> value.doubleValue();
            case BOOL -> value.booleanValue();
            default -> value;
        };
    }

    /** A fraction is rounded to a double's precision, but a whole number may be an identifier. */
    private static boolean fitsDouble(JsonNode number) {
        double value = number.doubleValue();
        return Double.isFinite(value)
                && (!number.isIntegralNumber()
                        || new BigDecimal(NumberOutput.toString(value, true)).compareTo(number.decimalValue()) == 0);
    }
}
