package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.training.InputBatch;
import computer.autonet.protocol.process.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Buys text embeddings from a market. */
record PaidEmbeddingModel(MarketBackend market) implements EmbeddingModel {
    /** This many texts of any length fit in one request. */
    private static final int BATCH = InputBatch.MAX_TOKENS / TextTokenizer.MAX_TOKENS;

    @Override
    public Result embed(List<String> texts, Runnable beforeBatch) {
        List<Result> parts = new ArrayList<>();
        for (int from = 0; from < texts.size(); from += BATCH) {
            beforeBatch.run();
            List<String> batch = texts.subList(from, Math.min(texts.size(), from + BATCH));
            parts.add(market.buy(
                    MarketJson.object().put("embed", true).putPOJO("texts", batch),
                    batch.size(),
                    answer -> new Result(
                            IntStream.range(0, batch.size())
                                    .mapToObj(i -> vector(answer.required("predictions")
                                            .required(i)
                                            .required("embedding")))
                                    .toList(),
                            answer.required("prompt_tokens").asInt())));
        }
        return new Result(
                parts.stream().flatMap(part -> part.embeddings().stream()).toList(),
                parts.stream().mapToInt(Result::tokens).sum());
    }

    private static float[] vector(JsonNode numbers) {
        float[] vector = new float[numbers.size()];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = MarketJson.toFloat(numbers.required(i));
        }
        if (vector.length == 0 || !IntStream.range(0, vector.length).allMatch(i -> Float.isFinite(vector[i]))) {
            throw new IllegalArgumentException("not an embedding");
        }
        return vector;
    }
}
