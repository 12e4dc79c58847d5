package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.language.GenerationException;
import java.util.List;

/** Answers one request to {@code /v1/responses}. */
final class ResponsesEndpoint {
    private static final List<String> ECHOED = List.of(
            "instructions",
            "max_output_tokens",
            "metadata",
            "parallel_tool_calls",
            "previous_response_id",
            "reasoning",
            "text",
            "tool_choice",
            "tools");

    private final CompletionRequest request;
    private final ResponseSink responder;
    private final ObjectNode response;
    private boolean announced;

    private ResponsesEndpoint(String model, RequestFields fields, CompletionRequest request, ResponseSink responder) {
        this.request = request;
        this.responder = responder;
        this.response = JsonNodeFactory.instance
                .objectNode()
                .put("id", responder.newId("resp_"))
                .put("object", "response")
                .put("created_at", responder.epochSecond())
                .put("model", model)
                .put("status", "in_progress")
                .putNull("error")
                .putNull("incomplete_details")
                .put("store", fields.optional("store").map(JsonNode::asBoolean).orElse(true))
                .put("temperature", request.settings().temperature())
                .put("top_p", request.settings().topP())
                .put("parallel_tool_calls", true)
                .put("tool_choice", "auto");
        response.putArray("tools");
        response.putArray("output");
        ECHOED.forEach(name -> fields.optional(name).ifPresent(value -> response.set(name, value)));
    }

    static void answer(ServedModel model, RequestFields fields, ResponseStore store, ResponseSink responder) {
        CompletionModel generator = model.require(model.generator());
        ResponsesInput.Items input = store.resolve(fields);
        RequestFields chat = ResponsesRequest.asChat(fields, input);
        try {
            var request = CompletionRequest.chat(chat, generator, model.ignoresOptionalTools());
            new ResponsesEndpoint(model.name(), fields, request, responder).run(store, input);
        } catch (GenerationException e) {
            throw ApiError.generation("input", e);
        } catch (ApiError e) {
            throw e.withParameter(ResponsesRequest::originalName);
        }
    }

    private void run(ResponseStore store, ResponsesInput.Items input) {
        ReplyParser parser = request.newParser();
        var output = new ResponsesOutput(responder::newId, (type, event) -> {
            announce();
            send(type, event);
        });
        CompletionModel.Result result = request.prompts()
                .get(0)
                .generate(
                        request.settings(),
                        false,
                        responder::isDisconnected,
                        token -> output.add(parser.read(token.text(), false)));
        responder.requireConnected();
        announce();
        output.add(parser.read("", true));
        String status = result.truncated() ? "incomplete" : "completed";
        response.put("status", status).set("output", output.finish(result.truncated()));
        if (result.truncated()) {
            response.putObject("incomplete_details").put("reason", "max_output_tokens");
        }
        addUsage(result, parser);
        if (response.path("store").asBoolean()) {
            store.add(response.path("id").asText(), input.all(), response.withArrayProperty("output"));
        }
        if (request.stream()) {
            sendResponse(status);
            responder.endEvents();
        } else {
            responder.send(response);
        }
    }

    /** Clients require the details. Cached tokens are not counted, nor is the reasoning in a market's one piece of text. */
    private void addUsage(CompletionModel.Result result, ReplyParser parser) {
        ObjectNode usage = response.putObject("usage")
                .put("input_tokens", result.promptTokens())
                .put("output_tokens", result.completionTokens())
                .put("total_tokens", result.promptTokens() + result.completionTokens());
        usage.putObject("input_tokens_details").put("cached_tokens", 0).put("cache_write_tokens", 0);
        usage.putObject("output_tokens_details")
                .put(
                        "reasoning_tokens",
                        result.tokens().size() == result.completionTokens() ? parser.reasoningPieces() : 0);
    }

    /** A stream begins only with its first output, so that an earlier refusal has its own status code. */
    private void announce() {
        if (!announced) {
            announced = true;
            sendResponse("created");
            sendResponse("in_progress");
        }
    }

    private void sendResponse(String step) {
        send("response." + step, response.objectNode().set("response", response));
    }

    private void send(String type, ObjectNode event) {
        if (request.stream()) {
            responder.sendEvent(type, event);
        }
    }
}
