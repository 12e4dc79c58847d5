package computer.autonet.ml.folder;

import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.HubName;
import computer.autonet.port.training.SavedModel;
import java.util.Optional;
import java.util.regex.Pattern;

/** The YAML block at the top of a card, which the Hugging Face Hub reads and its editor rewrites. An owner may change it (PROV-02). */
final class CardMetadata {
    private static final String FENCE = "---\n";

    /** Ends at the first line that any reader might take for the closing fence, so that it can hide no visible text. */
    private static final Pattern BLOCK =
            Pattern.compile("\\A---\n(?>.*?^ *+(?:---|[.]{3})) *+\n++", Pattern.DOTALL | Pattern.MULTILINE);

    private CardMetadata() {}

    /** It has no scores, because nothing would protect them. */
    static String of(SavedModel model, Optional<String> baseModel) {
        Preprocessing preprocessing = Preprocessing.from(model.preprocessing());
        Optional<String> adapted = preprocessing.input() instanceof Preprocessing.CorpusInput corpus
                ? Optional.of(corpus.baseModel())
                : Optional.empty();
        return FENCE
                + "library_name: " + (adapted.isPresent() ? "peft" : "autonet") + "\n"
                + "pipeline_tag: " + pipeline(preprocessing) + "\n"
                + baseModel
                        .or(() -> adapted)
                        .flatMap(HubName::parse)
                        .map(name -> "base_model: \"" + name.repository() + "\"\n")
                        .orElse("")
                + "tags:\n- autonet\n"
                + (preprocessing.task() == LearningTask.TAGS ? "- multi-label\n" : "")
                + FENCE + "\n";
    }

    /** The Hub has a regression task only for tables. */
    private static String pipeline(Preprocessing preprocessing) {
        LearningTask task = preprocessing.task();
        if (task == LearningTask.GENERATION) {
            return "text-generation";
        }
        if (preprocessing.input() instanceof Preprocessing.ImageInput) {
            return task == LearningTask.EMBEDDING ? "image-feature-extraction" : "image-classification";
        }
        if (preprocessing.input().textPart().isPresent()) {
            return "text-classification";
        }
        return task == LearningTask.REGRESSION ? "tabular-regression" : "tabular-classification";
    }

    /** The card without its metadata. */
    static String body(String card) {
        return BLOCK.matcher(card).replaceFirst("");
    }
}
