package computer.autonet.ml.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import ai.djl.huggingface.tokenizers.Encoding;
import ai.djl.huggingface.tokenizers.jni.CharSpan;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.port.market.TokenRows;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Tokenizes a user's texts for a pretrained encoder, and finds what the encoder cannot read of them. For one thread at a time. */
public final class InputTokenizer implements AutoCloseable {
    /**
     * A text or a pair of texts.
     *
     * @param cut whether it is longer than the model reads
     * @param unreadable whether most of its tokens are unknown, or it is read letter by letter
     */
    public record Tokenized(TokenRows.Input input, boolean cut, boolean unreadable) {}

    /**
     * A word of a text, from {@code start} to before {@code end}, in Unicode code points.
     *
     * @param token the position of its first token
     */
    public record Word(int token, int start, int end) {}

    /** The words that the model reads, and the number of all its tokens. */
    public record Words(List<Word> words, int tokens) {}

    /** A text, or the pair of a query and a text. */
    public record Text(Optional<String> query, String text) {}

    private record Read(String prepared, TextTokenizer.Tokens tokens, boolean cut) {}

    /** More than the bytes of the longest row that is read. */
    private static final int WHOLE_TOKENS = 4 * DataLimits.MAX_ROW_CHARS;

    private final SentenceTokenizer sentences;
    private final TokenCoverage coverage;
    private final HeadPrompt prompt;

    /** The arguments are those of {@link SentenceTokenizer}, which gives the same ids. */
    public InputTokenizer(Map<String, byte[]> files, int positions) {
        this(new SentenceTokenizer(files, positions), files);
    }

    private InputTokenizer(SentenceTokenizer sentences, Map<String, byte[]> files) {
        this.sentences = sentences;
        coverage = new TokenCoverage(sentences.tokenizer());
        prompt = new HeadPrompt(files);
    }

    /** A tokenizer for texts that the model reads in {@link #windows}. */
    public static InputTokenizer ofWholeTexts(Map<String, byte[]> files) {
        return new InputTokenizer(new SentenceTokenizer(files, WHOLE_TOKENS, WHOLE_TOKENS), files);
    }

    /** The windows for a model that reads {@code positions} tokens. */
    public TokenWindows windows(int positions) {
        long[] special = sentences.tokenizer().encoding("a").getSpecialTokenMask();
        int before = (int) Arrays.stream(special).takeWhile(mask -> mask != 0).count();
        return new TokenWindows(positions, before, (int) Arrays.stream(special).sum() - before);
    }

    public int maxTokens() {
        return sentences.maxTokens();
    }

    /** Tokenizes a text, or the pair of a query and the text. Of a pair that is too long, the longer part is cut first. */
    public Tokenized encode(Optional<String> query, String text) {
        return count(read(new Text(query, text)));
    }

    /** As {@link #encode}, on several threads. */
    public List<Tokenized> encodeAll(List<Text> texts) {
        return texts.parallelStream().map(this::read).toList().stream()
                .map(this::count)
                .toList();
    }

    /** Whether the model reads all of it. Unlike {@link #encode}, this does not count towards {@link #problem}. */
    public boolean readsWhole(Text text, int positions) {
        Read read = read(text);
        return !read.cut && read.tokens.ids().length <= positions;
    }

    /** The tokens that stand for a text, up to the model's limit, without special tokens or a prompt. */
    public int ownTokens(String text) {
        return sentences.tokenizer().tokens(Optional.empty(), prepare(text)).ordinary();
    }

    /** The native tokenizer is thread-safe, and so is this. */
    private Read read(Text given) {
        String prepared = prepare(given.text);
        TextTokenizer.Tokens tokens = prompt.tokens(
                given.query.map(this::prepare).map(this::readable), prepared, sentences.tokenizer(), maxTokens());
        boolean clipped = sentences.clips(given.text)
                || given.query.filter(sentences::clips).isPresent();
        return new Read(prepared, tokens, tokens.cut() || clipped);
    }

    private Tokenized count(Read read) {
        return new Tokenized(
                new TokenRows.Input(read.tokens.ids(), read.tokens.firstSegment()),
                read.cut,
                coverage.add(read.prepared, read.tokens));
    }

    /** An unpaired surrogate would reach the tokenizer as several characters, and shift the offsets. */
    private String prepare(String text) {
        return new String(sentences.prepare(text).getBytes(UTF_8), UTF_8);
    }

    /** The start of a long query. The library combines every dropped part of one text with every dropped part of the other. */
    private String readable(String query) {
        if (query.length() <= maxTokens()) {
            return query;
        }
        Encoding alone = sentences.tokenizer().encoding(query);
        int end = Arrays.stream(alone.getCharTokenSpans())
                .filter(Objects::nonNull)
                .mapToInt(CharSpan::getEnd)
                .max()
                .orElse(0);
        return alone.exceedMaxLength() ? query.substring(0, query.offsetByCodePoints(0, end)) : query;
    }

    /** The start of a text up to the end of this many of its tokens; all of it if the model reads no more than that. */
    public String start(String text, int tokens) {
        String prepared = prepare(text);
        List<CharSpan> spans = Arrays.stream(
                        sentences.tokenizer().encoding(prepared).getCharTokenSpans())
                .filter(Objects::nonNull)
                .toList();
        return spans.size() <= tokens
                ? text
                : prepared.substring(
                        0, prepared.offsetByCodePoints(0, spans.get(tokens - 1).getEnd()));
    }

    /** The words of a text, as {@link WordSplitter} finds them. */
    public Words words(String text) {
        String prepared = prepare(text);
        Encoding encoding = sentences.tokenizer().encoding(prepared);
        return new Words(new WordSplitter(prepared, encoding).words(), encoding.getIds().length);
    }

    /** Empty if the encoder knows the words of the texts so far well enough. */
    public Optional<String> problem() {
        return coverage.problem();
    }

    @Override
    public void close() {
        sentences.close();
        prompt.close();
    }
}
