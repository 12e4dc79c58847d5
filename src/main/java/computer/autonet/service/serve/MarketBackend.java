package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Amount;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.predict.PaidPredictions;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RemoteModel;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Buys the server's answers on one tab.
 *
 * @param round 0 for the best on offer
 */
public record MarketBackend(MarketBuyer buyer, int round, Optional<Amount> maxPrice) {

    private PaidAnswer ask(byte[] request, int units) {
        return buyer.ask(request, units, round, maxPrice);
    }

    /** Buys an answer and parses it. {@code parser} throws an IllegalArgumentException if the provider's JSON is malformed. */
    <T> T buy(JsonNode request, int units, Function<JsonNode, T> parser) {
        return withApiErrors(() -> {
            PaidAnswer answer = ask(MarketJson.write(request).toArray(), units);
            try {
                return parser.apply(MarketJson.read(answer.output()));
            } catch (IllegalArgumentException malformed) {
                throw buyer.reject(answer.provider(), answer.request());
            }
        });
    }

    /** Only the model's preprocessing files are downloaded. */
    public ServedModel model(String name, RemoteModel published, ServedTexts texts) {
        ModelDefinition definition = RemoteModel.definition(published.model());
        var paid = new PaidPredictions(definition, buyer, this::ask);
        if (!(definition instanceof ModelManifest manifest)) {
            return ServedModel.of(
                    name,
                    PredictionModel.of((ModelSpec) definition, pixels -> withApiErrors(() -> paid.predict(pixels))));
        }
        if (LanguageModels.generatesText(manifest)) {
            return ServedModel.of(name, new PaidCompletionModel(this));
        }
        var predictor = new Predictor(
                manifest,
                published.predictor(manifest).preprocessing(),
                inputs -> withApiErrors(() -> paid.predict(inputs)));
        boolean embeds = manifest.family().equals(new BertFamily().name())
                && manifest.schema().input().featurePart().isEmpty()
                && predictor.preprocessing().containsKey(ModelHub.TOKENIZER);
        return new ServedModel(
                name,
                Optional.empty(),
                embeds
                        ? Optional.of(new PaidEmbeddingModel(
                                this,
                                Backbones.tokenLimit(Backbones.of(manifest)),
                                Backbones.of(manifest).width(),
                                new SentenceTokenizer(
                                        predictor.preprocessing(), Backbones.maxTokens(Backbones.of(manifest))),
                                texts))
                        : Optional.empty(),
                Optional.of(PredictionModel.of(predictor)));
    }

    private static <T> T withApiErrors(Supplier<T> purchase) {
        try {
            return purchase.get();
        } catch (UnreachableException e) {
            throw new ApiError(
                    502, "outcome_unknown", null, "the gateway does not answer; the request may have been charged");
        } catch (RefusedException e) {
            String message = e.detail() + "; " + e.remedy();
            throw switch (e.code()) {
                case "CONTEXT_EXCEEDED" -> ApiError.contextExceeded(null, message);
                case "INPUT_INVALID", "SETTINGS_INVALID", "PROMPT_INVALID" ->
                    new ApiError(400, "invalid_value", null, message);
                case "MODEL_UNSUPPORTED" -> new ApiError(400, "model_not_supported", "model", message);
                case "INSUFFICIENT_FUNDS", "NO_SUCH_LOCK" ->
                    new ApiError(
                            402,
                            "insufficient_quota",
                            null,
                            e.detail() + "; ask for less, or restart the server with a new --budget");
                case "TOO_LARGE" -> new ApiError(413, "request_too_large", null, message);
                case "NO_CAPACITY", "FULL" -> new ApiError(429, "rate_limit_exceeded", null, message);
                case "ANSWER_INVALID", "OUTCOME_UNKNOWN" ->
                    new ApiError(502, e.code().toLowerCase(Locale.ROOT), null, message);
                default -> new ApiError(503, "no_provider", null, message);
            };
        }
    }
}
