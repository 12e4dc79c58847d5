package computer.autonet.port.training;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Evaluates models on examples. Results depend only on the arguments. */
public interface ModelEvaluator extends ModelRuntime {
    /** The loss of each example, and the metric over all of them (TRAIN-07). */
    CompletionStage<Trainer.Measured> measure(ModelDefinition model, float[] parameters, Examples examples);

    /** The outputs before the softmax or link, always computed on the CPU. Fails with RECIPE_INVALID if the model has none. */
    default CompletionStage<RawOutputs> outputs(ModelManifest model, float[] parameters, Examples examples) {
        return CompletableFuture.failedFuture(
                TrainingException.recipeInvalid("this trainer gives no raw outputs", "ask another node"));
    }
}
