package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.support.UserError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/** The body of a request to {@code /v1/embeddings}, for the server and for a batch line. */
public record EmbeddingRequest(List<String> texts, boolean base64, OptionalInt dimensions) {
    private static final int MAX_INPUTS = 2_048;

    /** {@code width} is that of the model's vectors. */
    static EmbeddingRequest parse(RequestFields fields, int width, boolean allowEmpty) {
        List<String> texts = fields.list("input", MAX_INPUTS).stream()
                .map(input -> text(input, allowEmpty))
                .toList();
        String format = fields.text("encoding_format").orElse("float");
        if (!format.matches("float|base64")) {
            throw ApiError.invalid("encoding_format", "float or base64");
        }
        OptionalInt dimensions =
                fields.integer("dimensions", 1, width).map(OptionalInt::of).orElseGet(OptionalInt::empty);
        fields.ignore("user");
        fields.refuseUnread();
        return new EmbeddingRequest(texts, format.equals("base64"), dimensions);
    }

    /** A line may also have empty texts, and the labels and neutral settings of a chat. Throws INPUT_INVALID. */
    public static EmbeddingRequest ofBatchLine(JsonNode body, int width) {
        return inBatchLine(body, fields -> {
            fields.ignoreLabels();
            fields.ignore("store", "parallel_tool_calls");
            fields.ignoreIf(
                    value -> value.isNumber() && value.asDouble() == 0, "frequency_penalty", "presence_penalty");
            fields.ignoreIf(value -> value.isBoolean() && !value.asBoolean(), "stream", "logprobs", "echo");
            fields.ignoreIf(value -> value.isContainerNode() && value.isEmpty(), "tools", "logit_bias");
            fields.ignoreIf(value -> value.asInt() == 1, "best_of");
            fields.ignoreIf(value -> value.path("type").asText().equals("text"), "response_format");
            return parse(fields, width, true);
        });
    }

    /** Parses the body of a batch line, whose model is only echoed. */
    static <T> T inBatchLine(JsonNode body, Function<RequestFields, T> parser) {
        RequestFields fields = RequestFields.of(body);
        fields.ignore("model");
        try {
            return parser.apply(fields);
        } catch (ApiError e) {
            throw new UserError("INPUT_INVALID", String.valueOf(e.getMessage()), "correct the line", e);
        }
    }

    /** Token ids are refused, because clients compute them with OpenAI's vocabulary and not the model's. */
    private static String text(JsonNode input, boolean allowEmpty) {
        if (!input.isTextual() || (input.asText().isEmpty() && !allowEmpty)) {
            throw ApiError.invalid(
                    "input",
                    "a non-empty string or a list of them; token ids are not supported, so in LangChain set check_embedding_ctx_length=False");
        }
        return input.asText();
    }

    /** Adds the vectors and their usage to a response. */
    public void answer(ObjectNode body, List<float[]> vectors, long tokens) {
        ArrayNode data = body.put("object", "list").putArray("data");
        for (int i = 0; i < vectors.size(); i++) {
            data.addObject()
                    .put("object", "embedding")
                    .put("index", i)
                    .putPOJO("embedding", base64 ? littleEndian(vectors.get(i)) : vectors.get(i));
        }
        body.putObject("usage").put("prompt_tokens", tokens).put("total_tokens", tokens);
    }

    private static String littleEndian(float[] vector) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(vector);
        return Base64.getEncoder().encodeToString(bytes.array());
    }
}
