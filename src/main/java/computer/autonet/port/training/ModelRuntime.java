package computer.autonet.port.training;

import java.util.concurrent.CompletionStage;

/**
 * Prepares this machine to run models whose parameters are a flat vector.
 *
 * <p>Here and in all subinterfaces, a failed stage carries a {@link TrainingException}. Input arrays must not change until the
 * stage completes; returned arrays belong to the caller.
 */
public interface ModelRuntime {
    /** The length of the model's parameter vector. */
    int parameterCount(ModelDefinition model);

    /** Loads the engine ahead of its first use. Fails with NOT_REPRODUCIBLE if its results differ from other machines' (TRAIN-08). */
    CompletionStage<Void> warmUp();

    /** Loads and checks only what this model needs, including its frozen weights. */
    default CompletionStage<Void> warmUp(ModelDefinition model) {
        return warmUp();
    }
}
