package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.inference.PretrainedHeads;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The body of a request to {@code /v1/rerank}, in the form that Cohere, Jina and vLLM share, for the server and for a batch line.
 *
 * @param topN how many of the best documents to return
 */
public record RerankRequest(String query, List<String> documents, int topN, boolean returnDocuments) {
    private static final int MAX_DOCUMENTS = 2_048;

    static RerankRequest parse(RequestFields fields) {
        JsonNode query = fields.required("query");
        if (!query.isTextual() || query.asText().isBlank()) {
            throw ApiError.invalid("query", "a non-empty string");
        }
        List<String> documents = fields.list("documents", MAX_DOCUMENTS).stream()
                .map(RerankRequest::text)
                .toList();
        // vLLM's clients send 0 for all.
        int topN = fields.integer("top_n", 0, Integer.MAX_VALUE)
                .filter(count -> count > 0)
                .orElse(documents.size());
        boolean returnDocuments = fields.flag("return_documents");
        fields.ignore("user");
        fields.refuseUnread();
        return new RerankRequest(query.asText(), documents, topN, returnDocuments);
    }

    /** Throws INPUT_INVALID. */
    public static RerankRequest ofBatchLine(JsonNode body) {
        return EmbeddingRequest.inBatchLine(body, RerankRequest::parse);
    }

    private static String text(JsonNode document) {
        JsonNode text = document.isObject() ? document.path("text") : document;
        if (!text.isTextual()) {
            throw ApiError.invalid("documents", "a list of strings, or of objects with a text");
        }
        return text.asText();
    }

    /** Adds the best documents to a response. Those with equal scores keep their order. */
    public void answer(ObjectNode body, List<Float> scores) {
        ArrayNode results = body.put("object", "list").putArray("results");
        IntStream.range(0, scores.size())
                .boxed()
                .sorted(Comparator.comparing(scores::get, Comparator.reverseOrder()))
                .limit(topN)
                .forEach(index -> {
                    ObjectNode result = results.addObject()
                            .put("index", index)
                            .put("relevance_score", PretrainedHeads.probability(scores.get(index)))
                            .put("score", scores.get(index));
                    if (returnDocuments) {
                        result.putObject("document").put("text", documents.get(index));
                    }
                });
    }
}
