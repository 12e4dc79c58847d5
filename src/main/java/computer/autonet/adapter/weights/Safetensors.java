package computer.autonet.adapter.weights;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads and writes the <a href="https://github.com/huggingface/safetensors#format">safetensors format</a>: the length
 * of a JSON header, the header, and little-endian tensor data (KERNEL-09).
 */
public final class Safetensors {
    /** Room for about 30,000 tensors. */
    private static final int MAX_HEADER_BYTES = 4 << 20;

    private static final String METADATA = "__metadata__";
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private record Entry(String name, String type, int[] shape, long begin, long end) {}

    private final ByteBuffer data;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, String> metadata = new TreeMap<>();

    private Safetensors(JsonNode header, ByteBuffer data) {
        this.data = data;
        header.path(METADATA)
                .properties()
                .forEach(field -> metadata.put(field.getKey(), field.getValue().asText()));
        List<Entry> inFileOrder = header.properties().stream()
                .filter(field -> !field.getKey().equals(METADATA))
                .map(field -> entry(field.getKey(), field.getValue()))
                .sorted(Comparator.comparingLong(Entry::begin).thenComparingLong(Entry::end))
                .toList();
        long position = 0;
        for (Entry entry : inFileOrder) {
            if (entry.end > data.limit()) {
                throw malformed("is truncated in tensor " + quote(entry.name));
            }
            if (entry.begin != position) {
                throw malformed("has a gap or an overlap before tensor " + quote(entry.name));
            }
            position = entry.end;
            entries.put(entry.name, entry);
        }
        if (position != data.limit()) {
            throw malformed("has " + (data.limit() - position) + " bytes after its last tensor");
        }
    }

    /**
     * Parses the header. Tensors are decoded from {@code file} on request.
     *
     * @throws TrainingException if the file is malformed or truncated
     */
    public static Safetensors read(ByteBuffer file) {
        ByteBuffer bytes = file.slice().order(ByteOrder.LITTLE_ENDIAN);
        long length = bytes.remaining() < Long.BYTES ? -1 : bytes.getLong();
        if (length < 2 || length > MAX_HEADER_BYTES) {
            throw malformed("does not start with a safetensors header of at most 4 MiB (is it a Git LFS pointer,"
                    + " an archive or a pickle?)");
        }
        if (length > bytes.remaining()) {
            throw malformed("is truncated in its header");
        }
        byte[] text = new byte[(int) length];
        bytes.get(text);
        JsonNode header;
        try {
            header = JSON.readTree(text);
        } catch (IOException e) {
            header = JSON.missingNode();
        }
        if (!header.isObject()) {
            throw malformed("has a header that is not a JSON object with unique names");
        }
        return new Safetensors(header, bytes.slice());
    }

    private static Entry entry(String name, JsonNode node) {
        JsonNode offsets = node.path("data_offsets");
        JsonNode shape = node.path("shape");
        if (!isSizeArray(shape, Integer.MAX_VALUE)
                || !isSizeArray(offsets, Long.MAX_VALUE)
                || offsets.size() != 2
                || offsets.get(0).asLong() > offsets.get(1).asLong()) {
            throw malformed("has no valid shape and offsets for tensor " + quote(name));
        }
        return new Entry(
                name,
                node.path("dtype").asText(),
                shape.valueStream().mapToInt(JsonNode::asInt).toArray(),
                offsets.get(0).asLong(),
                offsets.get(1).asLong());
    }

    private static boolean isSizeArray(JsonNode array, long max) {
        return array.isArray()
                && array.valueStream().allMatch(n -> (n.isInt() || n.isLong()) && n.asLong() >= 0 && n.asLong() <= max);
    }

    /** The tensors' names, in the order of their data. */
    public Set<String> names() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    public Map<String, String> metadata() {
        return Collections.unmodifiableMap(metadata);
    }

    /** Like {@link #tensor(String)}, and refuses another shape before decoding. */
    public NamedTensor tensor(String name, int... expectedShape) {
        int[] shape = find(name).shape;
        if (!Arrays.equals(shape, expectedShape)) {
            throw mismatch("tensor " + quote(name) + " has shape " + Arrays.toString(shape) + ", but the model needs "
                    + Arrays.toString(expectedShape));
        }
        return tensor(name);
    }

    /**
     * Decodes a tensor to 32-bit floats, exactly.
     *
     * @throws TrainingException if it is missing, is not F32, F16 or BF16, or holds a value that is not finite
     */
    public NamedTensor tensor(String name) {
        Entry entry = find(name);
        int width = switch (entry.type) {
            case "F32" -> Float.BYTES;
            case "F16", "BF16" -> Short.BYTES;
            default ->
                throw new TrainingException(
                        Reason.PARAMETERS_MISMATCH,
                        "tensor " + quote(name) + " has type " + quote(entry.type),
                        "use weights of type F32, F16 or BF16");
        };
        int length = (int) (entry.end - entry.begin);
        long expected = width;
        for (int i = 0; i < entry.shape.length && expected <= Integer.MAX_VALUE; i++) {
            expected *= entry.shape[i];
        }
        if (expected != length) {
            throw malformed("has " + length + " bytes for tensor " + quote(name) + ", which does not fit its shape");
        }
        ByteBuffer bytes = data.slice((int) entry.begin, length).order(ByteOrder.LITTLE_ENDIAN);
        float[] values = new float[length / width];
        if (width == Float.BYTES) {
            bytes.asFloatBuffer().get(values);
        } else {
            boolean half = entry.type.equals("F16");
            for (int i = 0; i < values.length; i++) {
                values[i] = half ? fromHalf(bytes.getShort()) : Float.intBitsToFloat(bytes.getShort() << 16);
            }
        }
        for (float value : values) {
            if (!Float.isFinite(value)) {
                throw malformed("has a value that is not finite in tensor " + quote(name));
            }
        }
        return new NamedTensor(name, entry.shape.clone(), values);
    }

    private static float fromHalf(short bits) {
        float magnitude =
                (bits & 0x7c00) == 0x7c00 ? Float.NaN : Float.intBitsToFloat((bits & 0x7fff) << 13) * 0x1p112f;
        return bits < 0 ? -magnitude : magnitude;
    }

    private Entry find(String name) {
        Entry entry = entries.get(name);
        if (entry == null) {
            throw mismatch("the weights file has no tensor " + quote(name));
        }
        return entry;
    }

    /** Encodes F32 tensors in the given order. Equal arguments give equal bytes. */
    public static byte[] write(List<NamedTensor> tensors, Map<String, String> metadata) {
        ObjectNode header = JSON.createObjectNode();
        if (!metadata.isEmpty()) {
            new TreeMap<>(metadata).forEach(header.putObject(METADATA)::put);
        }
        long size = 0;
        for (NamedTensor tensor : tensors) {
            if (header.has(tensor.name())) {
                throw new IllegalArgumentException("two tensors are named " + tensor.name());
            }
            ObjectNode entry = header.putObject(tensor.name()).put("dtype", "F32");
            Arrays.stream(tensor.shape()).forEach(entry.putArray("shape")::add);
            long end = size + (long) Float.BYTES * tensor.values().length;
            entry.putArray("data_offsets").add(size).add(end);
            size = end;
        }
        byte[] text = header.toString().getBytes(StandardCharsets.UTF_8);
        byte[] alignment = " ".repeat(Math.floorMod(-text.length, Long.BYTES)).getBytes(StandardCharsets.UTF_8);
        int headerLength = text.length + alignment.length;
        ByteBuffer file = ByteBuffer.allocate(Math.toIntExact(size + Long.BYTES + headerLength));
        file.order(ByteOrder.LITTLE_ENDIAN).putLong(headerLength).put(text).put(alignment);
        tensors.forEach(tensor -> file.put(tensor.littleEndianBytes()));
        return file.array();
    }

    /** Text from a model's files, shortened and without control characters, for an error message. */
    public static String quote(String text) {
        return "'" + text.substring(0, Math.min(text.length(), 120)).replaceAll("\\p{C}", "?") + "'";
    }

    private static TrainingException malformed(String problem) {
        return new TrainingException(
                Reason.PARAMETERS_MISMATCH,
                "the weights file " + problem,
                "download or export it again as safetensors");
    }

    private static TrainingException mismatch(String problem) {
        return new TrainingException(
                Reason.PARAMETERS_MISMATCH, problem, "use the weights that belong to this config.json");
    }
}
