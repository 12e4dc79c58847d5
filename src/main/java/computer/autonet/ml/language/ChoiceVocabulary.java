package computer.autonet.ml.language;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tokenizes choices, and knows the tokens that end an answer (LLAMA-23). Thread-safe. */
final class ChoiceVocabulary {
    private static final String CLOSERS = ".,;:!?\r\n";

    /** The tokens of the choice with this index. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Spelling(int choice, int[] tokens) {}

    /**
     * Choices that are ready for a search.
     *
     * @param spellings in the order of their tokens, so that those with a common beginning are neighbours
     * @param endings the ids of the tokens that end an answer, ascending
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Tokenized(List<String> texts, List<Spelling> spellings, int[] endings) {}

    private final int size;
    private final IntFunction<byte[]> tokenBytes;
    private final Function<String, int[]> encode;
    private final Set<Integer> endTokens;

    /** The rows of a file have the same choices. */
    private @Nullable Tokenized latest;

    /** {@code encode} tokenizes a text without any special token. */
    ChoiceVocabulary(int size, IntFunction<byte[]> tokenBytes, Function<String, int[]> encode, Set<Integer> endTokens) {
        this.size = size;
        this.tokenBytes = tokenBytes;
        this.encode = encode;
        this.endTokens = endTokens;
    }

    synchronized Tokenized tokenize(List<String> texts) {
        if (latest == null || !latest.texts.equals(texts)) {
            int[] endings =
                    latest == null ? IntStream.range(0, size).filter(this::ends).toArray() : latest.endings;
            latest = new Tokenized(texts, spell(texts), endings);
        }
        return latest;
    }

    /** SentencePiece puts a space before a text, but not before a line. Which of them a reply follows depends on the chat template. */
    private List<Spelling> spell(List<String> texts) {
        int[] lineEnd = encode.apply("\n");
        List<Spelling> spellings = new ArrayList<>();
        for (int choice = 0; choice < texts.size(); choice++) {
            int[] alone = encode.apply(texts.get(choice));
            spellings.add(new Spelling(choice, alone));
            int[] line = encode.apply("\n" + texts.get(choice));
            if (line.length > lineEnd.length && Arrays.mismatch(line, lineEnd) == lineEnd.length) {
                int[] rest = Arrays.copyOfRange(line, lineEnd.length, line.length);
                if (!Arrays.equals(rest, alone)) {
                    spellings.add(new Spelling(choice, rest));
                }
            }
        }
        spellings.sort(Comparator.comparing(Spelling::tokens, Arrays::compare));
        return List.copyOf(spellings);
    }

    /** Only ASCII is classified, because the classes of other characters differ between JDKs. */
    private boolean ends(int token) {
        byte[] bytes = tokenBytes.apply(token);
        return endTokens.contains(token)
                || (bytes.length > 0
                        && CLOSERS.indexOf(Byte.toUnsignedInt(bytes[0])) >= 0
                        && IntStream.range(0, bytes.length)
                                .noneMatch(i -> bytes[i] >= 0 && Character.isLetterOrDigit(bytes[i])));
    }
}
