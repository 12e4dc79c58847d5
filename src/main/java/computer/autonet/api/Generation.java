package computer.autonet.api;

import computer.autonet.port.language.GeneratedText;
import java.util.Locale;

/** The text that a language model generated. */
public final class Generation {
    private final GeneratedText generated;
    private final int promptTokens;

    Generation(GeneratedText generated, int promptTokens) {
        this.generated = generated;
        this.promptTokens = promptTokens;
    }

    /** Without the prompt. */
    public String text() {
        return generated.text();
    }

    /** Why it ended: at the model's {@code end} token, a {@code stop} text, the {@code length} limit, or {@code cancelled} by the listener. */
    public String finish() {
        return generated.finish().name().toLowerCase(Locale.ROOT);
    }

    /** Includes the tokens of the chat template. */
    public int promptTokens() {
        return promptTokens;
    }

    public int generatedTokens() {
        return generated.tokens().size();
    }

    @Override
    public String toString() {
        return text();
    }
}
