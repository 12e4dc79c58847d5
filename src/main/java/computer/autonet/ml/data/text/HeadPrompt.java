package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.support.UserError;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What sentence-transformers puts around the input of a reranker or classifier: a prompt before the first text, or a chat template
 * around the prompt, the query and the document (FUNC-07). Thread-safe.
 */
public final class HeadPrompt implements AutoCloseable {
    private static final String FILE = "prompt.json";
    private static final String PROMPT = "prompt";

    /** Present for a chat. */
    private static final String GENERATION_PROMPT = "add_generation_prompt";

    private final String prompt;
    private final boolean generationPrompt;
    private final @Nullable ChatTokenizer chat;

    /** The tokens with which the template ends. A long input keeps them, because the score is read after them. */
    private final int[] ending;

    /** Reads a model's preprocessing files. Throws MODEL_UNSUPPORTED for a template that does not show both texts. */
    public HeadPrompt(Map<String, byte[]> files) {
        JsonNode settings = SentenceTokenizer.settings(files, FILE);
        prompt = settings.path(PROMPT).asText("");
        generationPrompt = settings.path(GENERATION_PROMPT).asBoolean();
        chat = settings.has(GENERATION_PROMPT) ? new ChatTokenizer(files, Integer.MAX_VALUE) : null;
        try {
            ending = chat == null ? new int[0] : ending(chat);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The preprocessing file for a prompt before the text. A model without one gets no file, and so keeps its description. */
    public static Map<String, byte[]> ofText(String prompt) {
        return prompt.isEmpty() ? Map.of() : file(JSON.createObjectNode().put(PROMPT, prompt));
    }

    /** The preprocessing file for a chat, whose template is in {@link ChatTokenizer#CONFIG}. */
    public static Map<String, byte[]> ofChat(String prompt, boolean generationPrompt) {
        return file(JSON.createObjectNode().put(PROMPT, prompt).put(GENERATION_PROMPT, generationPrompt));
    }

    private static Map<String, byte[]> file(JsonNode settings) {
        return Map.of(FILE, settings.toString().getBytes(UTF_8));
    }

    private int[] ending(ChatTokenizer tokenizer) {
        int[] first = encode(tokenizer, "0", "0");
        int[] second = encode(tokenizer, "1 2 3 4", "1 2 3 4");
        if (Arrays.equals(second, encode(tokenizer, "0", "1 2 3 4"))
                || Arrays.equals(second, encode(tokenizer, "1 2 3 4", "0"))) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    "the reranker's chat template leaves out the message of the role query or document",
                    "use a revision of the model that was saved for sentence-transformers");
        }
        int shared = 0;
        while (shared < Math.min(first.length, second.length)
                && first[first.length - 1 - shared] == second[second.length - 1 - shared]) {
            shared++;
        }
        return Arrays.copyOfRange(first, first.length - shared, first.length);
    }

    private int[] encode(ChatTokenizer tokenizer, String query, String document) {
        ArrayNode messages = JSON.createArrayNode();
        if (!prompt.isEmpty()) {
            messages.addObject().put("role", "system").put("content", prompt);
        }
        messages.addObject().put("role", "query").put("content", query);
        messages.addObject().put("role", "document").put("content", document);
        return tokenizer.encodeChat(messages, JSON.missingNode(), generationPrompt);
    }

    /** The tokens of a text or a pair with the prompt, up to {@code maxTokens}, which is also the limit of {@code plain}. */
    TextTokenizer.Tokens tokens(Optional<String> query, String text, TextTokenizer plain, int maxTokens) {
        if (chat == null) {
            return query.isPresent()
                    ? plain.tokens(Optional.of(prompt + query.get()), text)
                    : plain.tokens(query, prompt + text);
        }
        int[] all = encode(
                chat,
                query.orElseThrow(() ->
                        new UserError("INPUT_INVALID", "this reranker scores only pairs", "give each text a query")),
                text);
        int[] ids = Arrays.copyOf(all, Math.min(all.length, maxTokens));
        boolean cut = ids.length < all.length;
        if (cut) {
            int kept = Math.min(ending.length, ids.length);
            System.arraycopy(ending, ending.length - kept, ids, ids.length - kept, kept);
        }
        return new TextTokenizer.Tokens(ids, ids.length, ids.length, cut);
    }

    @Override
    public void close() {
        if (chat != null) {
            chat.close();
        }
    }
}
