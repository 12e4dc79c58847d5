package computer.autonet.ml.selection;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.jepa.ConvJepaFamily;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.training.ModelDesigner;
import java.util.Optional;

/**
 * What {@code --model auto} stands for. A command gives the same model on every machine.
 *
 * @param model the equivalent value of {@code --model}
 */
public record AutoModel(String model, String description, Optional<Download> download) {
    public static final String NAME = "auto";

    private static final String LANGUAGE_MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";
    private static final String LOCAL_COPY = "give --model a folder that holds a copy";

    /** A pretrained model, and what to do without it. */
    record Download(String name, String offline) {}

    public static boolean isChosen(ModelDesigner.Choice choice) {
        return choice.model().equals(Optional.of(NAME));
    }

    static AutoModel of(DataKind kind) {
        return switch (kind) {
            case TABLE -> new AutoModel(TreesFamily.NAME, "gradient-boosted trees, for a table", Optional.empty());
            case IDX_IMAGES -> new AutoModel("cnn", "cnn, for small grey images", Optional.empty());
            case UNLABELLED_IMAGES -> encoder(ConvJepaFamily.NAME);
            case PHOTOS ->
                pretrained(
                        VisionFamily.NAME,
                        PretrainedBackbone.DEFAULT,
                        "with a trained head, for photos",
                        "use --model cnn, or " + LOCAL_COPY);
            case TABLE_WITH_TEXT ->
                pretrained(
                        "bert",
                        PretrainedModel.DEFAULT,
                        "with a trained head, for the text and any other columns",
                        "leave out --text to train trees on the other columns, or " + LOCAL_COPY
                                + " to learn from the text alone");
            case CORPUS -> pretrained(LANGUAGE_MODEL, LANGUAGE_MODEL, "with LoRA, for text or chats", LOCAL_COPY);
        };
    }

    /** The choice of the release with that revision, whose runs and records keep it. */
    static AutoModel of(DataKind kind, ReaderRevision revision) {
        return kind == DataKind.UNLABELLED_IMAGES && !revision.has(ReaderFeature.CONV_JEPA_DEFAULT)
                ? encoder(JepaFamily.NAME)
                : of(kind);
    }

    private static AutoModel encoder(String family) {
        return new AutoModel(family, family + ", which learns embeddings of images without classes", Optional.empty());
    }

    /** The choice for a table with text in other languages than English. */
    static AutoModel multilingual() {
        return pretrained(
                PretrainedModel.MULTILINGUAL,
                PretrainedModel.MULTILINGUAL,
                "with a trained head, for text that is not English",
                "use --model bert for the English encoder, or " + LOCAL_COPY);
    }

    private static AutoModel pretrained(String model, String name, String use, String offline) {
        return new AutoModel(model, name + " " + use, Optional.of(new Download(name, offline)));
    }

    /** The choice for a table where trees cannot be used. */
    static AutoModel insteadOfTrees(String reason) {
        return new AutoModel("mlp", "mlp, because " + reason, Optional.empty());
    }

    /** The line for a user who named no model; empty if {@code auto} would train the same one. */
    static Optional<String> suggestion(DataKind kind, boolean hasUnreadColumns) {
        Optional<String> gain = switch (kind) {
            case TABLE -> Optional.of("trains gradient-boosted trees, which are usually more accurate");
            case PHOTOS -> Optional.of("starts from a pretrained model, which is usually more accurate");
            case TABLE_WITH_TEXT ->
                Optional.of("also learns from the other columns").filter(text -> hasUnreadColumns);
            case CORPUS, IDX_IMAGES, UNLABELLED_IMAGES -> Optional.empty();
        };
        return gain.map(text -> "tip        --model auto " + text);
    }

    /** Whether the error is a failure to fetch this choice's pretrained model. */
    boolean isUnavailable(DataException error) {
        return download.isPresent()
                && (error.reason() == DataException.Reason.DOWNLOAD_FAILED
                        || error.reason() == DataException.Reason.MODEL_NOT_FOUND);
    }

    /** Adds the model's name and what works offline to a failed download. Other errors stay as they are. */
    DataException explain(DataException error) {
        if (!isUnavailable(error)) {
            return error;
        }
        return new DataException(
                error.reason(),
                "could not fetch " + download.get().name() + ": " + error.problem(),
                "try again online, or set HF_ENDPOINT to a mirror; offline, "
                        + download.get().offline(),
                error);
    }
}
