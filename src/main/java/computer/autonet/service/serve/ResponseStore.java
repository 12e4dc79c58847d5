package computer.autonet.service.serve;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Recent output items and conversations of the Responses API, by their random ids. The least recently used are dropped. Thread-safe. */
final class ResponseStore {
    /** An entry's id and bookkeeping. */
    private static final int ENTRY_BYTES = 200;

    private record Key(String id, boolean conversation) {}

    private final long maxBytes;

    /** As JSON text, whose size is known and far below a tree's. */
    private final Map<Key, byte[]> entries = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    ResponseStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** A conversation is kept whole, so that it outlives the responses that it continues. */
    void add(String responseId, List<JsonNode> input, ArrayNode output) {
        put(new Key(responseId, true), JSON.createArrayNode().addAll(input).addAll(output));
        output.forEach(item -> put(new Key(item.path("id").asText(), false), item));
    }

    private synchronized void put(Key key, JsonNode value) {
        byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
        entries.put(key, text);
        bytes += ENTRY_BYTES + text.length;
        for (Iterator<byte[]> oldest = entries.values().iterator(); bytes > maxBytes; oldest.remove()) {
            bytes -= ENTRY_BYTES + oldest.next().length;
        }
    }

    /** A request's input items, after those of its previous response and with references resolved. */
    ResponsesInput.Items resolve(RequestFields fields) {
        var budget = new AtomicLong(ApiRoutes.MAX_BODY_BYTES);
        List<JsonNode> items = new ArrayList<>();
        fields.text("previous_response_id")
                .ifPresent(id ->
                        read(new Key(id, true), "previous_response_id", budget).forEach(items::add));
        int earlier = items.size();
        JsonNode input = earlier == 0
                ? fields.required("input")
                : fields.optional("input").orElseGet(JSON::createArrayNode);
        if (input.isTextual()) {
            items.add(JSON.createObjectNode().put("role", "user").set("content", input));
        } else if (earlier == 0 || !input.isArray() || !input.isEmpty()) {
            for (JsonNode item : fields.list("input", RequestMessages.MAX_MESSAGES)) {
                String path = "input[" + (items.size() - earlier) + "]";
                items.add(isReference(item) ? read(new Key(item.path("id").asText(), false), path, budget) : item);
            }
        }
        return new ResponsesInput.Items(items, earlier);
    }

    private static boolean isReference(JsonNode item) {
        return item.hasNonNull("type")
                ? item.path("type").asText().equals("item_reference")
                : item.has("id") && !item.has("role");
    }

    private synchronized Optional<byte[]> find(Key key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** Many short references to one long item must not fill the heap, so each takes from the request's budget. */
    private JsonNode read(Key key, String parameter, AtomicLong budget) {
        byte[] text = find(key)
                .orElseThrow(
                        () -> ApiError.unsupported(
                                parameter,
                                ApiError.quote(key.id)
                                        + " is not among the recent responses that this server has stored, so send all earlier items in 'input'"));
        if (budget.addAndGet(-text.length) < 0) {
            throw ApiError.contextExceeded(
                    parameter,
                    "the earlier items have more than " + (ApiRoutes.MAX_BODY_BYTES >> 20) + " MiB; send fewer");
        }
        return RequestFields.reread(text);
    }
}
