package computer.autonet.adapter.wasm;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A request to resolve a program's log (FUNC-05).
 *
 * @param snapshot the first message that is computed and charged; 0 for the start of the log
 * @param gas the most that is charged
 */
record LogRequest(Hash program, long message, Hash chain, long snapshot, long gas, Optional<Query> query) {
    private static final int MAX_BYTES = 1 << 20;
    private static final Set<String> KEYS = Set.of("program", "message", "chain", "snapshot", "gas", "tags", "data");

    record Query(List<Tag> tags, Bytes data) {}

    static LogRequest parse(Bytes row) {
        require(row.size() <= MAX_BYTES, "the request has more than 1 MiB");
        JsonNode json = MeteredRows.parse(row);
        json.fieldNames().forEachRemaining(key -> require(KEYS.contains(key), "the request has an unknown key"));
        long message = number(json, "message", 0, Integer.MAX_VALUE);
        return new LogRequest(
                id(json, "program"),
                message,
                id(json, "chain"),
                json.has("snapshot") ? number(json, "snapshot", 0, message) : 0,
                number(json, "gas", MarketFunction.GAS_PER_UNIT, ProgramLogs.MAX_GAS),
                json.has("tags") || json.has("data") ? Optional.of(query(json)) : Optional.empty());
    }

    private static Query query(JsonNode json) {
        JsonNode tags = json.path("tags");
        require(
                tags.isMissingNode() || (tags.isObject() && tags.valueStream().allMatch(JsonNode::isTextual)),
                "tags is not an object of strings");
        require(!json.has("data") || json.get("data").isTextual(), "data is not a string");
        return new Query(
                tags.propertyStream()
                        .map(tag -> new Tag(tag.getKey(), tag.getValue().textValue()))
                        .toList(),
                MeteredRows.utf8(json.path("data").asText()));
    }

    private static long number(JsonNode json, String key, long min, long max) {
        JsonNode value = json.path(key);
        require(
                (value.isInt() || value.isLong()) && value.longValue() >= min && value.longValue() <= max,
                key + " is not a whole number from " + min + " to " + max);
        return value.longValue();
    }

    private static Hash id(JsonNode json, String key) {
        Optional<Hash> id = ProgramState.id(json.path(key).asText());
        require(id.isPresent(), key + " is not an id of 43 characters");
        return id.orElseThrow();
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new MarketModel.InvalidRequestException("INPUT_INVALID", problem, "see docs/spec/functions.md");
        }
    }
}
