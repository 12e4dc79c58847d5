package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Builds the output items of the Responses API from a reply's parts, and reports each step as a stream event. */
final class ResponsesOutput {
    private enum Kind {
        REASONING("reasoning", "rs", "reasoning_text"),
        MESSAGE("message", "msg", "output_text"),
        CALL("function_call", "fc", "function_call_arguments");

        final String itemType;
        final String idPrefix;
        final String textType;

        Kind(String itemType, String idPrefix, String textType) {
            this.itemType = itemType;
            this.idPrefix = idPrefix;
            this.textType = textType;
        }
    }

    private final UnaryOperator<String> newId;
    private final BiConsumer<String, ObjectNode> events;
    private final ArrayNode items = JsonNodeFactory.instance.arrayNode();

    /** The text and kind of the last item, which is the only open one. */
    private final StringBuilder text = new StringBuilder();

    private Kind kind = Kind.REASONING;

    /** {@code events} gets each event's type and fields, which may change after it returns. */
    ResponsesOutput(UnaryOperator<String> newId, BiConsumer<String, ObjectNode> events) {
        this.newId = newId;
        this.events = events;
    }

    void add(ReplyParser.Parts parts) {
        append(Kind.REASONING, parts.reasoning());
        append(Kind.MESSAGE, parts.content());
        for (ToolCallParser.CallPart call : parts.calls()) {
            call.name().ifPresent(name -> open(Kind.CALL, name));
            append(Kind.CALL, call.arguments());
        }
    }

    /** Closes the last item. A complete reply has a message or a call, or else an agent would ask again. */
    ArrayNode finish(boolean truncated) {
        if (!truncated && kind == Kind.REASONING) {
            open(Kind.MESSAGE, "");
        }
        close(truncated ? "incomplete" : "completed");
        return items;
    }

    private void append(Kind target, String delta) {
        if (delta.isEmpty()) {
            return;
        }
        if (items.isEmpty() || kind != target) {
            open(target, "");
        }
        text.append(delta);
        sendText("delta", position().put("delta", delta));
    }

    private void open(Kind next, String functionName) {
        close("completed");
        kind = next;
        text.setLength(0);
        ObjectNode item = items.addObject()
                .put("id", newId.apply(kind.idPrefix + "_"))
                .put("type", kind.itemType)
                .put("status", "in_progress");
        switch (kind) {
            case REASONING -> {
                item.putArray("summary");
                item.putArray("content");
            }
            case MESSAGE -> item.put("role", "assistant").putArray("content");
            case CALL ->
                item.put("call_id", newId.apply("call_"))
                        .put("name", functionName)
                        .put("arguments", "");
        }
        sendItem("added");
        if (kind != Kind.CALL) {
            events.accept("response.content_part.added", position().set("part", part()));
        }
    }

    private void close(String status) {
        if (items.isEmpty()) {
            return;
        }
        ObjectNode item = last().put("status", status);
        if (kind == Kind.CALL) {
            item.put("arguments", text.toString());
            sendText("done", position().put("arguments", text.toString()).set("name", item.get("name")));
        } else {
            item.withArrayProperty("content").add(part());
            sendText("done", position().put("text", text.toString()));
            events.accept("response.content_part.done", position().set("part", part()));
        }
        sendItem("done");
    }

    private ObjectNode last() {
        return (ObjectNode) items.get(items.size() - 1);
    }

    private ObjectNode part() {
        ObjectNode part = items.objectNode().put("type", kind.textType).put("text", text.toString());
        if (kind == Kind.MESSAGE) {
            part.putArray("annotations");
        }
        return part;
    }

    private ObjectNode position() {
        ObjectNode event =
                items.objectNode().put("output_index", items.size() - 1).set("item_id", last().get("id"));
        return kind == Kind.CALL ? event : event.put("content_index", 0);
    }

    private void sendText(String step, ObjectNode event) {
        if (kind == Kind.MESSAGE) {
            event.putArray("logprobs");
        }
        events.accept("response." + kind.textType + "." + step, event);
    }

    private void sendItem(String step) {
        events.accept(
                "response.output_item." + step,
                items.objectNode().put("output_index", items.size() - 1).set("item", last()));
    }
}
