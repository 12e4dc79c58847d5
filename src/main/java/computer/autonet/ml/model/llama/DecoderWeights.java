package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.ProgressMeter;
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
import org.jspecify.annotations.Nullable;

/** A decoder's frozen tensors in memory. They are packed as their {@link DecoderBlobs} are read, and no blob is kept. */
final class DecoderWeights {
    private record Key(DecoderShape shape, Map<String, BlobRef> blobs) {}

    /** A process may train, check and evaluate one model at once, each with a model that it opened itself. */
    private static final SharedValues<Key, DecoderWeights> OPEN = new SharedValues<>();

    private final Map<String, FrozenMatrix> matrices = new HashMap<>();
    private final Map<String, float[]> vectors = new HashMap<>();

    private DecoderWeights(DecoderShape decoder, Map<String, byte[]> blobs) {
        var stream = new PartStream(blobs);
        DecoderTensors tensors = decoder.tensors();
        long size = tensors.shapes().values().stream()
                .mapToLong(DecoderWeights::rows)
                .sum();
        try (var meter = ProgressMeter.start("loading the weights", size, "rows")) {
            tensors.shapes()
                    .forEach((name, shape) -> meter.run(rows(shape), () -> {
                        List<DecoderBlobs.Part> parts = DecoderBlobs.parts(name, shape);
                        if (shape.length == 1) {
                            vectors.put(name, stream.take(parts.get(0)).values());
                            return;
                        }
                        var rows = new PartRows(stream, parts);
                        matrices.put(
                                name,
                                tensors.isTransposed(name)
                                        ? transposed(shape[0], shape[1], rows)
                                        : new FrozenMatrix(shape[0], shape[1], rows));
                    }));
        }
        stream.requireEnd();
    }

    private static int rows(int[] shape) {
        return shape.length == 1 ? 1 : shape[0];
    }

    /** Reads no blob if these weights are already in memory. The contents must have been checked against their references. */
    static DecoderWeights open(DecoderShape decoder, Map<String, BlobRef> references, Map<String, byte[]> contents) {
        return OPEN.get(new Key(decoder, references), () -> new DecoderWeights(decoder, contents));
    }

    private static FrozenMatrix transposed(int inputs, int outputs, FrozenMatrix.RowReader reader) {
        float[] values = new float[inputs * outputs];
        for (int input = 0; input < inputs; input++) {
            reader.read(input, values, input * outputs);
        }
        return new FrozenMatrix(outputs, inputs, (output, target, offset) -> {
            for (int input = 0; input < inputs; input++) {
                target[offset + input] = values[input * outputs + output];
            }
        });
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

    /** The rows of a matrix, which must be read in ascending order. */
    private static final class PartRows implements FrozenMatrix.RowReader {
        private final PartStream stream;
        private final List<DecoderBlobs.Part> parts;
        private StoredTensor current;

        PartRows(PartStream stream, List<DecoderBlobs.Part> parts) {
            this.stream = stream;
            this.parts = parts;
            this.current = stream.take(parts.get(0));
        }

        @Override
        public void read(int row, float[] target, int offset) {
            int each = parts.get(0).shape()[0];
            int columns = parts.get(0).shape()[1];
            if (row > 0 && row % each == 0) {
                current = stream.take(parts.get(row / each));
            }
            current.decode(row % each * columns, columns, target, offset);
        }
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
