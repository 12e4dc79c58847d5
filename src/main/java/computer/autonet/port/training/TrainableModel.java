package computer.autonet.port.training;

import computer.autonet.protocol.learning.Parameters;
import java.util.List;
import java.util.Optional;

/**
 * An opened manifest. Its methods block, change none of their arguments, and give the same bits on every machine. One thread calls
 * them at a time, with parameters and examples that match the manifest.
 */
public interface TrainableModel {
    /** A named, row-major part of the flat parameter vector. */
    record TensorShape(String name, List<Integer> shape) {
        public TensorShape {
            shape = List.copyOf(shape);
        }

        public int size() {
            return shape.stream().reduce(1, Math::multiplyExact);
        }
    }

    /** The trainable tensors, in the order of the parameter vector. */
    List<TensorShape> tensors();

    /** Seeded initial parameters. */
    float[] initial(long seed);

    /** Parameters for timing (WORK-25). Override this if the model skips work while its parameters are the initial ones. */
    default float[] timingParameters() {
        return initial(0);
    }

    /** Throws PARAMETERS_MISMATCH if a vector of the right size is no model, such as trees with a cycle. */
    default void validate(Parameters parameters) {}

    /** Trains up to step {@link TrainingPlan#nextPoint}. The caller checks the result for divergence. */
    TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples);

    /** Per-example losses, the schema's metric and evidence of the outputs. */
    Trainer.Measured evaluate(float[] parameters, EncodedExamples examples);

    /** For each example, the class probabilities, the embedding, or the one predicted value in its original unit. Targets are ignored. */
    float[][] predict(float[] parameters, EncodedExamples inputs);

    /** The outputs before the softmax or link. Throws RECIPE_INVALID unless the model predicts a label. */
    default RawOutputs outputs(float[] parameters, EncodedExamples examples) {
        throw TrainingException.recipeInvalid("this model gives no raw outputs", "use trees or mlp");
    }

    /** The class with the highest probability; the first in a tie. */
    static int mostProbable(float[] probabilities) {
        int best = 0;
        for (int i = 1; i < probabilities.length; i++) {
            best = probabilities[i] > probabilities[best] ? i : best;
        }
        return best;
    }

    /** The model as an ONNX file, if its family has such an export. */
    Optional<byte[]> toOnnx(float[] parameters);

    /** Whether {@link #advance} may run on several threads at once, and beside the other methods. */
    default boolean trainsConcurrently() {
        return false;
    }
}
