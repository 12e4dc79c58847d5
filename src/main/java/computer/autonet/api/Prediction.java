package computer.autonet.api;

import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.TagSets;
import computer.autonet.service.predict.Predictor;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** A model's result for one input. A method for another {@link Model#task} throws {@link IllegalStateException}. */
public final class Prediction {
    private final Predictor.Result result;
    private final LearningTask task;
    private final List<String> classes;

    Prediction(Predictor.Result result, LearningTask task, List<String> classes) {
        this.result = result;
        this.task = task;
        this.classes = classes;
    }

    /** The line of a table or the number of a row in memory, from 1; or the name of an image. */
    public String origin() {
        return result.origin();
    }

    /** The cells of the columns in {@link PredictOptions#keep}, in that order. */
    public Map<String, String> kept() {
        return Collections.unmodifiableMap(result.kept());
    }

    /** What the model did not read of this row, such as an unknown category or the end of a long text. The answer may then be wrong. */
    public Optional<String> warning() {
        return result.warning().filter(text -> !text.isEmpty());
    }

    /** Whether any row of the same input has a {@link #warning}, so that a writer can choose its columns at the first row. */
    public boolean inputHasWarnings() {
        return result.warning().isPresent();
    }

    /** Classification: the most probable class, or the one that {@link PredictOptions#threshold} selects. */
    public String label() {
        return result.details().label(of(LearningTask.CLASSIFICATION).output(), classes);
    }

    /** Classification and tags: a new array in the order of {@link Model#classes}. */
    public float[] probabilities() {
        return (task == LearningTask.TAGS ? result : of(LearningTask.CLASSIFICATION))
                .output()
                .clone();
    }

    /** Tags: those with a probability above one half, or above {@link PredictOptions#threshold}. */
    public List<String> tags() {
        return result.details().tags(of(LearningTask.TAGS).output(), classes);
    }

    /** Tags: the input's own, if it has a label. */
    public Optional<List<String>> trueTags() {
        return Optional.of(of(LearningTask.TAGS).truth())
                .filter(truth -> !truth.isEmpty())
                .map(TagSets::split);
    }

    /** Classification: the input's own label, or the name of an image's folder. It need not be one of the classes. */
    public Optional<String> trueLabel() {
        return Optional.of(of(LearningTask.CLASSIFICATION).truth()).filter(label -> !label.isEmpty());
    }

    /** Regression: the predicted value in the label's unit. It is a {@code BigDecimal} if a {@code Float} would lose digits. */
    public Number value() {
        return number().predicted();
    }

    /** Regression: the input's own label, in the precision of {@link #value}. */
    public Optional<Number> trueValue() {
        return number().truth();
    }

    /** Regression: the input's own label minus the predicted value. */
    public OptionalDouble residual() {
        return number().residual();
    }

    /** Regression with {@link PredictOptions#interval}: the lower end, in the precision of {@link #value}. */
    public Number low() {
        return interval().low();
    }

    /** Regression with {@link PredictOptions#interval}: the upper end. */
    public Number high() {
        return interval().high();
    }

    /** One for a regression or two classes, otherwise one for each of {@link Model#classes}. Empty without {@link PredictOptions#explain}. */
    public List<Explanation> explanations() {
        return result.details().explanations().stream()
                .map(score -> new Explanation(score.label(), score.base(), score.byColumn()))
                .toList();
    }

    /** Embedding: the vector, as a new array. */
    public float[] embedding() {
        return of(LearningTask.EMBEDDING).output().clone();
    }

    private PredictionDetails.Bounds interval() {
        return result.details()
                .interval()
                .orElseThrow(() -> new IllegalStateException("the options ask for no interval"));
    }

    private Predictor.Value number() {
        return of(LearningTask.REGRESSION).value().orElseThrow();
    }

    private Predictor.Result of(LearningTask needed) {
        if (task != needed) {
            throw new IllegalStateException("the model's task is " + task + ", not " + needed);
        }
        return result;
    }

    @Override
    public String toString() {
        return switch (task) {
            case CLASSIFICATION -> label();
            case REGRESSION -> value().toString();
            case TAGS -> tags().toString();
            default -> Arrays.toString(result.output());
        };
    }
}
