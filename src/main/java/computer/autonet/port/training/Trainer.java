package computer.autonet.port.training;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Trains, evaluates and runs models whose parameters are a flat vector. All operations are pure functions; a failed
 * stage carries a {@link TrainingException}. Input arrays must not change until the stage completes; returned arrays
 * belong to the caller.
 */
public interface Trainer {
    /** How many parameters the model has. */
    int parameterCount(ModelDefinition model);

    /** Seeded initial parameters (TRAIN-04). Blocks until a manifest's model is open. */
    float[] initial(ModelDefinition model, long seed);

    /**
     * Trains from {@code base} on {@code examples} as the recipe says.
     *
     * @param watcher called after every segment, on the training thread, with the progress; its answer says whether to stop
     */
    CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher);

    /** Trains without a watcher. */
    default CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples) {
        return train(recipe, base, examples, Watcher.NONE);
    }

    /**
     * Goes on from one point of a run to the next, with the bits of the run itself (TRAIN-06): so a segment can be checked alone.
     *
     * @param from a point before the last
     */
    CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples);

    /** Like {@link #advance}, with the loss of each step if the model reports it. */
    default CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return advance(recipe, from, examples).thenApply(end -> new TrainedSegment(end, new float[0]));
    }

    /** A view of this trainer that fetches frozen weights from {@code source} when it first needs them. */
    default Trainer withBlobs(BlobSource source) {
        return this;
    }

    /** How well the parameters explain the examples (TRAIN-07). */
    CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples);

    /**
     * What the parameters say about inputs of one row each, pixel by pixel from 0 (background) to 1.
     *
     * @param inputs at most {@value #MAX_INPUTS}
     */
    CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs);

    /** For each input, the class probabilities or the one predicted value. */
    default CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return CompletableFuture.failedFuture(
                TrainingException.recipeInvalid("this trainer runs only built-in networks", "ask another node"));
    }

    /**
     * Loads the engine, so that the first real work does not wait for it, and fails with NOT_REPRODUCIBLE where training does not
     * give the bits that it gives elsewhere (TRAIN-08).
     */
    CompletionStage<Void> warmUp();

    /** Loads and checks only what this model needs, including its frozen weights. */
    default CompletionStage<Void> warmUp(ModelDefinition model) {
        return warmUp();
    }

    /**
     * The processor time of one step of this recipe on this machine, with its part of the trace: the shortest of a few. Unlike all
     * else here, it is measured, and differs from one call to the next.
     */
    CompletionStage<Duration> stepTime(TrainingPlan recipe);

    /** The most inputs of one {@link #predict}: more are split by the caller, so that training is not held up. */
    int MAX_INPUTS = 4_096;

    /**
     * The outcome of training.
     *
     * @param parameters the new parameters
     * @param trace of all points of the run (TRAIN-06)
     * @param losses the mean batch loss of each step; empty if the trainer reports none
     */
    record Trained(float[] parameters, Trace trace, float[] losses) {
        public Trained(float[] parameters, Trace trace) {
            this(parameters, trace, new float[0]);
        }
    }

    /**
     * The outcome of a measurement.
     *
     * @param losses what each example costs by the loss that training lowers, in nats, finite, in their order
     * @param accuracy share of examples whose class was predicted, 0 to 1; 0 for regression
     * @param predicted one byte of evidence per example: the low byte of its predicted class, or the folded bits of its output
     * @param metric the value of {@link ExampleSchema#metric}
     */
    record Measured(double[] losses, double accuracy, byte[] predicted, double metric) {
        /** The measurement of a classifier. */
        public Measured(double[] losses, double accuracy, byte[] predicted) {
            this(losses, accuracy, predicted, accuracy);
        }

        /** The mean. */
        public double loss() {
            double sum = 0;
            for (double loss : losses) {
                sum += loss;
            }
            return sum / losses.length;
        }
    }

    /**
     * The outcome of inference.
     *
     * @param probabilities per input, per class
     * @param classes the most probable class of each input
     */
    record Predicted(float[][] probabilities, int[] classes) {}

    /** Follows a training run. */
    interface Watcher {
        /** Follows nothing. */
        Watcher NONE = (point, steps, loss) -> true;

        /**
         * Called on the training thread; keep it short.
         *
         * @param point where the run stands; its arrays change with the next step
         * @param steps steps in all
         * @param loss the last step's loss in nats
         * @return false to stop: the stage then fails with CANCELLED
         */
        boolean reached(TrainingPoint point, int steps, double loss);
    }
}
