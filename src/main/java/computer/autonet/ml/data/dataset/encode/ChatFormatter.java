package computer.autonet.ml.data.dataset.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.table.CorpusChat;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.template.ChatTemplate;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.ToolChat;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Tokenizes training chats with a model's template, and refuses one that would not teach what generation asks for (LLAMA-06). */
final class ChatFormatter {
    private static final Pattern SPACE = Pattern.compile("[\\p{IsWhite_Space}\\x1c-\\x1f]+");
    private static final String CALLS = "tool_calls";
    private static final String CONTENT = "content";
    private static final String THINK = "<think>";
    private static final String END_THINK = "</think>";

    /** Writes arguments with the spacing that constrained decoding allows. */
    private static final ChatTemplate AS_JSON = new ChatTemplate("{{ messages | tojson }}", Map.of());

    private final ChatTokenizer tokenizer;
    private final CorpusChat chat;
    private final Consumer<String> omissions;
    private final boolean callsInContent;

    /** @param omissions receives the name of anything that the template does not show, and that training can do without */
    ChatFormatter(ChatTokenizer tokenizer, CorpusChat chat, Consumer<String> omissions) {
        this.tokenizer = tokenizer;
        this.chat = chat;
        this.omissions = omissions;
        ArrayNode all = chat.messages(chat.size());
        this.callsInContent = ignores(
                all,
                message -> message.path(CALLS)
                        .forEach(call -> call.withObjectProperty("function").put("name", "_")));
        if (callsInContent && !render(all, false).contains("<tool_call>")) {
            throw unsuitable("does not show tool calls");
        }
        if (ignores(all, ChatFormatter::alterResult)) {
            throw unsuitable("does not show the results of tools");
        }
        if (!chat.tools().isEmpty() && render(all, false).equals(tokenizer.renderChat(all, all.arrayNode(), false))) {
            omissions.accept("the definitions of tools");
        }
    }

    private static void alterResult(ObjectNode message) {
        if (message.path("role").asText().equals("tool")) {
            message.put(CONTENT, message.path(CONTENT).asText() + "_");
        }
    }

    /** Whether a change alters the messages, and not their text. */
    private boolean ignores(ArrayNode messages, Consumer<ObjectNode> change) {
        ArrayNode changed = messages.deepCopy();
        changed.forEach(message -> change.accept((ObjectNode) message));
        return !changed.equals(messages) && render(changed, false).equals(render(messages, false));
    }

    private String render(JsonNode messages, boolean generationPrompt) {
        return tokenizer.renderChat(messages, chat.tools(), generationPrompt);
    }

    private ArrayNode messages(int count) {
        ArrayNode messages = chat.messages(count);
        if (callsInContent) {
            messages.forEach(message -> moveCallsToContent((ObjectNode) message));
        }
        return messages;
    }

    private static void moveCallsToContent(ObjectNode message) {
        for (JsonNode call : message.path(CALLS)) {
            String arguments = AS_JSON.render(call.at("/function/arguments"), message.arrayNode(), false);
            message.put(
                    CONTENT,
                    ToolChat.withTaggedCall(
                            message.path(CONTENT).asText(),
                            call.at("/function/name").asText(),
                            arguments));
        }
        message.remove(CALLS);
    }

    /** The tokens after which the model writes the message at this position. */
    int[] prompt(int reply) {
        return tokenizer.encodeChat(messages(reply), chat.tools(), true);
    }

    /** The tokens up to the end of the message at this position. */
    int[] through(int reply) {
        return tokenizer.encodeChat(messagesThrough(reply), chat.tools(), false);
    }

    /** A template that has no field for reasoning, but whose prompt asks for it in tags, gets it in the reply's content. */
    private ArrayNode messagesThrough(int reply) {
        ArrayNode messages = messages(reply + 1);
        JsonNode reasoning = messages.path(reply).path(CorpusChat.REASONING);
        if (reasoning.isMissingNode()) {
            return messages;
        }
        String prompt = render(messages(reply), true).stripTrailing();
        String content = messages.path(reply).path(CONTENT).asText();
        if (showsReasoning(messages, prompt, reasoning)
                || !prompt.contains(THINK)
                || prompt.endsWith(THINK)
                || prompt.endsWith(END_THINK)
                || content.contains(END_THINK)) {
            return messages;
        }
        ArrayNode tagged = messages.deepCopy();
        ((ObjectNode) tagged.get(reply))
                .put(CONTENT, THINK + "\n" + reasoning.asText().strip() + "\n" + END_THINK + "\n" + content);
        return showsReasoning(tagged, prompt, reasoning) ? tagged : messages;
    }

    private boolean showsReasoning(ArrayNode messages, String prompt, JsonNode reasoning) {
        String whole = render(messages, false);
        return whole.startsWith(prompt)
                && withoutSpace(whole.substring(prompt.length())).contains(withoutSpace(reasoning.asText()));
    }

    /** Some templates drop the reasoning from a reply, or put it behind another prompt than generation uses. They may change spacing. */
    void requireWhole(int reply) {
        String prompt = render(messages(reply), true).stripTrailing();
        ArrayNode messages = messagesThrough(reply);
        String whole = render(messages, false);
        if (!whole.startsWith(prompt)) {
            throw unsuitable("does not append the reply to its prompt");
        }
        if (!withoutSpace(whole.substring(prompt.length()))
                .contains(withoutSpace(messages.path(reply).path(CONTENT).asText()))) {
            if (!messages.path(reply).has(CALLS)) {
                throw unsuitable("leaves out part of the reply, such as its reasoning");
            }
            omissions.accept("text beside a tool call");
        }
        JsonNode reasoning = messages.path(reply).path(CorpusChat.REASONING);
        if (!reasoning.isMissingNode() && !showsReasoning(messages, prompt, reasoning)) {
            omissions.accept("the reasoning of replies");
        }
    }

    private static String withoutSpace(String text) {
        return SPACE.matcher(text).replaceAll("");
    }

    static GenerationException unsuitable(String problem) {
        return new GenerationException(
                GenerationException.Reason.MODEL_UNSUPPORTED,
                "the model's chat template " + problem,
                "put a chat_template.jinja for training into a copy of the model's folder, or train on plain text");
    }
}
