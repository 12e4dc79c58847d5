package computer.autonet.ml.data.dataset;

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

    /** Whether the label is a number. */
    public boolean isRegression() {
        return this == REGRESSION || this == COUNT || this == AMOUNT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
