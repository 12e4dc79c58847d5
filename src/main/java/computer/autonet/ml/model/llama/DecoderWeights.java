package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.RotaryTable;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A decoder's frozen tensors in memory. */
final class DecoderWeights {
    /** Everything that the weights depend on. */
    record Key(DecoderShape shape, Map<String, BlobRef> blobs, Quantization quantization) {}

    /** A process may train, check and evaluate one model at once, each with a model that it opened itself. */
    private static final SharedValues<Key, DecoderWeights> OPEN = new SharedValues<>();

    private final Map<String, FrozenMatrix> matrices;
    private final Map<String, float[]> vectors;
    private final List<ByteBuffer> sections;
    private @Nullable Function<int[], IntFunction<RotaryAngles>> rotation;

    DecoderWeights(Map<String, FrozenMatrix> matrices, Map<String, float[]> vectors, List<ByteBuffer> sections) {
        this.matrices = matrices;
        this.vectors = vectors;
        this.sections = sections;
    }

    /** Uses each matrix where it lies, in a direct or mapped buffer. */
    static DecoderWeights quantized(List<PackedTensor> tensors, List<ByteBuffer> sections) {
        Map<String, FrozenMatrix> matrices = new HashMap<>();
        Map<String, float[]> vectors = new HashMap<>();
        for (int i = 0; i < tensors.size(); i++) {
            PackedTensor tensor = tensors.get(i);
            if (tensor.isMatrix()) {
                matrices.put(tensor.name(), tensor.matrix(sections.get(i)));
            } else {
                vectors.put(tensor.name(), new StoredTensor(StoredTensor.Encoding.F32, sections.get(i)).values());
            }
        }
        return new DecoderWeights(matrices, vectors, sections);
    }

    /** Reads no blob if these weights are already in memory. The contents must have been checked against their references. */
    static DecoderWeights open(DecoderShape decoder, Map<String, BlobRef> references, Map<String, byte[]> contents) {
        return open(new Key(decoder, references, Quantization.NONE), contents, WeightCache.NONE, 1);
    }

    /** The same, and reads no blob either if the cache has them. */
    static DecoderWeights open(Key key, Map<String, byte[]> contents, WeightCache cache, int threads) {
        return OPEN.get(key, () -> cache.weights(key, contents, new ParallelLoop(threads)));
    }

    /** Makes {@link #open} find these weights under a second key. */
    void shareAs(Key key) {
        var unused = OPEN.get(key, () -> this);
    }

    /** The bytes of each {@link PackedTensor}, for absolute reads; none unless the weights are quantized. */
    List<ByteBuffer> sections() {
        return sections;
    }

    /** A matrix as [outputs, inputs]. */
    FrozenMatrix matrix(String name) {
        return Objects.requireNonNull(matrices.get(name), name);
    }

    float[] vector(String name) {
        return Objects.requireNonNull(vectors.get(name), name);
    }

    float @Nullable [] optionalVector(String name) {
        return vectors.get(name);
    }

    /** From a batch's positions to the angles of each layer, for a decoder with rotary positions. */
    synchronized Function<int[], IntFunction<RotaryAngles>> rotation(DecoderShape shape) {
        if (rotation == null) {
            float[] frequencies = vector(DecoderTensors.FREQUENCIES);
            rotation = shape.architecture() == Architecture.GEMMA3
                    ? shape.local().rotation(frequencies)
                    : inAllLayers(new RotaryTable(frequencies));
        }
        return rotation;
    }

    private static Function<int[], IntFunction<RotaryAngles>> inAllLayers(RotaryTable table) {
        return positions -> {
            RotaryAngles angles = table.angles(positions);
            return layer -> angles;
        };
    }

    /** The memory that the tensors take. */
    long bytes() {
        long floats =
                vectors.values().stream().mapToLong(vector -> vector.length).sum();
        return Float.BYTES * floats
                + matrices.values().stream()
                        .mapToLong(matrix -> matrix.format() == FrozenMatrix.Format.FLOAT
                                ? new FrozenBlocks(matrix).bytes()
                                : matrix.packed().remaining())
                        .sum();
    }

    /** Reads blobs in the order of their names, only as far as needed, and drops each with its last part. */
    static final class PartStream {
        private record Blob(Safetensors file, int size) {}

        private final Map<String, byte[]> blobs;
        private final Iterator<String> unread;
        private final Set<String> seen = new HashSet<>();
        private final TreeMap<String, Blob> waiting = new TreeMap<>();

        PartStream(Map<String, byte[]> blobs) {
            this.blobs = blobs;
            this.unread = new TreeSet<>(blobs.keySet()).iterator();
        }

        StoredTensor take(DecoderBlobs.Part part) {
            while (!waiting.containsKey(part.name()) && unread.hasNext()) {
                // DecoderMemory leaves no room for more.
                if (waiting.values().stream().distinct().mapToLong(Blob::size).sum() > DecoderBlobs.BYTES_PER_BLOB) {
                    throw ModelSettings.invalid(
                            "frozen weights lack tensor " + Safetensors.quote(part.name()) + " or are out of order");
                }
                readBlob();
            }
            Blob blob = waiting.remove(part.name());
            if (blob == null) {
                throw ModelSettings.invalid("frozen weights lack tensor " + Safetensors.quote(part.name()));
            }
            return blob.file.stored(part.name(), part.shape());
        }

        /** A vector as a pass uses it. */
        float[] takeVector(DecoderTensors tensors, PackedTensor vector) {
            var part = new DecoderBlobs.Part(vector.name(), new int[] {vector.columns()}, 0);
            return tensors.inMemory(vector.name(), take(part).values());
        }

        void requireEnd() {
            while (waiting.isEmpty() && unread.hasNext()) {
                readBlob();
            }
            if (!waiting.isEmpty()) {
                throw surplus(waiting.firstKey());
            }
        }

        private void readBlob() {
            byte[] content = Objects.requireNonNull(blobs.get(unread.next()));
            var blob = new Blob(Safetensors.read(ByteBuffer.wrap(content)), content.length);
            for (String name : blob.file.names()) {
                if (!seen.add(name)) {
                    throw surplus(name);
                }
                waiting.put(name, blob);
            }
        }

        private static TrainingException surplus(String name) {
            return ModelSettings.invalid("frozen weights have a surplus tensor " + Safetensors.quote(name));
        }
    }
}
