package computer.autonet.ml.language;

import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.OutputGrammar.Automaton;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Keeps one generation within a grammar, by excluding the tokens that would leave it (Willard and Louf, 2023). */
final class GrammarConstraint {
    /** A mask has a bit for each token, so these take a few megabytes. */
    private static final int MAX_CACHED_MASKS = 128;

    private final OutputGrammar grammar;
    private final ConstraintVocabulary.Index vocabulary;
    private final IntFunction<byte[]> tokenBytes;
    private final Set<Integer> endTokens;
    private final Map<Integer, BitSet> masks = new HashMap<>();
    private @Nullable Automaton automaton;
    private int state = Automaton.START;

    GrammarConstraint(
            OutputGrammar grammar,
            ConstraintVocabulary.Index vocabulary,
            IntFunction<byte[]> tokenBytes,
            Set<Integer> endTokens) {
        this.grammar = grammar;
        this.vocabulary = vocabulary;
        this.tokenBytes = tokenBytes;
        this.endTokens = endTokens;
    }

    /** A piece has many more generations than run at once, and only those hold an automaton. */
    private Automaton automaton() {
        if (automaton == null) {
            automaton = grammar.newAutomaton();
        }
        return automaton;
    }

    /** Frees the memory of a generation that has ended. */
    void release() {
        automaton = null;
        masks.clear();
    }

    /** What a token adds to the text; this includes the special tokens that the grammar spells. */
    byte[] bytes(int token) {
        return tokenBytes.apply(token);
    }

    /** Excludes the tokens that continue no allowed text. */
    void mask(float[] logits) {
        BitSet allowed = allowed();
        int from = allowed.nextClearBit(0);
        while (from < logits.length) {
            int next = allowed.nextSetBit(from);
            int to = next < 0 ? logits.length : next;
            Arrays.fill(logits, from, to, TokenSampler.EXCLUDED);
            from = allowed.nextClearBit(to);
        }
    }

    /** Takes the chosen token, and returns whether it completes a text that nothing may follow. */
    boolean advance(int token) {
        if (!allowed().get(token)) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model's vocabulary cannot spell the required text",
                    "allow other values");
        }
        state = automaton().retain(after(bytes(token)));
        return automaton().mustEnd(state);
    }

    private BitSet allowed() {
        if (masks.size() == MAX_CACHED_MASKS && !masks.containsKey(state)) {
            masks.clear();
        }
        return masks.computeIfAbsent(state, unused -> findAllowed());
    }

    private BitSet findAllowed() {
        BitSet allowed = vocabulary.trie().readable(automaton(), state);
        for (int token : vocabulary.silent()) {
            byte[] spelling = bytes(token);
            if (endTokens.contains(token)) {
                allowed.set(token, automaton().mayEnd(state));
            } else {
                allowed.set(
                        token,
                        spelling.length == 0 ? automaton().isFreeText(state) : after(spelling) != Automaton.REJECTED);
            }
        }
        return allowed;
    }

    private int after(byte[] bytes) {
        int reached = state;
        for (int i = 0; i < bytes.length && reached != Automaton.REJECTED; i++) {
            reached = automaton().next(reached, Byte.toUnsignedInt(bytes[i]));
        }
        return reached;
    }
}
