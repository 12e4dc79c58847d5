package computer.autonet.ml.data.dataset;

import java.util.Locale;

/** What a model predicts. */
public enum LearningTask {
    CLASSIFICATION,
    GENERATION,
    EMBEDDING,
    REGRESSION;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
