package computer.autonet.ml.template;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Formats a chat as transformers' {@code apply_chat_template} does. Immutable. */
public final class ChatTemplate {
    /** A Unicode noncharacter that marks where no token may span a text. No filter escapes it. */
    public static final String TOKEN_BORDER = Character.toString(0xFDD0);

    private static final int MAX_SOURCE_CHARS = 1 << 16;
    private static final long BASE_BUDGET = 1_000_000;
    private static final long BUDGET_PER_CHAR = 64;
    private static final long BUDGET_PER_MESSAGE = 2_000;

    private final Consumer<TemplateScope> body;
    private final Map<String, String> specialTokens;

    /** Parses a template that may use variables such as {@code bos_token}; throws MODEL_UNSUPPORTED if it cannot. */
    public ChatTemplate(String source, Map<String, String> specialTokens) {
        if (source.length() > MAX_SOURCE_CHARS) {
            throw unsupported("more than " + MAX_SOURCE_CHARS + " characters");
        }
        this.body = new TemplateParser(source).parse();
        this.specialTokens = Map.copyOf(specialTokens);
    }

    /** With {@code generationPrompt}, the text ends where the assistant's next message begins. */
    public String render(List<ChatTurn> chat, boolean generationPrompt) {
        return render(messages(chat), JSON.missingNode(), generationPrompt);
    }

    /** Takes both arrays as transformers does: a call's {@code arguments} are an object. {@code tools} may be empty or missing. */
    public String render(JsonNode messages, JsonNode tools, boolean generationPrompt) {
        return render(messages, tools, JSON.missingNode(), generationPrompt);
    }

    /** With an object of further variables, which cannot replace the standard ones. */
    public String render(JsonNode messages, JsonNode tools, JsonNode variables, boolean generationPrompt) {
        var scope = new TemplateScope(BASE_BUDGET
                + budget(messages, 0)
                + budget(tools, 0)
                + (variables.isEmpty() ? 0 : budget(variables, 0)));
        variables.forEachEntry((name, variable) -> scope.set(name, value(variable)));
        specialTokens.forEach(scope::set);
        scope.set("messages", value(messages));
        scope.set("add_generation_prompt", generationPrompt);
        scope.set("tools", tools.isEmpty() ? TemplateValues.Absent.NONE : value(tools));
        if (!tools.isEmpty()) {
            // SmolLM3's template reads them under this name.
            scope.set("xml_tools", scope.get("tools"));
        }
        scope.set("documents", TemplateValues.Absent.NONE);
        body.accept(scope);
        return scope.output();
    }

    /** A chat without tools as an array of messages. */
    public static JsonNode messages(List<ChatTurn> chat) {
        ArrayNode messages = JSON.createArrayNode();
        chat.forEach(turn -> messages.addObject().put("role", turn.role()).put("content", turn.content()));
        return messages;
    }

    /** The work that an array of messages or tools pays for. */
    private static long budget(JsonNode node, int depth) {
        if (depth > TemplateValues.MAX_DEPTH) {
            throw new GenerationException(
                    GenerationException.Reason.PROMPT_INVALID,
                    "a tool, its arguments or the template's variables are nested more than " + TemplateValues.MAX_DEPTH
                            + " levels deep",
                    "flatten them");
        }
        long budget = depth == 1 ? BUDGET_PER_MESSAGE : 0;
        budget += BUDGET_PER_CHAR * (1L + node.asText().length());
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            budget += BUDGET_PER_CHAR * field.getKey().length();
        }
        for (JsonNode child : node) {
            budget += budget(child, depth + 1);
        }
        return budget;
    }

    private static Object value(JsonNode node) {
        return switch (node.getNodeType()) {
            case ARRAY -> node.valueStream().map(ChatTemplate::value).toList();
            case OBJECT -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                node.forEachEntry((key, field) -> fields.put(key, value(field)));
                yield fields;
            }
            case STRING -> node.asText();
            case BOOLEAN -> node.asBoolean();
            case NUMBER -> number(node);
            default -> TemplateValues.Absent.NONE;
        };
    }

    private static Number number(JsonNode node) {
        if (!node.isIntegralNumber()) {
            return node.doubleValue();
        }
        return node.canConvertToInt() ? Integer.valueOf(node.intValue()) : node.bigIntegerValue();
    }

    static GenerationException unsupported(String what) {
        return new GenerationException(
                GenerationException.Reason.MODEL_UNSUPPORTED,
                "the model's chat template is not supported: it has " + what,
                "use plain text, or put a simpler chat_template.jinja into the base model's folder");
    }
}
