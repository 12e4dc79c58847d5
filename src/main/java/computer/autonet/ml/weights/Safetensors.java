package computer.autonet.ml.weights;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private record Entry(String name, String type, int[] shape, long begin, long end) {}

    /** A tensor to write in its own encoding. */
    public record Item(String name, int[] shape, StoredTensor values) {}

    /** Ranges of a file, which may be larger than one buffer. */
    private interface Ranges {
        ByteBuffer get(long offset, int length);
    }

    private final Ranges data;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, String> metadata = new TreeMap<>();

    private Safetensors(JsonNode header, long size, Ranges data) {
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
            if (entry.end > size) {
                throw malformed("is truncated in tensor " + quote(entry.name));
            }
            if (entry.begin != position) {
                throw malformed("has a gap or an overlap before tensor " + quote(entry.name));
            }
            position = entry.end;
            entries.put(entry.name, entry);
        }
        if (position != size) {
            throw malformed("has " + (size - position) + " bytes after its last tensor");
        }
    }

    /**
     * Parses the header. Tensors are decoded from {@code file} on request.
     *
     * @throws TrainingException if the file is malformed or truncated
     */
    public static Safetensors read(ByteBuffer file) {
        ByteBuffer whole = file.slice();
        return parse(whole.limit(), (offset, length) -> whole.slice((int) offset, length));
    }

    /** Like {@link #read}, for a file of any size: each tensor is mapped when it is requested. */
    public static Safetensors open(Path file) throws IOException {
        return parse(Files.size(file), (offset, length) -> {
            try (FileChannel channel = FileChannel.open(file)) {
                return channel.map(FileChannel.MapMode.READ_ONLY, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Safetensors parse(long size, Ranges file) {
        ByteBuffer bytes =
                file.get(0, (int) Math.min(size, Long.BYTES + MAX_HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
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
        long start = bytes.position();
        return new Safetensors(header, size - start, (offset, count) -> file.get(start + offset, count));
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
        return new NamedTensor(
                name, expectedShape.clone(), stored(name, expectedShape).values());
    }

    /** Like {@link #tensor(String, int...)}, without decoding or copying the values. */
    public StoredTensor stored(String name, int... expectedShape) {
        int[] shape = find(name).shape;
        if (!Arrays.equals(shape, expectedShape)) {
            throw mismatch("tensor " + quote(name) + " has shape " + Arrays.toString(shape) + ", but the model needs "
                    + Arrays.toString(expectedShape));
        }
        return checked(name);
    }

    /**
     * Decodes a tensor to 32-bit floats, exactly.
     *
     * @throws TrainingException if it is missing, is not F32, F16 or BF16, or holds a value that is not finite
     */
    public NamedTensor tensor(String name) {
        return tensor(name, find(name).shape);
    }

    private StoredTensor checked(String name) {
        Entry entry = find(name);
        StoredTensor.Encoding encoding = switch (entry.type) {
            case "F32", "F16", "BF16" -> StoredTensor.Encoding.valueOf(entry.type);
            default ->
                throw new TrainingException(
                        Reason.PARAMETERS_MISMATCH,
                        "tensor " + quote(name) + " has type " + quote(entry.type),
                        "use weights of type F32, F16 or BF16");
        };
        long length = entry.end - entry.begin;
        if (length > Integer.MAX_VALUE) {
            throw malformed("has more than 2 GiB in tensor " + quote(name));
        }
        long expected = encoding.width();
        for (int i = 0; i < entry.shape.length && expected <= Integer.MAX_VALUE; i++) {
            expected *= entry.shape[i];
        }
        if (expected != length) {
            throw malformed("has " + length + " bytes for tensor " + quote(name) + ", which does not fit its shape");
        }
        var values = new StoredTensor(encoding, data.get(entry.begin, (int) length));
        if (!values.isFinite()) {
            throw malformed("has a value that is not finite in tensor " + quote(name));
        }
        return values;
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
        return writeStored(
                tensors.stream()
                        .map(tensor -> new Item(tensor.name(), tensor.shape(), StoredTensor.of(tensor.values())))
                        .toList(),
                metadata);
    }

    /** Like {@link #write}, for tensors of any encoding. */
    public static byte[] writeStored(List<Item> tensors, Map<String, String> metadata) {
        ObjectNode header = JSON.createObjectNode();
        if (!metadata.isEmpty()) {
            new TreeMap<>(metadata).forEach(header.putObject(METADATA)::put);
        }
        long size = 0;
        for (Item tensor : tensors) {
            if (header.has(tensor.name())) {
                throw new IllegalArgumentException("two tensors are named " + tensor.name());
            }
            ObjectNode entry = header.putObject(tensor.name())
                    .put("dtype", tensor.values().encoding().name());
            Arrays.stream(tensor.shape()).forEach(entry.putArray("shape")::add);
            long end = size + tensor.values().bytes().limit();
            entry.putArray("data_offsets").add(size).add(end);
            size = end;
        }
        byte[] text = header.toString().getBytes(StandardCharsets.UTF_8);
        byte[] alignment = " ".repeat(Math.floorMod(-text.length, Long.BYTES)).getBytes(StandardCharsets.UTF_8);
        int headerLength = text.length + alignment.length;
        ByteBuffer file = ByteBuffer.allocate(Math.toIntExact(size + Long.BYTES + headerLength));
        file.order(ByteOrder.LITTLE_ENDIAN).putLong(headerLength).put(text).put(alignment);
        tensors.forEach(tensor -> file.put(tensor.values().bytes().duplicate()));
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
