package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.HashedBlobs;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A decoder's frozen tensors as safetensors blobs that keep the checkpoint's encoding (LLAMA-02). A large matrix is stored in parts of
 * whole rows, each named after the matrix and its number.
 *
 * @param contents encoded from the source at each access, unless the model is small
 */
record DecoderBlobs(Map<String, BlobRef> references, Map<String, byte[]> contents) {
    /** A manifest has room for about 140 blobs. */
    static final long MAX_BYTES = 10_000_000_000L;

    /** For weights that are only quantized. Beyond {@link #MAX_BYTES} the blobs are larger, and only {@link PackedBlobs} travel. */
    static final long MAX_QUANTIZED_BYTES = 2 * MAX_BYTES;

    static final int BYTES_PER_BLOB = 32_000_000;

    static final int VALUES_PER_PART = 4_000_000;

    private static final long MAX_BYTES_IN_SMALL_BLOBS = 3_200_000_000L;
    private static final long MAX_BYTES_IN_MEDIUM_BLOBS = 6_500_000_000L;

    /** The rows of a tensor that start at its value {@code first}. */
    record Part(String name, int[] shape, int first) {}

    record Piece(String tensor, int[] shape, Part part) {}

    /** Hashes the blobs, with few of them in memory at a time. */
    static DecoderBlobs encode(DecoderShape decoder, TensorSource source) {
        return encode(decoder, source, Optional.empty());
    }

    /** The same, unless {@code cache} has the hashes. */
    static DecoderBlobs encode(DecoderShape decoder, TensorSource source, Optional<DerivedFile> cache) {
        List<List<Piece>> plan = plan(decoder, source);
        return encode(plan.size(), ".safetensors", index -> write(plan.get(index), source), cache);
    }

    /** The same for any numbered blobs. The function must be thread-safe. */
    static DecoderBlobs encode(int count, String suffix, IntFunction<byte[]> blob, Optional<DerivedFile> cache) {
        FrozenBlobs blobs = HashedBlobs.of(
                IntStream.range(0, count).mapToObj(i -> name(i, suffix)).toList(), blob, cache);
        return new DecoderBlobs(blobs.references(), LazyBlobs.keptIfSmall(blobs.sources(), blobs.references()));
    }

    static String name(int index, String suffix) {
        return String.format(Locale.ROOT, "%03d%s", index + 1, suffix);
    }

    static List<List<Piece>> plan(DecoderShape decoder, TensorSource source) {
        int limit = bytesPerBlob(matrixBytes(decoder, source));
        List<List<Piece>> blobs = new ArrayList<>();
        long filled = limit;
        for (var tensor : decoder.tensors().shapes().entrySet()) {
            for (Part part : parts(tensor.getKey(), tensor.getValue())) {
                long bytes = (long) size(part.shape)
                        * source.encoding(tensor.getKey()).width();
                if (filled + bytes > limit) {
                    blobs.add(new ArrayList<>());
                    filled = 0;
                }
                blobs.get(blobs.size() - 1).add(new Piece(tensor.getKey(), tensor.getValue(), part));
                filled += bytes;
            }
        }
        return blobs;
    }

    /** The size of the matrices in their own encodings. */
    static long matrixBytes(DecoderShape decoder, TensorSource source) {
        return decoder.tensors().shapes().entrySet().stream()
                .filter(tensor -> tensor.getValue().length == 2)
                .mapToLong(tensor -> (long) size(tensor.getValue())
                        * source.encoding(tensor.getKey()).width())
                .sum();
    }

    static int bytesPerBlob(long totalBytes) {
        if (totalBytes > MAX_BYTES) {
            return 5 * BYTES_PER_BLOB;
        }
        if (totalBytes > MAX_BYTES_IN_MEDIUM_BLOBS) {
            return 3 * BYTES_PER_BLOB;
        }
        return totalBytes > MAX_BYTES_IN_SMALL_BLOBS ? 2 * BYTES_PER_BLOB : BYTES_PER_BLOB;
    }

    private static byte[] write(List<Piece> pieces, TensorSource source) {
        return Safetensors.writeStored(
                pieces.stream()
                        .map(piece -> new Safetensors.Item(
                                piece.part.name,
                                piece.part.shape,
                                source.read(piece.tensor, piece.shape, piece.part.first, size(piece.part.shape))))
                        .toList(),
                Map.of());
    }

    /** All parts but the last have the same number of rows. */
    static List<Part> parts(String name, int[] shape) {
        if (size(shape) <= VALUES_PER_PART) {
            return List.of(new Part(name, shape, 0));
        }
        int each = VALUES_PER_PART / shape[1];
        List<Part> parts = new ArrayList<>();
        for (int row = 0; row < shape[0]; row += each) {
            int[] partShape = {Math.min(each, shape[0] - row), shape[1]};
            parts.add(new Part(name + "." + parts.size(), partShape, row * shape[1]));
        }
        return parts;
    }

    static int size(int[] shape) {
        return Arrays.stream(shape).reduce(1, Math::multiplyExact);
    }
}
