package computer.autonet.ml.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What the text of a reply must be: any JSON object, an instance of a schema, or one of some choices. Immutable. */
public final class ContentFormat {
    public static final int MAX_CHOICES = SchemaCompiler.MAX_PARTS;
    public static final int MAX_CHOICE_LENGTH = 1_000;

    /** Bounds what a sold row reserves. */
    private static final int MAX_SEARCH_TOKENS = 1_024;

    private static final String OBJECT = "object";
    private static final String SCHEMA = "schema";
    private static final String CHOICES = "choices";

    public static final ContentFormat ANY_OBJECT =
            new ContentFormat(OBJECT, JsonNodeFactory.instance.objectNode(), JsonRules.ANY_OBJECT, 0);

    private final String kind;
    private final JsonNode value;
    final GrammarRule rule;

    /** See {@link SchemaCompiler#size}. */
    final long size;

    private ContentFormat(String kind, JsonNode value, GrammarRule rule, long size) {
        this.kind = kind;
        this.value = value;
        this.rule = rule;
        this.size = size;
    }

    /** @throws SchemaException if the schema is not supported */
    public static ContentFormat schema(JsonNode schema) {
        var compiler = new SchemaCompiler();
        GrammarRule rule = compiler.response(schema);
        return new ContentFormat(SCHEMA, schema, rule, compiler.size());
    }

    /** Empty unless it is a list of 1 to {@link #MAX_CHOICES} texts of 1 to {@link #MAX_CHOICE_LENGTH} characters. */
    public static Optional<ContentFormat> choices(JsonNode list) {
        if (!(list instanceof ArrayNode)
                || list.isEmpty()
                || list.size() > MAX_CHOICES
                || !list.valueStream().allMatch(ContentFormat::isChoice)) {
            return Optional.empty();
        }
        List<String> texts = list.valueStream().map(JsonNode::asText).toList();
        GrammarRule rule =
                GrammarRule.choice(texts.stream().map(GrammarRule::literal).toList());
        return Optional.of(new ContentFormat(
                CHOICES, list, rule, texts.stream().mapToLong(String::length).sum()));
    }

    private static boolean isChoice(JsonNode text) {
        return text.isTextual()
                && !text.asText().isEmpty()
                && text.asText().length() <= MAX_CHOICE_LENGTH
                && StandardCharsets.UTF_8.newEncoder().canEncode(text.asText());
    }

    public boolean isChoices() {
        return kind.equals(CHOICES);
    }

    /** Empty unless it is a list of choices. */
    List<String> choiceTexts() {
        return isChoices() ? value.valueStream().map(JsonNode::asText).toList() : List.of();
    }

    /** Takes any JSON in the place of {@link #toJson}. A choice has two spellings, each with at most one token more than it has bytes. */
    static int maxSearchTokens(JsonNode json) {
        long tokens = json.path(CHOICES)
                .valueStream()
                .mapToLong(text -> 2L * (text.asText().getBytes(StandardCharsets.UTF_8).length + 1))
                .sum();
        return (int) Math.min(MAX_SEARCH_TOKENS, tokens);
    }

    /** Whether this is one of the format's whole texts. */
    public boolean allows(String text) {
        var automaton = new RuleAutomaton(rule);
        int state = RuleAutomaton.START;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            state = automaton.next(automaton.retain(state), Byte.toUnsignedInt(each));
            if (state == RuleAutomaton.REJECTED) {
                return false;
            }
        }
        return automaton.mayEnd(state);
    }

    ObjectNode toJson() {
        return JsonNodeFactory.instance.objectNode().set(kind, value);
    }

    /** Reads {@link #toJson}. */
    static ContentFormat parse(JsonNode json) {
        ReplyGrammar.require(json.isObject() && json.size() == 1);
        if (json.path(SCHEMA).isObject()) {
            return schema(json.get(SCHEMA));
        }
        return json.equals(ANY_OBJECT.toJson())
                ? ANY_OBJECT
                : choices(json.path(CHOICES)).orElseThrow(ReplyGrammar::malformed);
    }
}
