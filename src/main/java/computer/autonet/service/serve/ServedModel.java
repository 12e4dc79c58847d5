package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.language.GenerationSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An open model, with the name by which requests select it.
 *
 * @param textHead of a pretrained reranker or text classifier
 * @param ignoresOptionalTools whether a model that cannot call tools answers a chat that merely offers some
 * @param aliases further names that select it
 * @param functions of a local model, by the endpoints that take batches
 * @param views present if its answers are bought; gives the model for one request
 */
public record ServedModel(
        String name,
        Optional<CompletionModel> generator,
        Optional<EmbeddingModel> embeddings,
        Optional<PredictionModel> predictions,
        Optional<ServedTextHead> textHead,
        boolean ignoresOptionalTools,
        List<String> aliases,
        Optional<Function<BuyingRequest, ServedModel>> views,
        Map<String, LoadedFunction> functions)
        implements AutoCloseable {
    public ServedModel(
            String name,
            Optional<CompletionModel> generator,
            Optional<EmbeddingModel> embeddings,
            Optional<PredictionModel> predictions) {
        this(name, generator, embeddings, predictions, Optional.empty(), false, List.of(), Optional.empty(), Map.of());
    }

    static ServedModel of(String name, CompletionModel generator) {
        return new ServedModel(name, Optional.of(generator), Optional.empty(), Optional.empty());
    }

    static ServedModel of(String name, PredictionModel predictions) {
        return new ServedModel(name, Optional.empty(), Optional.empty(), Optional.of(predictions));
    }

    static ServedModel of(String name, Optional<EmbeddingModel> embeddings, Optional<ServedTextHead> head) {
        return new ServedModel(
                name,
                Optional.empty(),
                embeddings,
                head.map(ServedTextHead::predictions),
                head,
                false,
                List.of(),
                Optional.empty(),
                Map.of());
    }

    /** All views share their tokenizer, so only the result is closed. */
    static ServedModel bought(Function<BuyingRequest, ServedModel> views) {
        return views.apply(BuyingRequest.DETACHED).with(false, List.of(), Optional.of(views));
    }

    private ServedModel with(
            boolean ignoring, List<String> others, Optional<Function<BuyingRequest, ServedModel>> viewer) {
        return new ServedModel(name, generator, embeddings, predictions, textHead, ignoring, others, viewer, functions);
    }

    /** Adds the function behind some of its endpoints. */
    ServedModel withFunction(LoadedFunction function, String... paths) {
        Map<String, LoadedFunction> all = new HashMap<>(functions);
        Stream.of(paths).forEach(path -> all.put(path, function));
        return new ServedModel(
                name, generator, embeddings, predictions, textHead, ignoresOptionalTools, aliases, views, all);
    }

    /** The model that a request names. Throws an {@link ApiError}. */
    public static ServedModel find(List<ServedModel> models, Optional<String> name) {
        return ApiRoutes.find(models, name);
    }

    /** The endpoints that take batches. */
    public List<String> batchEndpoints() {
        return endpoints().stream()
                .filter(path -> !path.equals(ApiRoutes.PREDICT))
                .toList();
    }

    /** What a batch line gets for the settings that it omits. Empty unless the model generates. */
    public Optional<GenerationSettings> batchDefaults(String endpoint, long seed) {
        return generator.map(model -> new GenerationSettings(
                endpoint.equals(ApiRoutes.COMPLETIONS) ? model.defaultTextTokens() : BoughtCompletionModel.FIRST_TOKENS,
                model.defaultTemperature(),
                model.defaultTopP(),
                seed,
                List.of(),
                0));
    }

    /** Throws an {@link ApiError} for a batch line whose texts a live request could not have, because a job would cut them. */
    public void requireWholeTexts(String endpoint, JsonNode body) {
        if (endpoint.equals(ApiRoutes.EMBEDDINGS)) {
            EmbeddingModel encoder = require(embeddings);
            encoder.requireWhole(EmbeddingRequest.ofBatchLine(body, encoder.width()).texts().stream()
                    .map(encoder.defaults().prefix()::concat)
                    .toList());
        } else if (endpoint.equals(ApiRoutes.RERANK)) {
            var unused = require(reranker()).pairs(RerankRequest.ofBatchLine(body), ServedTextHead.Cuts.NONE);
        }
    }

    public ServedModel ignoringOptionalTools() {
        return with(true, aliases, views);
    }

    public ServedModel withAliases(List<String> others) {
        return with(ignoresOptionalTools, others, views);
    }

    /** Whether a request for this name selects it. */
    public boolean answersTo(String wanted) {
        return name.equals(wanted) || aliases.contains(wanted);
    }

    ServedModel forRequest(BuyingRequest request) {
        return views.map(view -> view.apply(request).with(ignoresOptionalTools, aliases, views))
                .orElse(this);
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
