package computer.autonet.ml.inference;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.model.bert.SentenceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells a user where the vectors that were asked for differ from what a model's folder declares (KERNEL-12). */
public final class EmbeddingNotes {
    private EmbeddingNotes() {}

    /** The notes and warnings for a batch job. */
    static List<String> of(SentenceSettings declared, EncoderUse use) {
        List<String> notes = new ArrayList<>();
        if (!use.prefixed()) {
            prefixes(declared).ifPresent(prefixes -> notes.add("note: " + prefixes + "; choose one with --prefix"));
        }
        boolean prefixed =
                use.prefixed() || !declared.defaultPrompt().orElse("").isEmpty();
        if (prefixed && !declared.poolsPrompt()) {
            notes.add(
                    "warning: the model leaves a prefix out of its mean (include_prompt), and these vectors include it");
        }
        if (use.normalize() && declared.keepsLengths()) {
            notes.add((declared.dotProduct()
                            ? "warning: the model is compared by dot product, but its"
                            : "note: the model has no Normalize step, but its")
                    + " vectors are scaled to length 1; --no-normalize keeps their lengths");
        }
        if (!use.normalize() && declared.dividesByRoot()) {
            notes.add("warning: the model divides by the square root of a text's length, and these vectors are means");
        }
        return notes;
    }

    /** The notes for a server, whose clients choose the prefixes. */
    public static List<String> forServer(SentenceSettings declared) {
        List<String> notes = new ArrayList<>();
        Optional<String> usual = declared.defaultPrompt().filter(prefix -> !prefix.isEmpty());
        prefixes(declared)
                .ifPresent(prefixes -> notes.add("note: " + prefixes + "; "
                        + usual.map(prefix -> "every text gets its default " + EmbeddingDefaults.quote(prefix))
                                .orElse("clients must add them")));
        if (declared.keepsLengths() && declared.dotProduct()) {
            notes.add(
                    "warning: the model is compared by dot product, but its vectors are scaled to length 1; predict --no-normalize keeps their lengths");
        }
        return notes;
    }

    private static Optional<String> prefixes(SentenceSettings declared) {
        return declared.prompts().isEmpty()
                ? Optional.empty()
                : Optional.of(declared.prompts().entrySet().stream()
                        .map(prompt ->
                                EmbeddingDefaults.quote(prompt.getValue()) + " for " + Cells.quote(prompt.getKey()))
                        .collect(Collectors.joining(", ", "the model declares the prefixes ", "")));
    }
}
