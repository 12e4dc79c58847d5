package computer.autonet.ml.model.bert;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.ml.model.BlobTensors;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.MappedSections;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.file.FileStamp;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Loads a text encoder for inference, and keeps the hashes of its blobs and its tensors in the user's cache (LLAMA-11). Each tensor is
 * held once, outside the heap: rounded (KERNEL-19) or as floats.
 *
 * @param minBytes smaller models are not cached
 */
public record EncoderCache(ModelCache files, BlobOrigin origin, long minBytes) {
    /** Smaller encoders are read from their blobs as quickly. */
    private static final long MIN_BYTES = 16L << 20;

    /** Keeps the copies small from which a section is written. */
    private static final int VALUES_PER_PIECE = 1 << 16;

    public static EncoderCache ofUser(BlobOrigin origin) {
        return new EncoderCache(
                origin == BlobOrigin.UNKNOWN ? ModelCache.NONE : ModelCache.ofUser(), origin, MIN_BYTES);
    }

    /** Whether the model is an encoder whose tensors are cached, so that its blobs should be produced only on access. */
    public static boolean suits(ModelManifest manifest) {
        return Quantization.isEncoder(manifest) && BlobRef.totalSize(manifest.frozen()) >= MIN_BYTES;
    }

    /** The file for the hashes of a checkpoint's blobs; empty for a small one. Ask for it before the weights are read. */
    Optional<DerivedFile> hashes(JsonNode config, Path weights) throws IOException {
        return Files.size(weights) < minBytes
                ? Optional.empty()
                : Optional.of(file("encoder hashes/1 " + config + " " + FileStamp.of(weights)));
    }

    /**
     * Loads all tensors that {@code frozen} declares, in place of {@link FrozenWeights#load}. Blobs that the caller holds in memory
     * are used where they are. Others are read only if the cache lacks the tensors, and must be checked against their references.
     */
    void load(TextBackbone.Layers layers, FrozenWeights frozen, Quantization quantization, int threads) {
        quantization.requireSupport(false, layers instanceof EncoderWeights.Holder);
        boolean rounds = quantization != Quantization.NONE;
        if (layers instanceof EncoderWeights.Holder holder && frozen.isLazy()) {
            map(holder.weights(), rounds, new ParallelLoop(threads));
            return;
        }
        frozen.load();
        if (rounds) {
            ((EncoderWeights.Holder) layers).weights().round();
        }
    }

    private void map(EncoderWeights weights, boolean rounds, ParallelLoop loop) {
        FrozenWeights frozen = weights.frozen();
        List<Section> sections = frozen.shapes().entrySet().stream()
                .map(tensor ->
                        Section.of(tensor.getKey(), tensor.getValue(), rounds && EncoderWeights.isRounded(tensor)))
                .toList();
        List<ByteBuffer> held = MappedSections.of(
                tensors(sections, frozen.references()),
                sections.size(),
                () -> contents(sections, frozen.reader()),
                loop);
        Map<String, StoredTensor> exact = new HashMap<>();
        for (int i = 0; i < held.size(); i++) {
            Section section = sections.get(i);
            if (section.rounded) {
                weights.matrices().put(section.name, FrozenMatrix.rounded(section.rows, section.columns, held.get(i)));
            } else {
                exact.put(section.name, new StoredTensor(StoredTensor.Encoding.F32, held.get(i)));
            }
        }
        frozen.loadFrom(exact);
    }

    /** The key has a rounded sample, so that releases that round differently share no file. */
    private Optional<DerivedFile> tensors(List<Section> sections, Map<String, BlobRef> blobs) {
        if (BlobRef.totalSize(blobs) < minBytes) {
            return Optional.empty();
        }
        var sample = FloatMatrix.uniform(2, RoundedMatrix.GROUP + 3, 1, new SplittableRandom(1));
        var key = new StringBuilder("encoder/1 ")
                .append(Hash.digest(round(sample).array()).toHex());
        for (Section section : sections) {
            key.append(' ').append(section.name).append(' ').append(section.rows);
            key.append(section.rounded ? " rounded " : " exact ").append(section.columns);
        }
        new TreeMap<>(blobs)
                .values()
                .forEach(blob -> key.append(' ').append(blob.id().hash().toHex()));
        return Optional.of(file(key.toString()));
    }

    private DerivedFile file(String key) {
        return new DerivedFile(files, Hash.digest(origin + " " + key));
    }

    /** The pieces must be asked for in order. They hold one blob at a time. */
    private static List<DerivedFile.Content> contents(List<Section> sections, BlobTensors blobs) {
        var current = new AtomicReference<StoredTensor>();
        Section last = sections.get(sections.size() - 1);
        return sections.stream()
                .map(section -> new DerivedFile.Content(section.bytes(), section.pieces(), piece -> {
                    if (piece == 0) {
                        current.set(null);
                        current.set(blobs.take(section.name));
                    }
                    if (section.equals(last)) {
                        blobs.requireEnd();
                    }
                    return section.piece(Objects.requireNonNull(current.get()), piece);
                }))
                .toList();
    }

    private static ByteBuffer round(FloatMatrix values) {
        return RoundedMatrix.round(
                values, ByteBuffer.allocate((int) RoundedMatrix.byteSize(values.rows(), values.columns())));
    }

    /** A tensor in its section of the file, with its last dimension as columns. */
    private record Section(String name, int rows, int columns, boolean rounded) {
        static Section of(String name, int[] shape, boolean rounded) {
            int columns = shape[shape.length - 1];
            return new Section(name, (int) (Safetensors.floatBytes(shape) / Float.BYTES / columns), columns, rounded);
        }

        long bytes() {
            return rounded ? RoundedMatrix.byteSize(rows, columns) : (long) Float.BYTES * rows * columns;
        }

        int rowsPerPiece() {
            return Math.max(1, VALUES_PER_PIECE / columns);
        }

        int pieces() {
            return Gemm.ceilDiv(rows, rowsPerPiece());
        }

        ByteBuffer piece(StoredTensor tensor, int index) {
            int count = Math.min(rowsPerPiece(), rows - index * rowsPerPiece());
            StoredTensor part = tensor.slice(index * rowsPerPiece() * columns, count * columns);
            if (rounded) {
                return round(new FloatMatrix(count, columns, part.values()));
            }
            return (part.encoding() == StoredTensor.Encoding.F32 ? part : StoredTensor.of(part.values())).bytes();
        }
    }
}
