package computer.autonet.ml.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.WholeChoices;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that restricts a reply, in a form that a buyer can send to a provider (LLAMA-21).
 *
 * @param spellsTags whether the reasoning tags are special tokens, which appear in the text only if the grammar spells them
 */
public record ReplyGrammar(
        Optional<ContentFormat> content, Optional<CallableTools> calls, ReasoningMode reasoning, boolean spellsTags) {
    public static ReplyGrammar of(ContentFormat content) {
        return new ReplyGrammar(Optional.of(content), Optional.empty(), ReasoningMode.NONE, false);
    }

    /** Whether it excludes any text. */
    public boolean restricts() {
        return content.isPresent() || calls.isPresent();
    }

    public OutputGrammar toGrammar() {
        return toGrammar(false);
    }

    /** For a grammar that a stranger has chosen: its automata throw {@link OutputGrammar.LimitException} after too much work. */
    public OutputGrammar toBoundedGrammar() {
        return toGrammar(true);
    }

    private OutputGrammar toGrammar(boolean bounded) {
        OutputGrammar answer = calls.map(
                        tools -> tools.rule(content).toGrammar(tools.format().specialTokens(), bounded))
                .or(() -> content.map(format -> format.rule.toGrammar(List.of(), bounded)))
                .orElse(ReasoningGrammar.ANY_ANSWER);
        var grammar = new ReasoningGrammar(reasoning, answer, spellsTags);
        List<String> choices = content.map(ContentFormat::choiceTexts).orElse(List.of());
        return choices.isEmpty() || calls.isPresent() || reasoning != ReasoningMode.NONE
                ? grammar
                : new WholeChoices(choices, bounded ? maxSearchTokens(toJson()) : Integer.MAX_VALUE, grammar);
    }

    /** The limit of a bounded grammar's search for a choice, or 0. It takes any JSON, and compiles nothing. */
    public static int maxSearchTokens(JsonNode json) {
        return ContentFormat.maxSearchTokens(json.path("content"));
    }

    /** The work of its compilation in steps, to which its memory is roughly proportional. */
    public long size() {
        return content.map(format -> format.size).orElse(0L)
                + calls.map(CallableTools::size).orElse(0L);
    }

    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        content.ifPresent(format -> json.set("content", format.toJson()));
        calls.ifPresent(tools -> json.set("calls", tools.toJson()));
        return json.put("reasoning", spelling(reasoning)).put("tags", spellsTags);
    }

    /** Compiles untrusted JSON within the limits of {@link SchemaCompiler}; empty unless {@link #toJson} could have written it. */
    public static Optional<ReplyGrammar> parse(JsonNode json) {
        try {
            return Optional.of(new ReplyGrammar(
                            Optional.ofNullable(json.get("content")).map(ContentFormat::parse),
                            Optional.ofNullable(json.get("calls")).map(CallableTools::parse),
                            constant(ReasoningMode.values(), json.path("reasoning")),
                            json.path("tags").asBoolean()))
                    .filter(parsed -> parsed.toJson().equals(json));
        } catch (SchemaException invalid) {
            return Optional.empty();
        }
    }

    static String spelling(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static <E extends Enum<E>> E constant(E[] constants, JsonNode name) {
        return Stream.of(constants)
                .filter(each -> spelling(each).equals(name.asText()))
                .findFirst()
                .orElseThrow(ReplyGrammar::malformed);
    }

    static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw malformed();
        }
    }

    static SchemaException malformed() {
        return new SchemaException("grammar", "#", "is malformed");
    }
}
