package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.language.GenerationException;
import java.util.List;
import java.util.Optional;

/** Answers one request to {@code /v1/chat/completions} or {@code /v1/completions}. */
final class CompletionEndpoint {

    private final boolean chat;
    private final CompletionRequest request;
    private final ResponseSink responder;
    private final ObjectNode header;

    private CompletionEndpoint(ServedModel model, boolean chat, RequestFields fields, ResponseSink responder) {
        CompletionModel generator = model.require(model.generator());
        this.chat = chat;
        this.request = chat
                ? CompletionRequest.chat(fields, generator, model.ignoresOptionalTools())
                : CompletionRequest.text(fields, generator);
        this.responder = responder;
        this.header = JsonNodeFactory.instance
                .objectNode()
                .put("id", responder.newId(chat ? "chatcmpl-" : "cmpl-"))
                .put("object", chat ? "chat.completion" + (request.stream() ? ".chunk" : "") : "text_completion")
                .put("created", responder.epochSecond())
                .put("model", model.name());
    }

    static void answer(ServedModel model, boolean chat, RequestFields fields, ResponseSink responder) {
        try {
            new CompletionEndpoint(model, chat, fields, responder).run();
        } catch (GenerationException e) {
            throw ApiError.generation(chat ? "messages" : "prompt", e);
        }
    }

    private void run() {
        ObjectNode body = header.deepCopy();
        ArrayNode choices = body.putArray("choices");
        int index = 0;
        int promptTokens = 0;
        int completionTokens = 0;
        for (CompletionModel.Prompt prompt : request.prompts()) {
            Optional<CompletionModel.Echo> echo = request.echo()
                    ? Optional.of(prompt.echo(
                            request.logprobs(), request.settings().topLogprobs(), responder::isDisconnected))
                    : Optional.empty();
            for (int sample = 0; sample < request.samples(); sample++) {
                var choice = new CompletionChoice(chat, request, index++, responder::newId);
                CompletionModel.Result result = complete(prompt, echo, sample, choice);
                responder.requireConnected();
                promptTokens += sample == 0 ? result.promptTokens() : 0;
                completionTokens += result.completionTokens();
                if (request.stream()) {
                    sendChunk(choice.lastDelta(result));
                } else {
                    choices.add(choice.whole(echo, result));
                }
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

    private CompletionModel.Result complete(
            CompletionModel.Prompt prompt, Optional<CompletionModel.Echo> echo, int sample, CompletionChoice choice) {
        if (request.stream()) {
            echo.map(choice::echoDelta).ifPresent(this::sendChunk);
        }
        if (!request.generates()) {
            return new CompletionModel.Result(
                    "", List.of(), true, echo.orElseThrow().promptTokens(), 0);
        }
        return prompt.generate(request.settingsOf(sample), request.logprobs(), responder::isDisconnected, token -> {
            if (request.stream()) {
                sendChunk(choice.delta(token));
            }
        });
    }

    private void sendChunk(ObjectNode choice) {
        ObjectNode chunk = header.deepCopy();
        chunk.putArray("choices").add(choice);
        responder.sendEvent(chunk);
    }
}
