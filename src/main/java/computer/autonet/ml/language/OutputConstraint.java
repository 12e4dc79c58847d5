package computer.autonet.ml.language;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.port.language.GenerationException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Keeps one generation on the way to one of a list of texts. An empty list allows any text. */
final class OutputConstraint {
    /** Finite, as the sampler requires, and low enough that the token is never drawn. */
    private static final float EXCLUDED = -1e6f;

    private final IntFunction<byte[]> tokenBytes;

    /** The unwritten ends of the texts that are still possible, with one character per UTF-8 byte. */
    private NavigableSet<String> remainders = new TreeSet<>();

    OutputConstraint(List<String> texts, IntFunction<byte[]> tokenBytes) {
        this.tokenBytes = tokenBytes;
        texts.forEach(text -> remainders.add(new String(text.getBytes(UTF_8), StandardCharsets.ISO_8859_1)));
    }

    private String spelling(int token) {
        return new String(tokenBytes.apply(token), StandardCharsets.ISO_8859_1);
    }

    private boolean allows(int token) {
        String spelling = spelling(token);
        String next = remainders.ceiling(spelling);
        return !spelling.isEmpty() && next != null && next.startsWith(spelling);
    }

    /** Excludes the tokens that continue none of the texts. */
    void mask(float[] logits) {
        for (int token = 0; !remainders.isEmpty() && token < logits.length; token++) {
            logits[token] = allows(token) ? logits[token] : EXCLUDED;
        }
    }

    /** Takes the chosen token, and returns whether it completes a text. */
    boolean advance(int token) {
        if (!remainders.isEmpty() && !allows(token)) {
            throw new GenerationException(
                    GenerationException.Reason.MODEL_UNSUPPORTED,
                    "the model's vocabulary cannot spell the required text",
                    "allow other values");
        }
        String spelling = spelling(token);
        remainders = remainders.stream()
                .filter(text -> text.startsWith(spelling))
                .map(text -> text.substring(spelling.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        return remainders.contains("");
    }
}
