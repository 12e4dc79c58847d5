package computer.autonet.ml.grammar;

import static computer.autonet.ml.grammar.GrammarRule.UNBOUNDED;
import static computer.autonet.ml.grammar.GrammarRule.choice;
import static computer.autonet.ml.grammar.GrammarRule.literal;
import static computer.autonet.ml.grammar.GrammarRule.oneOf;
import static computer.autonet.ml.grammar.GrammarRule.range;
import static computer.autonet.ml.grammar.GrammarRule.sequence;

import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.ToolChat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** How a family of models writes tool calls. Each call is a JSON object with a name and then its arguments. */
public enum ToolCallFormat {
    /** Hermes, Qwen and SmolLM3: each call stands between {@code <tool_call>} tags. */
    HERMES("<tool_call>", "arguments"),
    /** As {@link #HERMES}, for a template that reads earlier calls only from a message's content, as SmolLM3's does. */
    HERMES_IN_CONTENT("<tool_call>", "arguments"),
    /** Llama 3: one call, after a special token or as the whole message. */
    LLAMA("<|python_tag|>", "parameters"),
    /** Mistral: a list of calls after a special token. */
    MISTRAL("[TOOL_CALLS]", "arguments");

    /** Mistral's models may end a call with an id of this length. */
    private static final int ID_LENGTH = 9;

    private static final String CALL_START = "{\"name\"";
    private static final String END_TAG = "</tool_call>";
    private static final GrammarRule SPACE = oneOf(" \n").times(0, 2);

    private static final String PROBE_TOOLS = """
            [{"type": "function", "function": {"name": "probe_tool", "description": "Probes.", "parameters":
              {"type": "object", "properties": {"key": {"type": "string", "description": "A key."}}}}}]""";
    public static final String PROBE_QUESTION = "{\"role\": \"user\", \"content\": \"Hello\"}";
    private static final String PROBE_CALL = """
            {"role": "assistant", "content": "", "tool_calls": [{"id": "probe0001", "type": "function",
              "function": {"name": "probe_tool", "arguments": "{\\"key\\": \\"probe_value\\"}"}}]},
            {"role": "tool", "tool_call_id": "probe0001", "content": "probe_result"}""";
    private static final Pattern PROBE_AS_JSON = Pattern.compile(
            "(<tool_call>\\s*|\\[TOOL_CALLS] ?\\[|)\\{\"name\": \"probe_tool\", \"(arguments|parameters)\": \\{\"key\": \"probe_value\"");

    private final String marker;
    private final String argumentsField;

    ToolCallFormat(String marker, String argumentsField) {
        this.marker = marker;
        this.argumentsField = argumentsField;
    }

    /** Finds a chat template's format by rendering a call with it; empty if it has no tools, or an unknown format. */
    public static Optional<ToolCallFormat> of(Function<ToolChat, String> template) {
        String offer;
        String history;
        try {
            offer = template.apply(new ToolChat("[" + PROBE_QUESTION + "]", PROBE_TOOLS));
            history = template.apply(new ToolChat("[" + PROBE_QUESTION + "," + PROBE_CALL + "]", PROBE_TOOLS));
        } catch (GenerationException e) {
            return Optional.empty();
        }
        if (!offer.contains("probe_tool") || !history.contains("probe_result")) {
            return Optional.empty();
        }
        var call = PROBE_AS_JSON.matcher(history);
        if (call.find()) {
            return List.of(HERMES, MISTRAL, LLAMA).stream()
                    .filter(format -> format == LLAMA
                            ? call.group(1).isEmpty()
                            : call.group(1).startsWith(format.marker))
                    .filter(format -> format.argumentsField.equals(call.group(2)))
                    .findFirst();
        }
        return Optional.of(HERMES_IN_CONTENT)
                .filter(any -> !history.contains("probe_value")
                        && offer.contains(HERMES.marker)
                        && offer.contains("\"arguments\""));
    }

    /** The texts of this format that a tokenizer may have as special tokens. */
    List<String> specialTokens() {
        return this == LLAMA || this == MISTRAL ? List.of(marker) : List.of(marker, END_TAG);
    }

    /** The text after which calls follow. */
    public String marker() {
        return marker;
    }

    /** The text with which a message that is a call may also begin. */
    public Optional<String> unmarkedStart() {
        return this == LLAMA ? Optional.of(CALL_START) : Optional.empty();
    }

    /** The rule of a message that is only calls, given the rule of each tool's arguments. */
    GrammarRule markedCalls(Map<String, GrammarRule> tools, boolean parallel) {
        return sequence(literal(marker), afterMarker(tools, parallel));
    }

    /** As {@link #markedCalls}, and also without the marker where the format allows that. */
    GrammarRule calls(Map<String, GrammarRule> tools, boolean parallel) {
        GrammarRule marked = markedCalls(tools, parallel);
        return this == LLAMA ? choice(marked, sequence(literal(CALL_START), afterStart(tools))) : marked;
    }

    /** The rule of a message with text, calls, or text and then calls. */
    GrammarRule textOrCalls(Map<String, GrammarRule> tools, boolean parallel) {
        return this == LLAMA
                ? GrammarRule.textUntil(marker, afterMarker(tools, parallel), CALL_START, afterStart(tools))
                : GrammarRule.textUntil(marker, afterMarker(tools, parallel));
    }

    private GrammarRule afterMarker(Map<String, GrammarRule> tools, boolean parallel) {
        GrammarRule call = sequence(literal(CALL_START), afterStart(tools));
        int most = parallel ? UNBOUNDED : 1;
        return switch (this) {
            case HERMES, HERMES_IN_CONTENT ->
                sequence(SPACE, call, SPACE, literal(END_TAG)).separated(sequence(SPACE, literal(marker)), 1, most);
            case LLAMA -> call;
            case MISTRAL -> sequence(SPACE, literal("["), call.separated(literal(", "), 1, most), literal("]"));
        };
    }

    private GrammarRule afterStart(Map<String, GrammarRule> tools) {
        GrammarRule id = sequence(
                literal(", \"id\": \""),
                range('0', '9', 'a', 'z', 'A', 'Z').times(ID_LENGTH, ID_LENGTH),
                literal("\""));
        return sequence(
                choice(tools.entrySet().stream()
                        .map(tool -> sequence(
                                literal(": \"" + tool.getKey() + "\", \"" + argumentsField + "\": "), tool.getValue()))
                        .toList()),
                this == MISTRAL ? id.optional() : GrammarRule.EMPTY,
                literal("}"));
    }
}
