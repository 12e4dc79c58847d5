package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Formats one choice of a chat or text completion, whole or token by token. */
final class CompletionChoice {

    private final boolean chat;
    private final boolean logprobs;
    private final int index;
    private boolean roleSent;
    private int textOffset;

    CompletionChoice(boolean chat, boolean logprobs, int index) {

        this.chat = chat;
        this.logprobs = logprobs;
        this.index = index;
    }

    ObjectNode whole(CompletionModel.Result result) {
        return choice("message", result.text(), result.tokens()).put("finish_reason", finishReason(result));
    }

    ObjectNode delta(CompletionModel.Token token) {
        return choice("delta", token.text(), List.of(token)).putNull("finish_reason");
    }

    ObjectNode lastDelta(CompletionModel.Result result) {
        return choice("delta", "", List.of()).put("finish_reason", finishReason(result));
    }

    private static String finishReason(CompletionModel.Result result) {
        return result.truncated() ? "length" : "stop";
    }

    private ObjectNode choice(String messageField, String text, List<CompletionModel.Token> tokens) {
        ObjectNode choice = JsonNodeFactory.instance.objectNode().put("index", index);
        if (!chat) {
            choice.put("text", text);
        } else if (roleSent) {
            choice.putObject(messageField).put("content", text);
        } else {
            choice.putObject(messageField).put("role", "assistant").put("content", text);
            roleSent = true;
        }
        if (!logprobs || tokens.isEmpty()) {
            return choice.putNull("logprobs");
        }
        ObjectNode listed = choice.putObject("logprobs");
        tokens.forEach(chat ? token -> addChatLogprob(listed, token) : token -> addTextLogprob(listed, token));
        return choice;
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
        listed.withArrayProperty("token_logprobs").add(token.logprob());
        listed.withArrayProperty("text_offset").add(textOffset);
        ObjectNode top = listed.withArrayProperty("top_logprobs").addObject();
        token.top().forEach(candidate -> top.put(spelling(candidate), candidate.logprob()));
        top.put(spelling(token), token.logprob());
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
