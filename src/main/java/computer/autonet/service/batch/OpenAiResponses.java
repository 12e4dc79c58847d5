package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.PieceRows;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;

/** Writes the output lines of OpenAI's batch format. Ids are line numbers and times are 0, so that every run gives the same bytes. */
final class OpenAiResponses {
    private OpenAiResponses() {}

    /** The line's kept cells are {@link OpenAiRequests#echoed}. */
    static ObjectNode line(InputLines.Line line, List<Bytes> outputs) {
        Map<String, String> request = line.kept();
        ObjectNode result =
                MarketJson.object().put("id", "batch_req_" + line.origin()).put("custom_id", request.get("custom_id"));
        if (outputs.isEmpty()) {
            String[] error = line.error().split(": ", 2);
            result.putNull("response").putObject("error").put("code", error[0]).put("message", error[1]);
            return result;
        }
        ObjectNode body = result.putObject("response")
                .put("status_code", 200)
                .put("request_id", "req_" + line.origin())
                .putObject("body")
                .put("model", request.get("model"));
        if (OpenAiRequests.EMBEDDINGS.equals(request.get("url"))) {
            embeddings(body, outputs, "base64".equals(request.get("encoding_format")));
        } else {
            boolean chat = OpenAiRequests.CHAT.equals(request.get("url"));
            completions(body.put("id", (chat ? "chatcmpl-" : "cmpl-") + line.origin()), outputs, chat);
        }
        return result.putNull("error");
    }

    private static void embeddings(ObjectNode body, List<Bytes> outputs, boolean base64) {
        ArrayNode data = body.put("object", "list").putArray("data");
        long tokens = 0;
        for (int i = 0; i < outputs.size(); i++) {
            PieceRows.Embedding embedding = PieceRows.embedding(outputs.get(i)).orElseThrow();
            tokens += embedding.tokens();
            data.addObject()
                    .put("object", "embedding")
                    .put("index", i)
                    .putPOJO("embedding", base64 ? littleEndian(embedding.vector()) : embedding.vector());
        }
        body.putObject("usage").put("prompt_tokens", tokens).put("total_tokens", tokens);
    }

    private static byte[] littleEndian(float[] vector) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(vector);
        return bytes.array();
    }

    private static void completions(ObjectNode body, List<Bytes> outputs, boolean chat) {
        ArrayNode choices = body.put("object", chat ? "chat.completion" : "text_completion")
                .put("created", 0)
                .putArray("choices");
        long read = 0;
        long written = 0;
        for (int i = 0; i < outputs.size(); i++) {
            JsonNode answer = MarketJson.read(outputs.get(i));
            ObjectNode choice = choices.addObject().put("index", i);
            if (chat) {
                choice.putObject("message").put("role", "assistant").set("content", answer.get("text"));
            } else {
                choice.set("text", answer.get("text"));
            }
            choice.putNull("logprobs")
                    .put("finish_reason", answer.get("finish").asText().equals("length") ? "length" : "stop");
            read += answer.get("prompt_tokens").intValue();
            written += answer.get("completion_tokens").intValue();
        }
        body.putObject("usage")
                .put("prompt_tokens", read)
                .put("completion_tokens", written)
                .put("total_tokens", read + written);
    }
}
