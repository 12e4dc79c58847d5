package computer.autonet.port.language;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A language model with its tokenizer and chat template. Equal arguments give the same bits on every machine (LLAMA-05).
 * Methods block and refuse bad input with a {@link GenerationException}. Concurrent calls, also on different views, are
 * computed as one batch (LLAMA-07).
 */
public interface TextGenerator extends PromptTokenizer {

    /**
     * Continues a prompt.
     *
     * @param cancelled polled before each token, and between parts of a long prompt
     * @param listener gets each token on the calling thread; a slow one delays no other call
     */
    GeneratedText generate(
            int[] prompt, GenerationSettings settings, BooleanSupplier cancelled, Consumer<GeneratedToken> listener);

    default GeneratedText generate(int[] prompt, GenerationSettings settings) {
        return generate(prompt, settings, () -> false, token -> {});
    }

    /**
     * One prompt of a batch. Its {@code grammar} replaces that of the view.
     *
     * @param expected any numbers that are claimed to be the reply's tokens. They are read together, like a prompt, and the
     *     generation ends with the first token that differs from them.
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Prompt(
            int[] tokens, GenerationSettings settings, Optional<OutputGrammar> grammar, Optional<int[]> expected) {}

    /** Continues all prompts as one batch on the calling thread, each with the result of {@link #generate}. A common beginning is computed once. */
    List<GeneratedText> generateAll(List<Prompt> prompts, BooleanSupplier cancelled);

    /**
     * The log probability of each token of a prompt but the first, given the tokens before it. The prompt may fill the
     * context. The results have no text, and are incomplete if the call was cancelled.
     */
    List<GeneratedToken> score(int[] prompt, int topLogprobs, BooleanSupplier cancelled);

    /** A view that generates only texts of this grammar. Its log probabilities are among the allowed tokens. */
    TextGenerator restrictedTo(OutputGrammar grammar);

    /**
     * A view that reuses the work of earlier calls on a common prefix. The time of an answer reveals such a prefix, so only
     * views with an equal {@code owner} share their work, and other calls leave nothing behind.
     */
    TextGenerator withPrefixCache(String owner);
}
