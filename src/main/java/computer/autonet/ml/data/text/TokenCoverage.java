package computer.autonet.ml.data.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Measures how much of a file's text a tokenizer cannot read (DATA-42). */
public final class TokenCoverage {
    private static final double MAX_UNKNOWN = 0.1;

    /** Fewer unknown tokens, such as the emoji of one request, are reported only if they are the majority. */
    private static final int FEW_TOKENS = 20;

    /** A vocabulary that has a script's letters and none of its words gives a token for each letter. */
    private static final double MAX_TOKENS_PER_LETTER = 0.75;

    private static final int PROBED_CHARS = 40;

    /** From here on, most characters are syllables or ideographs, which count as two letters. */
    private static final int FIRST_WIDE = 0x2E80;

    private final TextTokenizer tokenizer;

    /** -1 if the tokenizer has no token for unknown words. */
    private final long unknownId;

    private long tokens;
    private long unknown;
    private long texts;
    private long spelledOut;

    private record UnknownToken(long id) {}

    public TokenCoverage(TextTokenizer tokenizer) {
        this.tokenizer = tokenizer;
        unknownId = tokenizer
                .lease()
                .part(UnknownToken.class, definition -> {
                    try {
                        return new UnknownToken(unknownId(definition));
                    } catch (IOException e) {
                        throw TextTokenizer.unusable(e);
                    }
                })
                .id();
    }

    /** Unigram gives the id, and the other models give the token. */
    private static long unknownId(byte[] definition) throws IOException {
        String token;
        try (JsonParser json = new JsonFactory().createParser(definition)) {
            json.nextToken();
            if (!seek(json, Set.of("model")) || !seek(json, Set.of("unk_token", "unk_id"))) {
                return -1;
            }
            if (json.currentToken() != JsonToken.VALUE_STRING) {
                return json.getValueAsLong(-1);
            }
            token = json.getText();
        }
        try (JsonParser json = new JsonFactory().createParser(definition)) {
            json.nextToken();
            return seek(json, Set.of("model")) && seek(json, Set.of("vocab")) && seek(json, Set.of(token))
                    ? json.getValueAsLong(-1)
                    : -1;
        }
    }

    /** Moves to the value of the current object's first field with one of these names. */
    private static boolean seek(JsonParser json, Set<String> names) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            json.nextToken();
            if (names.contains(json.currentName())) {
                return true;
            }
            json.skipChildren();
        }
        return false;
    }

    /** Tokenizes and counts a text, and runs {@code onTruncation} if it is too long. */
    public int[] encode(String text, Runnable onTruncation) {
        TextTokenizer.Tokens read = tokenizer.tokens(Optional.empty(), text);
        if (read.cut()) {
            onTruncation.run();
        }
        add(text, read);
        return read.ids();
    }

    /** Tokenizes and counts a text, and says what the encoder does not read of it. */
    public List<String> losses(String text, int maxTokens) {
        TextTokenizer.Tokens read = tokenizer.tokens(Optional.empty(), text);
        List<String> losses = new ArrayList<>();
        if (read.cut()) {
            losses.add("the text is cut to " + maxTokens + " tokens");
        }
        if (add(text, read)) {
            losses.add("most words are unknown to the model");
        }
        return losses;
    }

    /** Counts a text. Returns whether most of its tokens are unknown, or it is read letter by letter. */
    boolean add(String text, TextTokenizer.Tokens read) {
        long unknownHere = 0;
        for (int id : read.ids()) {
            unknownHere += id == unknownId ? 1 : 0;
        }
        boolean byLetter = !startsWithAscii(text) && isSpelledOut(text);
        unknown += unknownHere;
        tokens += read.ordinary();
        texts++;
        spelledOut += byLetter ? 1 : 0;
        return byLetter || 2 * unknownHere > read.ordinary();
    }

    /** Whether the characters that {@link #isSpelledOut} would probe are all Latin. It is far cheaper. */
    private static boolean startsWithAscii(String text) {
        int probed = 0;
        for (int i = 0; i < text.length() && probed < PROBED_CHARS; i++) {
            char c = text.charAt(i);
            if (c > '~') {
                return false;
            }
            probed += c >= 'a' && c <= 'z' ? 1 : 0;
        }
        return true;
    }

    private boolean isSpelledOut(String text) {
        int[] start = text.codePoints()
                .filter(c -> c == ' ' || c > '~' || Character.isLetter(c))
                .limit(PROBED_CHARS)
                .toArray();
        var probe = new String(start, 0, start.length);
        int letters = Arrays.stream(start)
                .filter(c -> c != ' ')
                .map(c -> c < FIRST_WIDE ? 1 : 2)
                .sum();
        return letters >= PROBED_CHARS / 4
                && TextLanguage.hasOtherScript(probe)
                && tokenizer.tokens(Optional.empty(), probe).ordinary() > MAX_TOKENS_PER_LETTER * letters;
    }

    /** Empty if the tokenizer reads the texts so far well enough. */
    public Optional<String> problem() {
        if (unknown > (unknown < FEW_TOKENS ? 0.5 : MAX_UNKNOWN) * tokens) {
            return Optional.of(Math.round(100.0 * unknown / tokens) + "% of the tokens are unknown to the encoder");
        }
        return 5 * spelledOut > texts
                ? Optional.of("the encoder does not know the words of " + Math.round(100.0 * spelledOut / texts)
                        + "% of the texts, and reads them letter by letter")
                : Optional.empty();
    }
}
