package computer.autonet.port.training;

import java.util.concurrent.CompletionStage;

/** Evaluates models on examples. Results depend only on the arguments. */
public interface ModelEvaluator extends ModelRuntime {
    /** The loss of each example, and the metric over all of them (TRAIN-07). */
    CompletionStage<Trainer.Measured> measure(ModelDefinition model, float[] parameters, Examples examples);
}
