package computer.autonet.service.train;

import java.nio.file.Path;
import java.util.Locale;

/** The files that a training may read. A record has their digests, and the user of {@code verify} supplies their paths. */
public enum InputRole {
    DATA("training data"),
    ENVIRONMENT("an environment"),
    VALIDATION("separate validation data"),
    TEST("separate test data"),
    PROBE("labelled images for a probe"),
    REWARD("a reward program"),
    FROM("an earlier model"),
    BASE("a base model from a local file or folder");

    private final String description;

    InputRole(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** The name in a record. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The flag of {@code verify}. An environment takes the place of the data. */
    public String flag() {
        return "--" + (this == ENVIRONMENT ? DATA : this).label();
    }

    /** The settings with this input at {@code path}. An absolute path is never taken for a keyword. */
    public TrainSettings addTo(TrainSettings settings, Path path) {
        return switch (this) {
            case DATA -> settings.with(TrainOption.DATA, path);
            case ENVIRONMENT -> settings.with(TrainOption.ENVIRONMENT, path);
            case VALIDATION -> settings.with(TrainOption.VALIDATION, path);
            case TEST -> settings.with(TrainOption.TEST, path);
            case PROBE -> settings.with(TrainOption.PROBE, path);
            case REWARD ->
                settings.with(TrainOption.REWARD, path.toAbsolutePath().toString());
            case FROM -> settings.with(TrainOption.FROM, path);
            case BASE -> settings.with(TrainOption.MODEL, path.toAbsolutePath().toString());
        };
    }
}
