package computer.autonet.ml.data.template;

import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Formats a chat as transformers' {@code apply_chat_template} does. Immutable. */
public final class ChatTemplate {
    private static final int MAX_SOURCE_CHARS = 1 << 16;
    private static final long BASE_BUDGET = 1_000_000;
    private static final long BUDGET_PER_CHAR = 32;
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
        var scope = new TemplateScope(BASE_BUDGET
                + chat.stream()
                        .mapToLong(turn -> BUDGET_PER_MESSAGE
                                + BUDGET_PER_CHAR * turn.content().length())
                        .sum());
        specialTokens.forEach(scope::set);
        scope.set(
                "messages",
                chat.stream()
                        .map(turn -> Map.of("role", turn.role(), "content", turn.content()))
                        .toList());
        scope.set("add_generation_prompt", generationPrompt);
        scope.set("tools", TemplateValues.Absent.NONE);
        scope.set("documents", TemplateValues.Absent.NONE);
        body.accept(scope);
        return scope.output();
    }

    static GenerationException unsupported(String what) {
        return new GenerationException(
                GenerationException.Reason.MODEL_UNSUPPORTED,
                "the model's chat template is not supported: it has " + what,
                "use plain text, or put a simpler chat_template.jinja into the base model's folder");
    }
}
