package computer.autonet.port.training;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs trained models on new inputs. Results depend only on the arguments. */
public interface ModelPredictor extends ModelRuntime {
    /** The most inputs of one {@link #predict}. Callers split larger batches, so that training is not held up. */
    int MAX_INPUTS = 4_096;

    /**
     * Classifies grey images, each given as one row of pixels from 0 (background) to 1.
     *
     * @param inputs at most {@value #MAX_INPUTS}
     */
    CompletionStage<Trainer.Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs);

    /** For each input, the class probabilities or the one predicted value. */
    default CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return CompletableFuture.failedFuture(
                TrainingException.recipeInvalid("this trainer runs only built-in networks", "ask another node"));
    }

    /** A view that fetches frozen weights from {@code source} when it first needs them. */
    ModelPredictor withBlobs(BlobSource source);
}
