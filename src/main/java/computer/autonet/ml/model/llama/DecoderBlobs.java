package computer.autonet.ml.model.llama;

import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A decoder's frozen tensors as safetensors blobs that keep the checkpoint's encoding (LLAMA-02). A large matrix is stored in parts of
 * whole rows, each named after the matrix and its number.
 *
 * @param contents encoded from the source at each access, unless the model is small
 */
record DecoderBlobs(Map<String, BlobRef> references, Map<String, byte[]> contents) {
    /** A manifest has room for about 140 blobs. */
    static final long MAX_BYTES = 6_500_000_000L;

    static final int BYTES_PER_BLOB = 32_000_000;

    private static final int VALUES_PER_PART = 4_000_000;
    private static final long MAX_BYTES_IN_SMALL_BLOBS = 3_200_000_000L;

    /** The rows of a tensor that start at its value {@code first}. */
    record Part(String name, int[] shape, int first) {}

    private record Piece(String tensor, int[] shape, Part part) {}

    /** Hashes the blobs, with one of them in memory at a time. */
    static DecoderBlobs encode(DecoderShape decoder, TensorSource source) {
        Map<String, BlobRef> references = new TreeMap<>();
        Map<String, Supplier<byte[]>> suppliers = new TreeMap<>();
        ProgressMeter.forEach("hashing the weights", plan(decoder, source), "parts", pieces -> {
            String name = String.format(Locale.ROOT, "%03d.safetensors", references.size() + 1);
            BlobRef reference = BlobRef.of(write(pieces, source));
            references.put(name, reference);
            suppliers.put(name, () -> unchanged(write(pieces, source), reference));
        });
        return new DecoderBlobs(references, LazyBlobs.keptIfSmall(suppliers, references));
    }

    private static List<List<Piece>> plan(DecoderShape decoder, TensorSource source) {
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

    private static byte[] unchanged(byte[] blob, BlobRef reference) {
        if (!BlobRef.of(blob).equals(reference)) {
            throw new TrainingException(
                    TrainingException.Reason.PARAMETERS_MISMATCH,
                    "the pretrained model's weights changed while they were in use",
                    "leave its folder alone, and run the command again");
        }
        return blob;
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
