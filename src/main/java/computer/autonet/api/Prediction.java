package computer.autonet.api;

import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.serve.Predictor;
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

    /** Classification: the most probable class. */
    public String label() {
        return classes.get(TrainableModel.mostProbable(probabilities()));
    }

    /** Classification: a new array in the order of {@link Model#classes}. */
    public float[] probabilities() {
        return of(LearningTask.CLASSIFICATION).output().clone();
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

    /** Embedding: the vector, as a new array. */
    public float[] embedding() {
        return of(LearningTask.EMBEDDING).output().clone();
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
            default -> Arrays.toString(result.output());
        };
    }
}
