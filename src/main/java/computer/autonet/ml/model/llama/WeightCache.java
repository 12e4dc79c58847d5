package computer.autonet.ml.model.llama;

import computer.autonet.base.Hash;
import computer.autonet.ml.model.MappedSections;
import computer.autonet.ml.model.ParallelPhase;
import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps the slow results of opening a language model for inference: the hashes of its blobs, and the packed weights (LLAMA-11).
 *
 * @param minBytes smaller models are not cached
 */
record WeightCache(ModelCache files, BlobOrigin origin, long minBytes) {
    static final WeightCache NONE = new WeightCache(ModelCache.NONE, BlobOrigin.UNKNOWN, Long.MAX_VALUE);

    private static final int SAMPLE_SIZE = 70;

    static WeightCache ofUser(BlobOrigin origin) {
        return origin == BlobOrigin.UNKNOWN ? NONE : new WeightCache(ModelCache.ofUser(), origin, 128L << 20);
    }

    DecoderBlobs blobs(DecoderCheckpoint checkpoint) {
        DecoderShape shape = checkpoint.shape();
        boolean large = DecoderBlobs.matrixBytes(shape, checkpoint) >= minBytes;
        return DecoderBlobs.encode(
                shape, checkpoint, large ? Optional.of(file("hashes/1", shape, checkpoint.stamp())) : Optional.empty());
    }

    /** The packed form of quantized weights that were opened with this key. */
    DecoderBlobs packedBlobs(DecoderWeights.Key key, DecoderWeights weights) {
        return PackedBlobs.of(weights, file("packed hashes/1", key));
    }

    DecoderWeights weights(DecoderWeights.Key key, Map<String, byte[]> contents, ParallelLoop loop) {
        Optional<DerivedFile> file = file(PackedBlobs.arePacked(key.blobs()) ? "received/1" : "packed/1", key);
        List<PackedTensor> tensors = PackedTensor.of(key.shape(), key.quantization());
        if (key.quantization() == Quantization.NONE) {
            return file.flatMap(found -> found.read(tensors.size(), sections -> copyToHeap(sections, tensors, loop)))
                    .orElseGet(() -> packExact(key.shape(), contents, loop, file));
        }
        Supplier<List<DerivedFile.Content>> packing = () -> (PackedBlobs.arePacked(key.blobs())
                        ? new PackedBlobs(contents)
                        : new StripeQuantizer(key.shape(), contents, loop))
                .sections(tensors);
        return DecoderWeights.quantized(tensors, MappedSections.of(file, tensors.size(), packing, loop));
    }

    private static DecoderWeights packExact(
            DecoderShape shape, Map<String, byte[]> contents, ParallelLoop loop, Optional<DerivedFile> file) {
        List<DerivedFile.Content> sections = new ArrayList<>();
        DecoderWeights weights =
                new WeightPacker(new DecoderWeights.PartStream(contents), loop).pack(shape, sections::add);
        file.ifPresent(found -> found.write(sections));
        return weights;
    }

    /** Empty for a small model. */
    private Optional<DerivedFile> file(String kind, DecoderWeights.Key key) {
        if (BlobRef.totalSize(key.blobs()) < minBytes) {
            return Optional.empty();
        }
        String blobs = new TreeMap<>(key.blobs())
                .values().stream()
                        .map(blob -> blob.id().hash().toHex() + " " + blob.size())
                        .collect(Collectors.joining(" "));
        return Optional.of(file(kind + " " + layout(key), key.shape(), blobs));
    }

    private DerivedFile file(String kind, DecoderShape shape, String source) {
        return new DerivedFile(
                files, Hash.digest(kind + " " + origin + " " + new TreeMap<>(shape.toSettings()) + " " + source));
    }

    /** Hashes a packed sample with blocks in BF16, F16 and F32, so that releases that pack differently share no file. */
    private static Hash layout(DecoderWeights.Key key) {
        float[] shifts = {0, 1_024, 0.1f};
        FrozenMatrix.RowReader sample = (row, target, offset) -> {
            for (int column = 0; column < SAMPLE_SIZE; column++) {
                target[offset + column] = (31 * row + 17 * column) % 127 - 63 + shifts[row / PackedTensor.BLOCK_ROWS];
            }
        };
        MessageDigest digest = Hash.sha256();
        if (key.quantization() == Quantization.NONE) {
            var blocks = new FrozenBlocks(new FrozenMatrix(SAMPLE_SIZE, SAMPLE_SIZE, sample));
            IntStream.range(0, blocks.pieces()).mapToObj(blocks::piece).forEach(digest::update);
        }
        List<WeightFormat> formats = PackedTensor.of(key.shape(), key.quantization()).stream()
                .flatMap(tensor -> tensor.format().stream())
                .toList();
        for (WeightFormat format : new TreeSet<>(formats)) {
            ByteBuffer packed = ByteBuffer.allocateDirect((int) format.byteSize(SAMPLE_SIZE, SAMPLE_SIZE));
            format.quantize(SAMPLE_SIZE, SAMPLE_SIZE, sample, packed);
            digest.update(packed.clear());
        }
        if (key.quantization() == Quantization.INT4) {
            digest.update(formats.toString().getBytes(StandardCharsets.UTF_8));
        }
        return Hash.of(digest.digest());
    }

    private static DecoderWeights copyToHeap(
            DerivedFile.Sections sections, List<PackedTensor> tensors, ParallelLoop loop) {
        Map<String, FrozenMatrix> matrices = new ConcurrentHashMap<>();
        Map<String, float[]> vectors = new ConcurrentHashMap<>();
        ParallelPhase.run(MappedSections.LOADING, tensors.size(), "tensors", loop, i -> {
            PackedTensor tensor = tensors.get(i);
            if (tensor.isMatrix()) {
                matrices.put(
                        tensor.name(),
                        sections.parse(i, next -> FrozenBlocks.read(tensor.rows(), tensor.columns(), next)));
            } else {
                vectors.put(
                        tensor.name(),
                        sections.parse(
                                i,
                                next -> new StoredTensor(StoredTensor.Encoding.F32, next.apply(tensor.bytes()))
                                        .values()));
            }
        });
        return new DecoderWeights(matrices, vectors, List.of());
    }
}
