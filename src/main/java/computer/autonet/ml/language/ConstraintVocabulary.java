package computer.autonet.ml.language;

import computer.autonet.port.language.OutputGrammar;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A model's vocabulary, indexed for constrained decoding when that is first needed. Thread-safe. */
final class ConstraintVocabulary {
    /** {@code silent} has the ids of the tokens without bytes. */
    record Index(TokenTrie trie, int[] silent) {}

    private final int size;
    private final IntFunction<byte[]> tokenBytes;
    private final Function<String, int[]> encode;
    private final Set<Integer> endTokens;
    private @Nullable Index index;

    /** {@code encode} tokenizes a text without a start token, and recognises special tokens. */
    ConstraintVocabulary(
            int size, IntFunction<byte[]> tokenBytes, Function<String, int[]> encode, Set<Integer> endTokens) {
        this.size = size;
        this.tokenBytes = token -> endTokens.contains(token) ? new byte[0] : tokenBytes.apply(token);
        this.encode = encode;
        this.endTokens = endTokens;
    }

    /** The constraint for one generation. The first call takes a fraction of a second. */
    GrammarConstraint constrain(OutputGrammar grammar) {
        Map<Integer, byte[]> spelled = new HashMap<>();
        for (String special : grammar.spelledSpecialTokens()) {
            IntStream.of(encode.apply(special))
                    .filter(id -> tokenBytes.apply(id).length == 0 && !endTokens.contains(id))
                    .forEach(id -> spelled.put(id, special.getBytes(StandardCharsets.UTF_8)));
        }
        return new GrammarConstraint(
                grammar,
                index(),
                token -> spelled.containsKey(token) ? spelled.get(token) : tokenBytes.apply(token),
                endTokens);
    }

    private synchronized Index index() {
        if (index == null) {
            index = new Index(
                    new TokenTrie(size, tokenBytes),
                    IntStream.range(0, size)
                            .filter(id -> tokenBytes.apply(id).length == 0)
                            .toArray());
        }
        return index;
    }
}
