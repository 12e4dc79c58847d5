package computer.autonet.support;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The header of a <a href="https://github.com/huggingface/safetensors#format">safetensors file</a>: an 8-byte little-endian
 * length, then JSON with each tensor's type, shape and offsets. Callers limit the length, and check types and shapes.
 *
 * @param entries in the order of their data
 * @param metadata a missing node if the file has none
 */
public record SafetensorsHeader(List<Entry> entries, JsonNode metadata) {
    /** The size of the length prefix. */
    public static final int LENGTH_BYTES = Long.BYTES;

    private static final String METADATA = "__metadata__";
    private static final String OFFSETS = "data_offsets";
    private static final ObjectMapper STRICT_JSON = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * One tensor.
     *
     * @param fields its JSON object, with {@code dtype} and {@code shape}
     * @param begin the offset of its first byte, counted from the end of the header
     * @param end exclusive
     */
    public record Entry(String name, ObjectNode fields, long begin, long end) {
        /** Empty unless the shape is an array of non-negative 32-bit integers. */
        public Optional<int[]> shape() {
            JsonNode shape = fields.path("shape");
            return isSizeArray(shape, Integer.MAX_VALUE)
                    ? Optional.of(shape.valueStream().mapToInt(JsonNode::asInt).toArray())
                    : Optional.empty();
        }
    }

    /** The length of the JSON, from a file's first bytes; empty if they are too few or the length is not from 2 to {@code max}. */
    public static OptionalInt jsonLength(ByteBuffer start, int max) {
        long length = start.remaining() < LENGTH_BYTES
                ? -1
                : start.slice().order(ByteOrder.LITTLE_ENDIAN).getLong();
        return length < 2 || length > max ? OptionalInt.empty() : OptionalInt.of((int) length);
    }

    /**
     * Parses the JSON that follows the length.
     *
     * @param invalidJson the error to throw unless it is one object with unique names
     * @param invalidOffsets the error to throw for the named tensor if it has no valid byte range
     */
    public static SafetensorsHeader parse(
            byte[] json, Supplier<RuntimeException> invalidJson, Function<String, RuntimeException> invalidOffsets) {
        JsonNode root;
        try {
            root = STRICT_JSON.readTree(json);
        } catch (IOException e) {
            throw invalidJson.get();
        }
        if (!root.isObject()) {
            throw invalidJson.get();
        }
        long maxOffset = Long.MAX_VALUE - LENGTH_BYTES - json.length;
        List<Entry> entries = root.properties().stream()
                .filter(field -> !field.getKey().equals(METADATA))
                .map(field -> entry(field.getKey(), field.getValue(), maxOffset)
                        .orElseThrow(() -> invalidOffsets.apply(field.getKey())))
                .sorted(Comparator.comparingLong(Entry::begin).thenComparingLong(Entry::end))
                .toList();
        return new SafetensorsHeader(entries, root.path(METADATA));
    }

    private static Optional<Entry> entry(String name, JsonNode node, long maxOffset) {
        JsonNode offsets = node.path(OFFSETS);
        long begin = offsets.path(0).asLong();
        long end = offsets.path(1).asLong();
        return node instanceof ObjectNode fields
                        && isSizeArray(offsets, maxOffset)
                        && offsets.size() == 2
                        && begin <= end
                ? Optional.of(new Entry(name, fields, begin, end))
                : Optional.empty();
    }

    private static boolean isSizeArray(JsonNode array, long max) {
        return array.isArray()
                && array.valueStream().allMatch(n -> (n.isInt() || n.isLong()) && n.asLong() >= 0 && n.asLong() <= max);
    }

    /** The length and the JSON, padded so that the data starts at a multiple of 8 bytes, as in the reference implementation. */
    public byte[] toBytes() {
        ObjectNode root = STRICT_JSON.createObjectNode();
        if (metadata.isObject()) {
            root.set(METADATA, metadata);
        }
        for (Entry entry : entries) {
            if (root.has(entry.name())) {
                throw new IllegalArgumentException("two tensors are named " + entry.name());
            }
            ObjectNode fields = entry.fields().deepCopy();
            fields.putArray(OFFSETS).add(entry.begin()).add(entry.end());
            root.set(entry.name(), fields);
        }
        byte[] json = root.toString().getBytes(StandardCharsets.UTF_8);
        byte[] padding = " ".repeat(Math.floorMod(-json.length, Long.BYTES)).getBytes(StandardCharsets.UTF_8);
        int length = json.length + padding.length;
        return ByteBuffer.allocate(LENGTH_BYTES + length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(length)
                .put(json)
                .put(padding)
                .array();
    }
}
