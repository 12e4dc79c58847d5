package computer.autonet.port.market;

import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a function computes from a pretrained encoder's states, if it is not the unit-length embedding (FUNC-07). */
public enum PretrainedHead {
    /** Classifies or scores a text, or a pair of texts. */
    SEQUENCE,

    /** Classifies each token. */
    TOKEN,

    /** Classifies an image, or gives its features if the model has no classes. */
    IMAGE,

    /** Embeds a text without scaling the vector. */
    POOLING;

    /** No family knows this setting, so a manifest that has it cannot be trained. */
    public static final String SETTING = "pretrained_head";

    /** @throws TrainingException RECIPE_INVALID if the manifest names an unknown one */
    public static Optional<PretrainedHead> of(ModelManifest manifest) {
        return Optional.ofNullable(manifest.settings().get(SETTING))
                .map(name -> Stream.of(values())
                        .filter(head -> head.toString().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new TrainingException(
                                TrainingException.Reason.RECIPE_INVALID,
                                "the model's head is unknown",
                                "upgrade Autonet")));
    }

    public ModelManifest apply(ModelManifest manifest) {
        return manifest.withSetting(SETTING, toString());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
