package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Formats one choice of a chat or text completion, whole or token by token. */
final class CompletionChoice {
    private final boolean chat;
    private final boolean logprobs;
    private final int index;
    private final ReplyParser parser;
    private final UnaryOperator<String> newId;
    private boolean roleSent;
    private int textOffset;

    CompletionChoice(boolean chat, CompletionRequest request, int index, UnaryOperator<String> newId) {
        this.chat = chat;
        this.logprobs = request.logprobs();
        this.index = index;
        this.newId = newId;
        this.parser = request.newParser();
    }

    ObjectNode whole(Optional<CompletionModel.Echo> echo, CompletionModel.Result result) {
        ObjectNode choice = echo.map(this::echoed).orElseGet(this::newChoice);
        add(choice, "message", parser.read(result.text(), true), result.tokens());
        if (choice.get("message") instanceof ObjectNode message && message.has("tool_calls")) {
            message.get("tool_calls").forEach(call -> ((ObjectNode) call).remove("index"));
            if (message.get("content").asText().isEmpty()) {
                message.putNull("content");
            }
        }
        return choice.put("finish_reason", finishReason(result));
    }

    ObjectNode echoDelta(CompletionModel.Echo echo) {
        return echoed(echo).putNull("finish_reason");
    }

    ObjectNode delta(CompletionModel.Token token) {
        return add(newChoice(), "delta", parser.read(token.text(), false), List.of(token))
                .putNull("finish_reason");
    }

    ObjectNode lastDelta(CompletionModel.Result result) {
        return add(newChoice(), "delta", parser.read("", true), List.of()).put("finish_reason", finishReason(result));
    }

    private String finishReason(CompletionModel.Result result) {
        return result.truncated() ? "length" : parser.madeCalls() ? "tool_calls" : "stop";
    }

    private ObjectNode newChoice() {
        return JsonNodeFactory.instance.objectNode().put("index", index);
    }

    private ObjectNode echoed(CompletionModel.Echo echo) {
        ObjectNode choice = add(newChoice(), "", new ReplyParser.Parts("", echo.text(), List.of()), echo.tokens());
        textOffset = echo.text().codePointCount(0, echo.text().length());
        return choice;
    }

    private ObjectNode add(
            ObjectNode choice, String messageField, ReplyParser.Parts parts, List<CompletionModel.Token> tokens) {
        if (chat) {
            ObjectNode message = choice.putObject(messageField);
            if (!roleSent) {
                message.put("role", "assistant");
                roleSent = true;
            }
            message.put("content", parts.content());
            if (!parts.reasoning().isEmpty()) {
                message.put(RequestMessages.REASONING, parts.reasoning());
            }
            parts.calls().forEach(part -> addCall(message.withArrayProperty("tool_calls"), part));
        } else {
            choice.put("text", choice.path("text").asText() + parts.content());
        }
        if (!logprobs || tokens.isEmpty()) {
            return choice.has("logprobs") ? choice : choice.putNull("logprobs");
        }
        ObjectNode listed = choice.withObjectProperty("logprobs");
        tokens.forEach(chat ? token -> addChatLogprob(listed, token) : token -> addTextLogprob(listed, token));
        return choice;
    }

    private void addCall(ArrayNode calls, ToolCallParser.CallPart part) {
        ObjectNode call = calls.addObject().put("index", part.index());
        part.name()
                .ifPresent(name -> call.put("id", newId.apply("call_"))
                        .put("type", "function")
                        .putObject("function")
                        .put("name", name));
        call.withObjectProperty("function").put("arguments", part.arguments());
    }

    private static void addChatLogprob(ObjectNode listed, CompletionModel.Token token) {
        ArrayNode top = addToken(listed.withArrayProperty("content"), token).putArray("top_logprobs");
        token.top().forEach(candidate -> addToken(top, candidate));
    }

    private static ObjectNode addToken(ArrayNode list, CompletionModel.Token token) {
        ObjectNode entry = list.addObject().put("token", spelling(token)).put("logprob", token.logprob());
        ArrayNode bytes = entry.putArray("bytes");
        for (byte each : token.bytes().toArray()) {
            bytes.add(Byte.toUnsignedInt(each));
        }
        return entry;
    }

    private void addTextLogprob(ObjectNode listed, CompletionModel.Token token) {
        listed.withArrayProperty("tokens").add(spelling(token));
        ArrayNode chosen = listed.withArrayProperty("token_logprobs");
        listed.withArrayProperty("text_offset").add(textOffset);
        ArrayNode alternatives = listed.withArrayProperty("top_logprobs");
        if (Double.isNaN(token.logprob())) {
            chosen.addNull();
            alternatives.addNull();
        } else {
            chosen.add(token.logprob());
            ObjectNode top = alternatives.addObject();
            token.top().forEach(candidate -> top.put(spelling(candidate), candidate.logprob()));
            top.put(spelling(token), token.logprob());
        }
        for (byte each : token.bytes().toArray()) {
            boolean continuesCharacter = (each & 0xc0) == 0x80;
            textOffset += continuesCharacter ? 0 : 1;
        }
    }

    /** A token that is not valid UTF-8 by itself is written in hex, so that different tokens have different names. */
    private static String spelling(CompletionModel.Token token) {
        byte[] bytes = token.bytes().toArray();
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes)
                ? text
                : "bytes:" + HexFormat.of().withPrefix("\\x").formatHex(bytes);
    }
}
