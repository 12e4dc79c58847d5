package computer.autonet.ml.data.text;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Tables;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tokenizes the texts to embed as sentence-transformers does (KERNEL-12). */
public final class SentenceTokenizer implements AutoCloseable {
    /** Far above any real text's average. The rest of a longer input is dropped without being tokenized. */
    private static final int MAX_CHARS_PER_TOKEN = 256;

    private static final String LENGTH = "max_seq_length";
    private static final String LOWER_CASE = "do_lower_case";

    private final boolean configured;
    private final boolean lowerCase;
    private final boolean keepsEnds;
    private final int maxTokens;
    private final TextTokenizer tokenizer;

    /**
     * Loads the tokenizer.
     *
     * @param files the model's preprocessing files
     * @param positions the longest sequence that the encoder embeds
     */
    public SentenceTokenizer(Map<String, byte[]> files, int positions) {
        this(files, positions, ExampleSchema.MAX_TOKENS);
    }

    SentenceTokenizer(Map<String, byte[]> files, int positions, int limit) {
        configured = files.containsKey(SentenceModules.TEXT_CONFIG);
        JsonNode config = settings(files, SentenceModules.TEXT_CONFIG);
        lowerCase = config.path(LOWER_CASE).asBoolean();
        keepsEnds = TokenizerSettings.keepsEnds(files);
        maxTokens = Math.min(positions, config.path(LENGTH).asInt(positions));
        tokenizer = new TextTokenizer(Tables.at(files, "tokenizer.json"), maxTokens, limit);
    }

    /** The content of a preprocessing file; missing if there is none. */
    static JsonNode settings(Map<String, byte[]> files, String name) {
        try {
            return JSON.readTree(files.getOrDefault(name, new byte[0]));
        } catch (IOException e) {
            throw new DataException(
                    DataException.Reason.MODEL_MALFORMED,
                    "the model's " + name + " is not valid JSON",
                    "fetch the model again",
                    e);
        }
    }

    /** The preprocessing file for a folder's own {@code config}, which may leave the length to the tokenizer's. */
    public static byte[] configFile(JsonNode config, JsonNode tokenizerConfig, int limit) {
        double length = config.hasNonNull(LENGTH)
                ? config.get(LENGTH).asDouble()
                : tokenizerConfig.path("model_max_length").asDouble(limit);
        return JSON.createObjectNode()
                .put(LENGTH, (int) Math.min(length, limit))
                .put(LOWER_CASE, config.path(LOWER_CASE).asBoolean())
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    public int maxTokens() {
        return maxTokens;
    }

    /** Truncates a long text. */
    public int[] encode(String text) {
        return tokenizer.encode(prepare(text));
    }

    /** Empty if {@link #encode} would truncate the text. */
    public Optional<int[]> encodeWhole(String text) {
        return clips(text) ? Optional.empty() : tokenizer.encodeWhole(prepare(text));
    }

    /** The part of a text that is tokenized, stripped and lower-cased if the model's settings say so. */
    String prepare(String text) {
        String kept = clip(configured ? text.strip() : text);
        return lowerCase ? kept.toLowerCase(Locale.ROOT) : kept;
    }

    /** Whether {@link #prepare} drops a part of the text. */
    boolean clips(String text) {
        return (configured ? text.strip() : text).length() > MAX_CHARS_PER_TOKEN * maxTokens;
    }

    TextTokenizer tokenizer() {
        return tokenizer;
    }

    private String clip(String text) {
        int end = Math.min(text.length(), MAX_CHARS_PER_TOKEN * maxTokens);
        if (keepsEnds) {
            int start = text.length() - end;
            return text.substring(start > 0 && Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
        }
        boolean splitsPair = end < text.length() && Character.isLowSurrogate(text.charAt(end));
        return text.substring(0, splitsPair ? end - 1 : end);
    }

    /** Truncates only if the model declares its length; otherwise a long text gives nothing. A market's answers are fixed to this. */
    public Optional<int[]> encodeAsDeclared(String text) {
        return configured ? Optional.of(encode(text)) : tokenizer.encodeWhole(text);
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
