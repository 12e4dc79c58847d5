package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.training.ExampleSchema;
import java.util.Base64;
import java.util.List;

/** Buys text from a market. A provider answers in one piece, so a stream begins when the text is complete. */
record PaidCompletionModel(MarketBackend market) implements CompletionModel {
    /** A request reserves its whole token limit from the budget, and must be answered within the market's deadline. */
    private static final int DEFAULT_CHAT_TOKENS = 256;

    /** Providers decline a chat, free of charge, if the model has no template. */
    @Override
    public boolean hasChatTemplate() {
        return true;
    }

    @Override
    public int defaultChatTokens() {
        return DEFAULT_CHAT_TOKENS;
    }

    @Override
    public Prompt chat(List<ChatTurn> turns) {
        return prompt(MarketJson.object().putPOJO("messages", turns));
    }

    @Override
    public Prompt text(String text) {
        return prompt(MarketJson.object().put("prompt", text));
    }

    @Override
    public Prompt tokens(int[] ids) {
        throw ApiError.invalid("prompt", "text when answers are bought from a market");
    }

    private Prompt prompt(ObjectNode prompt) {
        return (settings, logprobs, cancelled, listener) -> {
            refuse(settings.adjustments(), settings.controls());
            ObjectNode request = prompt.deepCopy()
                    .put("max_tokens", settings.maxTokens())
                    .put("temperature", settings.temperature())
                    .put("top_p", settings.topP())
                    .put("seed", settings.seed())
                    .putPOJO("stop", settings.stop());
            if (logprobs) {
                request.put("logprobs", settings.topLogprobs());
            }
            long units =
                    (long) settings.maxTokens() + MarketJson.write(prompt).size() + BatchCompletions.TEMPLATE_TOKENS;
            Result result = market.buy(
                    request, (int) Math.min(ExampleSchema.MAX_TOKENS, units), answer -> result(answer, logprobs));
            result.tokens().forEach(listener);
            return result;
        };
    }

    /** A market's request has no field for these, so a provider would ignore them. */
    private static void refuse(LogitAdjustments adjustments, SamplingControls controls) {
        refuseIf(adjustments.frequencyPenalty() != 0, "frequency_penalty");
        refuseIf(adjustments.presencePenalty() != 0, "presence_penalty");
        refuseIf(!adjustments.bias().isEmpty(), "logit_bias");
        refuseIf(controls.topK() != 0, "top_k");
        refuseIf(controls.minP() != 0, "min_p");
        refuseIf(controls.repetitionPenalty() != 1, "repetition_penalty");
    }

    private static void refuseIf(boolean given, String parameter) {
        if (given) {
            throw CompletionModel.needsLocalModel(parameter);
        }
    }

    /** Reads the answer of MARKET-12. */
    static Result result(JsonNode answer, boolean logprobs) {
        String text = answer.required("text").asText();
        return new Result(
                text,
                logprobs ? parseTokens(answer.required("tokens")) : List.of(new Token(text, Bytes.EMPTY, 0, List.of())),
                GenerationJson.isCut(answer),
                answer.required("prompt_tokens").asInt(),
                answer.required("completion_tokens").asInt());
    }

    private static List<Token> parseTokens(JsonNode tokens) {
        return tokens.valueStream()
                .map(token -> new Token(
                        token.path("text").asText(),
                        Bytes.of(Base64.getDecoder()
                                .decode(token.required("bytes").asText())),
                        token.required("logprob").asDouble(),
                        parseTokens(token.path("top"))))
                .toList();
    }
}
