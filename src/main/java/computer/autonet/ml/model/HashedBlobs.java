package computer.autonet.ml.model;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.Cores;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** Describes blobs that are encoded from a checkpoint at each access, and caches their hashes (LLAMA-11). */
public final class HashedBlobs {
    private static final int MAX_HASHING_THREADS = 4;

    /** The checksum tells whether the source still gives the same blob, many times faster than the hash. */
    private record Digest(BlobRef reference, int checksum) {
        static final int BYTES = Hash.SIZE + 2 * Integer.BYTES;

        static Digest read(ByteBuffer in) {
            byte[] hash = new byte[Hash.SIZE];
            in.get(hash);
            return new Digest(new BlobRef(new BlobId(Hash.of(hash)), in.getInt()), in.getInt());
        }

        DerivedFile.Content content() {
            return DerivedFile.Content.of(ByteBuffer.allocate(BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(reference.id().hash().toArray())
                    .putInt(reference.size())
                    .putInt(checksum)
                    .flip());
        }
    }

    private HashedBlobs() {}

    /**
     * Hashes the blobs with few of them in memory at a time, unless {@code cache} has the hashes.
     *
     * @param blob encodes the blob with this index in {@code names}; thread-safe
     */
    public static FrozenBlobs of(List<String> names, IntFunction<byte[]> blob, Optional<DerivedFile> cache) {
        List<Digest> digests = cache.flatMap(file -> readDigests(file, names.size()))
                .orElseGet(() -> {
                    List<Digest> computed = hash(names.size(), blob);
                    cache.ifPresent(file ->
                            file.write(computed.stream().map(Digest::content).toList()));
                    return computed;
                });
        Map<String, BlobRef> references = new TreeMap<>();
        Map<String, Supplier<byte[]>> suppliers = new TreeMap<>();
        for (Digest digest : digests) {
            int index = references.size();
            references.put(names.get(index), digest.reference);
            suppliers.put(names.get(index), () -> unchanged(blob.apply(index), digest, cache));
        }
        return new FrozenBlobs(references, LazyBlobs.of(suppliers));
    }

    private static Optional<List<Digest>> readDigests(DerivedFile file, int count) {
        return file.read(
                count,
                sections -> IntStream.range(0, count)
                        .mapToObj(i -> sections.parse(i, next -> Digest.read(next.apply(Digest.BYTES))))
                        .toList());
    }

    /** Each thread holds a blob twice, and together they hold at most half as much as the weights will. */
    private static List<Digest> hash(int count, IntFunction<byte[]> blobs) {
        int threads = Math.min(Math.min(MAX_HASHING_THREADS, Cores.DEFAULT_THREADS), Math.max(1, count / 4));
        var digests = new Digest[count];
        ParallelPhase.run("hashing the weights", count, "parts", new ParallelLoop(threads), i -> {
            byte[] blob = blobs.apply(i);
            digests[i] = new Digest(BlobRef.of(blob), checksum(blob));
        });
        return List.of(digests);
    }

    private static int checksum(byte[] blob) {
        var checksum = new CRC32C();
        checksum.update(blob);
        return (int) checksum.getValue();
    }

    private static byte[] unchanged(byte[] blob, Digest digest, Optional<DerivedFile> cache) {
        if (checksum(blob) != digest.checksum) {
            cache.ifPresent(DerivedFile::remove);
            throw new TrainingException(
                    TrainingException.Reason.PARAMETERS_MISMATCH,
                    "the pretrained model's weights changed while they were in use",
                    "leave its folder alone, and run the command again");
        }
        return blob;
    }
}
