package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.dataset.LineTally;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.data.text.TokenCoverage;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tokenizes the texts of one file for an encoder, and counts those that are empty or too long for it. */
public final class TextEncoder implements AutoCloseable {
    /**
     * Stands in for a tokenizer while data is inspected without a model: each word is one token. It is recognized by identity, so
     * no model's file can select it.
     */
    public static final byte[] WORDS = {};

    public static final int WORD_CODES = 1 << 20;
    private static final Pattern WORD = Pattern.compile("(?U)\\w+|\\S");

    private final Optional<TextTokenizer> tokenizer;
    private final Optional<TokenCoverage> coverage;
    private final int maxTokens;
    private final LineTally cut = new LineTally();
    private final LineTally empty = new LineTally();
    private long texts;

    TextEncoder(Map<String, byte[]> files, TextInput input) {
        this.maxTokens = input.maxTokens();
        byte[] definition = files.getOrDefault(ModelHub.TOKENIZER, new byte[0]);
        this.tokenizer = definition == WORDS ? Optional.empty() : Optional.of(new TextTokenizer(definition, maxTokens));
        this.coverage = tokenizer.map(TokenCoverage::new);
    }

    /** The token ids as big-endian ints. */
    byte[] encode(String text, long line) {
        texts++;
        if (text.isBlank()) {
            empty.add(line);
        }
        int[] ids =
                coverage.map(known -> known.encode(text, () -> cut.add(line))).orElseGet(() -> words(text, line));
        byte[] bytes = new byte[Integer.BYTES * ids.length];
        ByteBuffer.wrap(bytes).asIntBuffer().put(ids);
        return bytes;
    }

    /** Whether the encoder's tokenizer would cut a text. */
    boolean cuts(String text) {
        return tokenizer.orElseThrow().encodeWhole(text).isEmpty();
    }

    private int[] words(String text, long line) {
        int[] ids = WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .limit(maxTokens + 1L)
                .mapToInt(word -> Math.floorMod(word.group().hashCode(), WORD_CODES))
                .toArray();
        if (ids.length > maxTokens) {
            cut.add(line);
        }
        return Arrays.copyOf(ids, Math.max(1, Math.min(maxTokens, ids.length)));
    }

    /** Empty if every text so far was read whole. */
    Optional<String> cutNote(String file) {
        return cut.count() == 0
                ? Optional.empty()
                : Optional.of("note: " + file + (tokenizer.isPresent() ? ": " : ": at least ")
                        + cut.outOf(texts, "texts") + " are cut to their first " + maxTokens
                        + " tokens; --max-tokens sets that length for a new model");
    }

    /** Empty if every row so far has a text. */
    Optional<String> emptyNote(String file) {
        return empty.count() == 0
                ? Optional.empty()
                : Optional.of("note: " + file + ": " + empty.outOf(texts, "texts")
                        + " are empty or missing, and are read as the empty text");
    }

    /** Empty if the encoder knows the words of the texts so far. */
    Optional<String> coverageWarning(String file) {
        return coverage.flatMap(TokenCoverage::problem)
                .map(problem -> "warning: " + file + ": " + problem + "; train with a model for this language, such as "
                        + PretrainedModel.MULTILINGUAL);
    }

    @Override
    public void close() {
        tokenizer.ifPresent(TextTokenizer::close);
    }
}
