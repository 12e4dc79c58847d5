package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.TrainingException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * A decoder's frozen tensors, read in place from safetensors blobs that keep the checkpoint's encoding (LLAMA-02). A large
 * matrix is stored in parts of whole rows, each named after the matrix and its number.
 */
final class DecoderWeights {
    private static final int VALUES_PER_PART = 4_000_000;
    private static final int BYTES_PER_BLOB = 32_000_000;

    private final Map<String, FrozenMatrix> matrices = new HashMap<>();
    private final Map<String, float[]> vectors = new HashMap<>();
    private final Set<StoredTensor.Encoding> encodings = EnumSet.noneOf(StoredTensor.Encoding.class);

    DecoderWeights(DecoderShape decoder, Map<String, byte[]> blobs) {
        Map<String, Safetensors> unread = new TreeMap<>();
        for (byte[] blob : blobs.values()) {
            Safetensors file = Safetensors.read(ByteBuffer.wrap(blob));
            for (String name : file.names()) {
                if (unread.put(name, file) != null) {
                    throw surplus(name);
                }
            }
        }
        decoder.tensors().forEach((name, shape) -> {
            List<StoredTensor> parts = new ArrayList<>();
            parts(name, shape).forEach((part, partShape) -> {
                Safetensors file = unread.remove(part);
                if (file == null) {
                    throw ModelSettings.invalid("frozen weights lack tensor " + Safetensors.quote(part));
                }
                parts.add(file.stored(part, partShape));
            });
            if (shape.length == 1) {
                vectors.put(name, parts.get(0).values());
            } else {
                matrices.put(name, join(parts, shape[0], shape[1]));
                parts.forEach(part -> encodings.add(part.encoding()));
            }
        });
        if (!unread.isEmpty()) {
            throw surplus(unread.keySet().iterator().next());
        }
    }

    private static TrainingException surplus(String name) {
        return ModelSettings.invalid("frozen weights have a surplus tensor " + Safetensors.quote(name));
    }

    private static FrozenMatrix join(List<StoredTensor> parts, int rows, int columns) {
        int each = VALUES_PER_PART / columns;
        return new FrozenMatrix(
                rows,
                columns,
                (row, target, offset) -> parts.get(row / each).decode(row % each * columns, columns, target, offset));
    }

    private static Map<String, int[]> parts(String name, int[] shape) {
        if (size(shape) <= VALUES_PER_PART) {
            return Map.of(name, shape);
        }
        int each = VALUES_PER_PART / shape[1];
        Map<String, int[]> parts = new LinkedHashMap<>();
        for (int row = 0; row < shape[0]; row += each) {
            parts.put(name + "." + parts.size(), new int[] {Math.min(each, shape[0] - row), shape[1]});
        }
        return parts;
    }

    static int size(int[] shape) {
        return Arrays.stream(shape).reduce(1, Math::multiplyExact);
    }

    /** The encoding of the matrices; F32 if they have several. */
    StoredTensor.Encoding widestEncoding() {
        return encodings.size() == 1 ? encodings.iterator().next() : StoredTensor.Encoding.F32;
    }

    FrozenMatrix matrix(String name) {
        return Objects.requireNonNull(matrices.get(name), name);
    }

    float[] vector(String name) {
        return Objects.requireNonNull(vectors.get(name), name);
    }

    /** Encodes a decoder's tensors as blobs by name, asking {@code source} for one tensor at a time. */
    static Map<String, byte[]> encode(DecoderShape decoder, BiFunction<String, int[], StoredTensor> source) {
        Map<String, byte[]> blobs = new TreeMap<>();
        List<Safetensors.Item> pending = new ArrayList<>();
        decoder.tensors().forEach((name, shape) -> {
            StoredTensor whole = source.apply(name, shape);
            int first = 0;
            for (var part : parts(name, shape).entrySet()) {
                StoredTensor values = whole.slice(first, size(part.getValue()));
                first += values.size();
                if (pending.stream()
                                        .mapToInt(item -> item.values().bytes().limit())
                                        .sum()
                                + values.bytes().limit()
                        > BYTES_PER_BLOB) {
                    flush(pending, blobs);
                }
                pending.add(new Safetensors.Item(part.getKey(), part.getValue(), values));
            }
        });
        flush(pending, blobs);
        return blobs;
    }

    private static void flush(List<Safetensors.Item> pending, Map<String, byte[]> blobs) {
        blobs.put(
                String.format(Locale.ROOT, "%03d.safetensors", blobs.size() + 1),
                Safetensors.writeStored(pending, Map.of()));
        pending.clear();
    }
}
