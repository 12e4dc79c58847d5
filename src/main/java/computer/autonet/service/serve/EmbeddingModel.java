package computer.autonet.service.serve;

import java.util.List;

/** A text encoder behind {@code /v1/embeddings}. */
interface EmbeddingModel extends AutoCloseable {
    /** One embedding per text, and the number of tokens in all texts. */
    record Result(List<float[]> embeddings, int tokens) {}

    /** {@code beforeBatch} may throw to cancel the rest. */
    Result embed(List<String> texts, Runnable beforeBatch);

    @Override
    default void close() {}
}
