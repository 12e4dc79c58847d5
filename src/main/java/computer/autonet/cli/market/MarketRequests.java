package computer.autonet.cli.market;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.service.serve.BatchCompletions;
import java.util.List;
import java.util.Optional;

/** A buyer's side of a market's JSON (docs/inference/market.md). */
public final class MarketRequests {
    public static final int DEFAULT_MAX_TOKENS = 128;

    private MarketRequests() {}

    public static JsonNode chat(String prompt, int maxTokens) {
        return MarketJson.object()
                .put("max_tokens", maxTokens)
                .putPOJO(
                        "messages",
                        List.of(MarketJson.object().put("role", "user").put("content", prompt)));
    }

    /** An upper bound: a token has at least one byte. */
    public static int maxUnits(JsonNode request) {
        if (request.has("prompt") || request.has("messages")) {
            return MarketJson.write(request).size()
                    + BatchCompletions.TEMPLATE_TOKENS
                    + Math.max(
                            0,
                            Math.min(
                                    ExampleSchema.MAX_TOKENS,
                                    request.path("max_tokens").asInt(DEFAULT_MAX_TOKENS)));
        }
        return Math.max(
                1,
                request.properties().stream()
                        .mapToInt(field -> field.getValue().size())
                        .sum());
    }

    /** Empty if it is malformed. */
    public static Optional<JsonNode> answer(PaidAnswer paid) {
        return Optional.of(MarketJson.read(paid.output()))
                .filter(answer -> answer.path("text").isTextual()
                        || answer.path("predictions").isArray());
    }
}
