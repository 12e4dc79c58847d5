package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.language.GenerationException;
import java.time.Instant;
import java.util.UUID;

/** Answers one request to {@code /v1/chat/completions} or {@code /v1/completions}. */
final class CompletionEndpoint {

    private final boolean chat;
    private final CompletionRequest request;
    private final ApiResponder responder;
    private final ObjectNode header;

    private CompletionEndpoint(ServedModel model, boolean chat, RequestFields fields, ApiResponder responder) {
        CompletionModel generator = ResponseFormat.apply(fields, model.require(model.generator()));
        this.chat = chat;
        this.request = chat ? CompletionRequest.chat(fields, generator) : CompletionRequest.text(fields, generator);
        this.responder = responder;
        this.header = JsonNodeFactory.instance
                .objectNode()
                .put("id", (chat ? "chatcmpl-" : "cmpl-") + UUID.randomUUID())
                .put("object", chat ? "chat.completion" + (request.stream() ? ".chunk" : "") : "text_completion")
                .put("created", Instant.now().getEpochSecond())
                .put("model", model.name());
    }

    static void answer(ServedModel model, boolean chat, RequestFields fields, ApiResponder responder) {
        try {
            new CompletionEndpoint(model, chat, fields, responder).run();
        } catch (GenerationException e) {
            String message = e.problem() + "; " + e.remedy();
            throw switch (e.reason()) {
                case CONTEXT_EXCEEDED -> ApiError.contextExceeded(promptField(chat), message);
                case MODEL_UNSUPPORTED -> new ApiError(400, "model_not_supported", "model", message);
                default -> new ApiError(400, "invalid_value", promptField(chat), message);
            };
        }
    }

    private static String promptField(boolean chat) {
        return chat ? "messages" : "prompt";
    }

    private void run() {

        ObjectNode body = header.deepCopy();
        ArrayNode choices = body.putArray("choices");
        int promptTokens = 0;
        int completionTokens = 0;
        for (int index = 0; index < request.prompts().size() * request.samples(); index++) {
            var choice = new CompletionChoice(chat, request.logprobs(), index);
            int sample = index % request.samples();
            CompletionModel.Result result = request.prompts()
                    .get(index / request.samples())
                    .generate(request.settingsOf(sample), request.logprobs(), responder::isDisconnected, token -> {
                        if (request.stream()) {
                            sendChunk(choice.delta(token));
                        }
                    });
            responder.requireConnected();
            promptTokens += sample == 0 ? result.promptTokens() : 0;
            completionTokens += result.completionTokens();
            if (request.stream()) {
                sendChunk(choice.lastDelta(result));
            } else {
                choices.add(choice.whole(result));
            }
        }

        body.putObject("usage")
                .put("prompt_tokens", promptTokens)
                .put("completion_tokens", completionTokens)
                .put("total_tokens", promptTokens + completionTokens);
        if (!request.stream()) {
            responder.send(body);
            return;
        }
        if (request.streamUsage()) {
            responder.sendEvent(body);
        }
        responder.endEvents();
    }

    private void sendChunk(ObjectNode choice) {
        ObjectNode chunk = header.deepCopy();
        chunk.putArray("choices").add(choice);
        responder.sendEvent(chunk);
    }
}
