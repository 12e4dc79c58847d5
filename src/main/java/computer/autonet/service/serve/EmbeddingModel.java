package computer.autonet.service.serve;

import computer.autonet.ml.inference.EmbeddingDefaults;
import java.util.List;

/** A text encoder behind {@code /v1/embeddings}. */
interface EmbeddingModel extends AutoCloseable {
    /** One embedding per text, and the number of tokens in all texts. */
    record Result(List<float[]> embeddings, int tokens) {}

    /** {@code beforeBatch} may throw to cancel the rest. */
    Result embed(List<String> texts, Runnable beforeBatch);

    /** Refuses the texts that {@link #embed} would refuse for their length. */
    void requireWhole(List<String> texts);

    /** The length of a vector. */
    int width();

    /** Whether the vectors have length 1. */
    default boolean normalizes() {
        return true;
    }

    /** What the endpoint applies to the texts and their vectors. */
    default EmbeddingDefaults defaults() {
        return EmbeddingDefaults.NONE;
    }

    @Override
    default void close() {}
}
