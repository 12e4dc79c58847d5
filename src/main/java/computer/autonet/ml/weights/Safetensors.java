package computer.autonet.ml.weights;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import computer.autonet.support.SafetensorsHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads and writes the <a href="https://github.com/huggingface/safetensors#format">safetensors format</a>: the length
 * of a JSON header, the header, and little-endian tensor data (KERNEL-09).
 */
public final class Safetensors {
    /** Room for about 30,000 tensors. */
    private static final int MAX_HEADER_BYTES = 4 << 20;

    private static final int READ_BYTES = 1 << 20;

    private record Entry(String name, String type, int[] shape, long begin, long end) {}

    /** A tensor to write in its own encoding. */
    public record Item(String name, int[] shape, StoredTensor values) {}

    /** Gives the values of tensors that are being written. */
    public interface Source {
        /** Appends exactly the tensor's values. */
        void write(String name, int[] shape, FloatBuffer target);
    }

    /** Ranges of a file, which may be larger than one buffer. */
    private interface Ranges {
        ByteBuffer get(long offset, int length);

        /** Like {@link #get}, but never mapped: mapped pages stay resident until a garbage collection unmaps them. */
        default ByteBuffer read(long offset, int length) {
            return get(offset, length);
        }
    }

    private record FileRanges(Path file) implements Ranges {
        @Override
        public ByteBuffer get(long offset, int length) {
            try (FileChannel channel = FileChannel.open(file)) {
                return channel.map(FileChannel.MapMode.READ_ONLY, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public ByteBuffer read(long offset, int length) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            try (FileChannel channel = FileChannel.open(file)) {
                while (bytes.position() < length) {
                    // A channel keeps a native buffer of the size of its largest read.
                    bytes.limit(bytes.position() + Math.min(READ_BYTES, length - bytes.position()));
                    if (channel.read(bytes, offset + bytes.position()) < 0) {
                        throw malformed("was truncated while it was read");
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.flip();
        }
    }

    private final Ranges file;
    private final long dataStart;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, String> metadata = new TreeMap<>();

    private Safetensors(SafetensorsHeader header, long size, Ranges file, long dataStart) {
        this.file = file;
        this.dataStart = dataStart;
        header.metadata()
                .properties()
                .forEach(field -> metadata.put(field.getKey(), field.getValue().asText()));
        List<Entry> inFileOrder =
                header.entries().stream().map(Safetensors::entry).toList();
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
        return parse(Files.size(file), new FileRanges(file));
    }

    private static Safetensors parse(long size, Ranges file) {
        // Not mapped: Windows could not rename or delete a download whose header was checked.
        ByteBuffer bytes = file.read(0, (int) Math.min(size, SafetensorsHeader.LENGTH_BYTES + MAX_HEADER_BYTES));
        int length = SafetensorsHeader.jsonLength(bytes, MAX_HEADER_BYTES)
                .orElseThrow(() ->
                        malformed("does not start with a safetensors header of at most 4 MiB (is it a Git LFS pointer,"
                                + " an archive or a pickle?)"));
        bytes.position(SafetensorsHeader.LENGTH_BYTES);
        if (length > bytes.remaining()) {
            throw malformed("is truncated in its header");
        }
        byte[] json = new byte[length];
        bytes.get(json);
        SafetensorsHeader header = SafetensorsHeader.parse(
                json,
                () -> malformed("has a header that is not a JSON object with unique names"),
                Safetensors::invalidEntry);
        long start = bytes.position();
        return new Safetensors(header, size - start, file, start);
    }

    private static Entry entry(SafetensorsHeader.Entry parsed) {
        int[] shape = parsed.shape().orElseThrow(() -> invalidEntry(parsed.name()));
        return new Entry(parsed.name(), parsed.fields().path("dtype").asText(), shape, parsed.begin(), parsed.end());
    }

    private static TrainingException invalidEntry(String name) {
        return malformed("has no valid shape and offsets for tensor " + quote(name));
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
        Entry entry = find(name, expectedShape);
        StoredTensor.Encoding encoding = encoding(name);
        return finite(name, encoding, file.get(dataStart + entry.begin, (int) (entry.end - entry.begin)));
    }

    /** Like {@link #stored(String, int...)}, for {@code count} values from index {@code first}. Only these are read. */
    public StoredTensor stored(String name, int[] expectedShape, int first, int count) {
        Entry entry = find(name, expectedShape);
        StoredTensor.Encoding encoding = encoding(name);
        int width = encoding.width();
        Objects.checkFromIndexSize(first, count, (entry.end - entry.begin) / width);
        return finite(name, encoding, file.read(dataStart + entry.begin + (long) first * width, count * width));
    }

    private Entry find(String name, int[] expectedShape) {
        int[] shape = find(name).shape;
        if (!Arrays.equals(shape, expectedShape)) {
            throw mismatch("tensor " + quote(name) + " has shape " + Arrays.toString(shape) + ", but the model needs "
                    + Arrays.toString(expectedShape));
        }
        return find(name);
    }

    /**
     * Decodes a tensor to 32-bit floats, exactly.
     *
     * @throws TrainingException if it is missing, is not F32, F16 or BF16, or holds a value that is not finite
     */
    public NamedTensor tensor(String name) {
        return tensor(name, find(name).shape);
    }

    /** A tensor's encoding, without reading its values; throws if it is unsupported or does not fit the tensor's size. */
    public StoredTensor.Encoding encoding(String name) {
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
        return encoding;
    }

    private static StoredTensor finite(String name, StoredTensor.Encoding encoding, ByteBuffer bytes) {
        var values = new StoredTensor(encoding, bytes);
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

    /** The bytes of {@link #write} without metadata. It asks {@code source} for one tensor at a time, and keeps none. */
    public static byte[] writeFrom(Map<String, int[]> shapes, Source source) {
        byte[] header = header(shapes, JSON.missingNode());
        long size = shapes.values().stream().mapToLong(Safetensors::floatBytes).sum();
        ByteBuffer file =
                ByteBuffer.allocate(Math.toIntExact(header.length + size)).put(header);
        FloatBuffer values = file.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
        shapes.forEach((name, shape) -> {
            values.limit(values.position() + (int) (floatBytes(shape) / Float.BYTES));
            source.write(name, shape, values);
            if (values.hasRemaining()) {
                throw new IllegalArgumentException("too few values for tensor " + name);
            }
        });
        return file.array();
    }

    /** Like {@link #write}, for tensors of any encoding. */
    public static byte[] writeStored(List<Item> tensors, Map<String, String> metadata) {
        ObjectNode sortedMetadata = JSON.createObjectNode();
        new TreeMap<>(metadata).forEach(sortedMetadata::put);
        List<SafetensorsHeader.Entry> entries = new ArrayList<>();
        long size = 0;
        for (Item tensor : tensors) {
            ObjectNode fields = fields(tensor.values().encoding(), tensor.shape());
            long end = size + tensor.values().bytes().limit();
            entries.add(new SafetensorsHeader.Entry(tensor.name(), fields, size, end));
            size = end;
        }
        byte[] header =
                new SafetensorsHeader(entries, metadata.isEmpty() ? JSON.missingNode() : sortedMetadata).toBytes();
        ByteBuffer file =
                ByteBuffer.allocate(Math.toIntExact(header.length + size)).put(header);
        tensors.forEach(tensor -> file.put(tensor.values().bytes().duplicate()));
        return file.array();
    }

    /** The start of a PyTorch checkpoint of any size, which the F32 values of these tensors must follow in order. */
    public static byte[] header(Map<String, int[]> shapes) {
        return header(shapes, JSON.createObjectNode().put("format", "pt"));
    }

    private static byte[] header(Map<String, int[]> shapes, JsonNode metadata) {
        List<SafetensorsHeader.Entry> entries = new ArrayList<>();
        long size = 0;
        for (var tensor : shapes.entrySet()) {
            long end = size + floatBytes(tensor.getValue());
            entries.add(new SafetensorsHeader.Entry(
                    tensor.getKey(), fields(StoredTensor.Encoding.F32, tensor.getValue()), size, end));
            size = end;
        }
        return new SafetensorsHeader(entries, metadata).toBytes();
    }

    /** The size of an F32 tensor. */
    public static long floatBytes(int[] shape) {
        return Arrays.stream(shape).asLongStream().reduce(Float.BYTES, Math::multiplyExact);
    }

    private static ObjectNode fields(StoredTensor.Encoding encoding, int[] shape) {
        ObjectNode fields = JSON.createObjectNode().put("dtype", encoding.name());
        Arrays.stream(shape).forEach(fields.putArray("shape")::add);
        return fields;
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
