package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.BlobRef;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads and writes the packed form of a quantized decoder: its {@link PackedTensor}s without gaps, cut into equal blobs (LLAMA-13). */
final class PackedBlobs extends StripeSource {
    private static final String SUFFIX = ".packed";
    private static final int MAX_BLOB_BYTES = 3 * DecoderBlobs.BYTES_PER_BLOB;

    private final Map<String, byte[]> contents;
    private ByteBuffer blob = ByteBuffer.allocate(0);
    private int read;

    /** The references of these blobs must have passed {@link #requireSizes}. */
    PackedBlobs(Map<String, byte[]> contents) {
        this.contents = contents;
    }

    static boolean arePacked(Map<String, BlobRef> blobs) {
        return blobs.containsKey(DecoderBlobs.name(0, SUFFIX));
    }

    /** Throws RECIPE_INVALID unless the blobs have exactly the names and sizes of these tensors' packed form. */
    static void requireSizes(List<PackedTensor> tensors, Map<String, BlobRef> blobs) {
        long total = PackedTensor.totalBytes(tensors);
        boolean fit = blobs.size() == count(total);
        for (int i = 0; fit && i < blobs.size(); i++) {
            BlobRef blob = blobs.get(DecoderBlobs.name(i, SUFFIX));
            fit = blob != null && blob.size() == size(total, i);
        }
        if (!fit) {
            throw ModelSettings.invalid("packed weights do not have the sizes that its dimensions need");
        }
    }

    private static int fullSize(long total) {
        return Math.min(MAX_BLOB_BYTES, DecoderBlobs.bytesPerBlob(total));
    }

    private static int count(long total) {
        return Math.toIntExact((total - 1) / fullSize(total) + 1);
    }

    private static int size(long total, int index) {
        return (int) Math.min(fullSize(total), total - (long) index * fullSize(total));
    }

    /** Hashes the blobs, unless {@code hashes} has them. The result keeps the weights open. */
    static DecoderBlobs of(DecoderWeights weights, Optional<DerivedFile> hashes) {
        long total = weights.sections().stream().mapToLong(ByteBuffer::limit).sum();
        return DecoderBlobs.encode(count(total), SUFFIX, index -> cut(weights.sections(), total, index), hashes);
    }

    private static byte[] cut(List<ByteBuffer> sections, long total, int index) {
        ByteBuffer blob = ByteBuffer.allocate(size(total, index));
        long skipped = (long) index * fullSize(total);
        for (ByteBuffer section : sections) {
            int start = (int) Math.min(skipped, section.limit());
            skipped -= start;
            blob.put(section.slice(start, Math.min(section.limit() - start, blob.remaining())));
        }
        return blob.array();
    }

    @Override
    void fill(PackedTensor tensor, int first, int count, ByteBuffer target) {
        while (target.hasRemaining()) {
            if (!blob.hasRemaining()) {
                blob = ByteBuffer.wrap(Objects.requireNonNull(contents.get(DecoderBlobs.name(read++, SUFFIX))));
            }
            int length = Math.min(blob.remaining(), target.remaining());
            target.put(blob.slice(blob.position(), length));
            blob.position(blob.position() + length);
        }
        if (!tensor.isWellFormed(target.flip())) {
            throw ModelSettings.invalid("packed tensor " + Safetensors.quote(tensor.name()) + " is malformed");
        }
    }

    @Override
    void requireEnd() {
        // The sizes leave nothing over.
    }
}
