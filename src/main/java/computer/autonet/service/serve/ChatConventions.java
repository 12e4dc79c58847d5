package computer.autonet.service.serve;

import computer.autonet.ml.grammar.ReasoningMode;
import computer.autonet.ml.grammar.ToolCallFormat;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.language.ToolChat;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How a model calls tools and reasons, as its tokenizer and chat template show.
 *
 * @param switchesReasoning whether the template reads {@link ChatPrompt#THINKING}
 * @param specialTags the reasoning tags by id, if they are special tokens
 */
record ChatConventions(
        PromptTokenizer tokenizer,
        Optional<ToolCallFormat> toolFormat,
        boolean switchesReasoning,
        Map<Integer, String> specialTags) {
    /** Enough for a start tag and the space after it, even with one token for each byte. */
    private static final int TAG_TOKENS = 16;

    ChatConventions(PromptTokenizer tokenizer) {
        this(
                tokenizer,
                ToolCallFormat.of(tokenizer::renderChat),
                readsThinkingVariable(tokenizer),
                findSpecialTags(tokenizer));
    }

    private static Map<Integer, String> findSpecialTags(PromptTokenizer tokenizer) {
        int first = tokenizer.encode("").length;
        int[] ids = tokenizer.encode(ReasoningMode.START_TAG + ReasoningMode.END_TAG);
        return ids.length == first + 2
                        && ids[first] != ids[first + 1]
                        && tokenizer
                                .decode(Arrays.copyOfRange(ids, first, ids.length))
                                .isEmpty()
                ? Map.of(ids[first], ReasoningMode.START_TAG, ids[first + 1], ReasoningMode.END_TAG)
                : Map.of();
    }

    private static boolean readsThinkingVariable(PromptTokenizer tokenizer) {
        try {
            return !renderProbe(tokenizer, true).equals(renderProbe(tokenizer, false));
        } catch (GenerationException noUsableTemplate) {
            return false;
        }
    }

    private static String renderProbe(PromptTokenizer tokenizer, boolean thinking) {
        return tokenizer.renderChat(new ToolChat(
                "[" + ToolCallFormat.PROBE_QUESTION + "]",
                "[]",
                "{\"" + ChatPrompt.THINKING + "\": " + thinking + "}"));
    }

    boolean hasSpecialTags() {
        return !specialTags.isEmpty();
    }

    /** Whether a prompt ends with the start tag. A tag before the last special token belongs to a message. */
    boolean opensReasoning(int[] ids) {
        int from = ids.length;
        while (from > Math.max(0, ids.length - TAG_TOKENS) && isText(ids[from - 1])) {
            from--;
        }
        String tail =
                tokenizer.decode(Arrays.copyOfRange(ids, from, ids.length)).stripTrailing();
        return hasSpecialTags()
                ? tail.isEmpty() && from > 0 && ReasoningMode.START_TAG.equals(specialTags.get(ids[from - 1]))
                : tail.endsWith(ReasoningMode.START_TAG);
    }

    /** A prompt, followed by the end tag. */
    int[] closeReasoning(int[] ids) {
        IntStream end = IntStream.of(tokenizer.encode("\n" + ReasoningMode.END_TAG + "\n\n"))
                .filter(id -> isText(id) || specialTags.containsKey(id));
        return IntStream.concat(IntStream.of(ids), end).toArray();
    }

    private boolean isText(int id) {
        return tokenizer.tokenBytes(id).length > 0;
    }
}
