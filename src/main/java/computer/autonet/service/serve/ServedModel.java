package computer.autonet.service.serve;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An open model, with the name by which requests select it.
 *
 * @param textHead of a pretrained reranker or text classifier
 * @param ignoresOptionalTools whether a model that cannot call tools answers a chat that merely offers some
 */
public record ServedModel(
        String name,
        Optional<CompletionModel> generator,
        Optional<EmbeddingModel> embeddings,
        Optional<PredictionModel> predictions,
        Optional<ServedTextHead> textHead,
        boolean ignoresOptionalTools)
        implements AutoCloseable {
    public ServedModel(
            String name,
            Optional<CompletionModel> generator,
            Optional<EmbeddingModel> embeddings,
            Optional<PredictionModel> predictions) {
        this(name, generator, embeddings, predictions, Optional.empty(), false);
    }

    static ServedModel of(String name, CompletionModel generator) {
        return new ServedModel(name, Optional.of(generator), Optional.empty(), Optional.empty());
    }

    static ServedModel of(String name, PredictionModel predictions) {
        return new ServedModel(name, Optional.empty(), Optional.empty(), Optional.of(predictions));
    }

    public ServedModel ignoringOptionalTools() {
        return new ServedModel(name, generator, embeddings, predictions, textHead, true);
    }

    /** The paths at which it answers. */
    public List<String> endpoints() {
        return Stream.of(
                        generator.filter(CompletionModel::hasChatTemplate).map(any -> ApiRoutes.CHAT),
                        generator.map(any -> ApiRoutes.COMPLETIONS),
                        generator.filter(CompletionModel::hasChatTemplate).map(any -> ApiRoutes.RESPONSES),
                        embeddings.map(any -> ApiRoutes.EMBEDDINGS),
                        reranker().map(any -> ApiRoutes.RERANK),
                        predictions.map(any -> ApiRoutes.PREDICT))
                .flatMap(Optional::stream)
                .toList();
    }

    Optional<ServedTextHead> reranker() {
        return textHead.filter(ServedTextHead::reranks);
    }

    <T> T require(Optional<T> capability) {
        return capability.orElseThrow(() -> new ApiError(
                400,
                "model_not_supported",
                "model",
                "the model " + ApiError.quote(name) + " does not support this endpoint; use "
                        + String.join(" or ", endpoints())));
    }

    @Override
    public void close() {
        generator.ifPresent(CompletionModel::close);
        embeddings.ifPresent(EmbeddingModel::close);
        textHead.ifPresent(ServedTextHead::close);
    }
}
