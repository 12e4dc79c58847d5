package computer.autonet.ml.model.llama;

import computer.autonet.base.Hash;
import computer.autonet.ml.tensor.FrozenBlocks;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Int8Matrix;
import computer.autonet.ml.tensor.ParallelLoop;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps the two slow results of opening a language model for inference: the hashes of a checkpoint's blobs, and the packed
 * weights (LLAMA-11).
 *
 * @param minBytes smaller models are not cached
 */
record WeightCache(ModelCache files, BlobOrigin origin, long minBytes) {
    static final WeightCache NONE = new WeightCache(ModelCache.NONE, BlobOrigin.UNKNOWN, Long.MAX_VALUE);

    static WeightCache ofUser(BlobOrigin origin) {
        return origin == BlobOrigin.UNKNOWN ? NONE : new WeightCache(ModelCache.ofUser(), origin, 128L << 20);
    }

    DecoderBlobs blobs(DecoderCheckpoint checkpoint) {
        DecoderShape shape = checkpoint.shape();
        boolean large = DecoderBlobs.matrixBytes(shape, checkpoint) >= minBytes;
        return DecoderBlobs.encode(
                shape, checkpoint, large ? Optional.of(file("hashes/1", shape, checkpoint.stamp())) : Optional.empty());
    }

    DecoderWeights weights(DecoderWeights.Key key, Map<String, byte[]> contents, ParallelLoop loop) {
        var packer = new WeightPacker(new DecoderWeights.PartStream(contents), key.quantization(), loop);
        DecoderTensors tensors = key.shape().tensors();
        if (BlobRef.totalSize(key.blobs()) < minBytes) {
            return packer.pack(tensors, section -> {});
        }
        String blobs = new TreeMap<>(key.blobs())
                .values().stream()
                        .map(blob -> blob.id().hash().toHex() + " " + blob.size())
                        .collect(Collectors.joining(" "));
        DerivedFile file = file("packed/1 " + layout(key.quantization()), key.shape(), blobs);
        return file.read(tensors.shapes().size(), sections -> read(sections, key, loop))
                .orElseGet(() -> {
                    List<DerivedFile.Content> sections = new ArrayList<>();
                    DecoderWeights weights = packer.pack(tensors, sections::add);
                    file.write(sections);
                    return weights;
                });
    }

    private DerivedFile file(String kind, DecoderShape shape, String source) {
        return new DerivedFile(
                files, Hash.digest(kind + " " + origin + " " + new TreeMap<>(shape.toSettings()) + " " + source));
    }

    /** Hashes a packed sample with blocks in BF16, F16 and F32, so that releases that pack differently share no file. */
    private static Hash layout(Quantization quantization) {
        float[] shifts = {0, 1_024, 0.1f};
        int size = 70;
        var packer = new MatrixPacker(size, size, quantization, new ParallelLoop(1));
        packer.packUpTo(size, (row, target, offset) -> {
            for (int column = 0; column < size; column++) {
                target[offset + column] = (31 * row + 17 * column) % 127 - 63 + shifts[row / Int8Matrix.BLOCK_ROWS];
            }
        });
        DerivedFile.Content content = packer.finish().content();
        MessageDigest digest = Hash.sha256();
        IntStream.range(0, content.pieces()).mapToObj(content.piece()).forEach(digest::update);
        return Hash.of(digest.digest());
    }

    /** Quantized matrices are mapped, and everything else is copied to the heap. */
    private static DecoderWeights read(DerivedFile.Sections sections, DecoderWeights.Key key, ParallelLoop loop) {
        var tensors = List.copyOf(heldShapes(key.shape().tensors()).entrySet());
        Map<String, FrozenMatrix> matrices = new ConcurrentHashMap<>();
        Map<String, float[]> vectors = new ConcurrentHashMap<>();
        ParallelPhase.run("loading the weights", tensors.size(), "tensors", loop, i -> {
            String name = tensors.get(i).getKey();
            int[] shape = tensors.get(i).getValue();
            if (shape.length == 1) {
                vectors.put(name, sections.parse(i, next -> floats(next.apply(Float.BYTES * shape[0]))));
            } else if (key.quantization() == Quantization.NONE) {
                matrices.put(name, sections.parse(i, next -> FrozenBlocks.read(shape[0], shape[1], next)));
            } else {
                sections.verify(i);
            }
        });
        for (int i = 0; i < tensors.size(); i++) {
            int[] shape = tensors.get(i).getValue();
            if (shape.length == 2 && key.quantization() == Quantization.INT8) {
                matrices.put(tensors.get(i).getKey(), FrozenMatrix.ofInt8(shape[0], shape[1], sections.map(i)));
            }
        }
        return new DecoderWeights(matrices, vectors);
    }

    private static float[] floats(ByteBuffer bytes) {
        return new StoredTensor(StoredTensor.Encoding.F32, bytes).values();
    }

    /** With each matrix as [outputs, inputs]. */
    private static Map<String, int[]> heldShapes(DecoderTensors tensors) {
        Map<String, int[]> shapes = new LinkedHashMap<>(tensors.shapes());
        shapes.replaceAll((name, shape) ->
                shape.length == 2 && tensors.isTransposed(name) ? new int[] {shape[1], shape[0]} : shape);
        return shapes;
    }
}
