package computer.autonet.ml.data.dataset;

import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.ExampleSchema;
import java.util.Locale;

/** What a model predicts. */
public enum LearningTask {
    CLASSIFICATION,
    GENERATION,
    EMBEDDING,
    REGRESSION,
    /** A regression with the Poisson loss. */
    COUNT,
    /** A regression with the gamma loss, or with the Tweedie loss if a label is 0. */
    AMOUNT,
    /** Multi-label classification. */
    TAGS;

    /** Whether it asks for counts, amounts or tags, and a model with this target learned something else. */
    public boolean contradicts(ExampleSchema.Target target) {
        Distribution learned =
                target instanceof ExampleSchema.Regression number ? number.distribution() : Distribution.NORMAL;
        return switch (this) {
            case COUNT -> learned != Distribution.POISSON;
            case AMOUNT -> learned != Distribution.GAMMA && learned != Distribution.TWEEDIE;
            case TAGS -> !(target instanceof ExampleSchema.Tags);
            default -> false;
        };
    }

    /** Whether the label is a number. */
    public boolean isRegression() {
        return this == REGRESSION || this == COUNT || this == AMOUNT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
