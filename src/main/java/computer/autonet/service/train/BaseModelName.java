package computer.autonet.service.train;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.HubName;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.ml.selection.AutoModel;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tells the values of {@code --model} apart: a keyword, a name on the Hub, or a path, which no record may hold (PROV-05). */
public final class BaseModelName {
    private static final String PACKAGE_URL = "pkg:huggingface/";

    private BaseModelName() {}

    /** Whether the text can be a keyword or a name on the Hub. */
    public static boolean isName(String text) {
        return ModelHub.isName(text) && !text.toLowerCase(Locale.ROOT).endsWith(".onnx");
    }

    private static boolean isKeyword(String name, TrainSettings settings) {
        return !settings.hasRewards()
                && (name.equals(AutoModel.NAME)
                        || ModelFamily.installed().stream()
                                .anyMatch(family -> family.name().equals(name)));
    }

    /** Whether {@code train} would read the value as a path in the working directory. */
    public static boolean isLocal(TrainSettings settings) {
        return settings.find(TrainOption.MODEL)
                .filter(name ->
                        !isKeyword(name, settings) && PathNames.existing(name).isPresent())
                .isPresent();
    }

    /** Whether the value names local weights, or a repository that the Hub does not show to everybody. */
    static boolean mayBePrivate(TrainSettings settings) {
        return isLocal(settings)
                || settings.find(TrainOption.MODEL)
                        .filter(name -> !isKeyword(name, settings))
                        .filter(new ModelHub(System.getenv(), note -> {})::mayBePrivate)
                        .isPresent();
    }

    /** The package URL of a new model's pretrained base; empty if that came from a local file or folder. */
    public static Optional<String> uri(TrainSettings settings, SavedModel initial) {
        return settings.find(TrainOption.MODEL)
                .filter(name -> !isKeyword(name, settings))
                .or(() -> chosenFor(initial))
                .filter(name -> !isLocal(settings) && isName(name) && !PathNames.isFolder(name))
                .map(name ->
                        PACKAGE_URL + HubName.parse(name).map(HubName::escaped).orElse(name));
    }

    private static Optional<String> chosenFor(SavedModel initial) {
        if (Preprocessing.from(initial.preprocessing()).input() instanceof Preprocessing.CorpusInput corpus) {
            return Optional.of(corpus.baseModel());
        }
        return Optional.ofNullable(Map.of(
                        "bert",
                        PretrainedModel.chosenFor(initial.manifest().schema()),
                        VisionFamily.NAME,
                        PretrainedBackbone.DEFAULT)
                .get(initial.manifest().family()));
    }
}
