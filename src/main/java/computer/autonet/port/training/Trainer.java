package computer.autonet.port.training;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** All jobs that a node or worker runs on models. Code that needs one job depends on that job's interface. */
public interface Trainer extends TrainingRunner, ModelEvaluator, ModelPredictor, StepTimer {
    @Override
    default Trainer withBlobs(BlobSource source) {
        return this;
    }

    /** Present if this trainer was given a device that can run the model, even after that device has failed. */
    default Optional<CpuReference> reference(ModelDefinition model) {
        return Optional.empty();
    }

    /** Refuses a model that this trainer's device should run and cannot hold (DEVICE-01). Reads no weights. */
    default void requireDeviceRoom(ModelDefinition model) {
        reference(model).map(CpuReference::requireRoom).ifPresent(Runnable::run);
    }

    /** Runs {@code work} on the training thread, with the open model of a manifest whose target is {@link ExampleSchema.Reward}. */
    default <T> CompletionStage<T> withEnvironment(ModelManifest model, Function<EnvironmentModel, T> work) {
        return CompletableFuture.failedFuture(new TrainingException(
                TrainingException.Reason.ENGINE_UNAVAILABLE, "this trainer runs no environments", "use another"));
    }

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
         * Called on the training thread; keep it short. If a device fails, the run starts again from its first point.
         *
         * @param point where the run stands; its arrays change with the next step
         * @param steps steps in all
         * @param loss the last step's loss in nats
         * @return false to stop: the stage then fails with CANCELLED
         */
        boolean reached(TrainingPoint point, int steps, double loss);
    }
}
