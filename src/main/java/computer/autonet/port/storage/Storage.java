package computer.autonet.port.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.BlobException;
import computer.autonet.port.Blobs.Content;
import computer.autonet.protocol.storage.Claim;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Erasure-coded blob storage across nodes (docs/spec/storage.md). A failed stage carries a {@link BlobException}. */
public interface Storage {
    /** Of so many at most the hashes fit in one answer: those of 16 GiB. */
    int MOST_PARTS = 1 << 16;

    /**
     * Spreads a blob as its owner has signed. Completes when its shards are on disks; fails if the bytes are not those of the claim.
     *
     * @param firstByte where the chunks begin: 0, or what an earlier put that was cut off has {@link #received} or less
     */
    CompletionStage<StoredBlob> put(Claim claim, long firstByte, Flow.Publisher<byte[]> chunks);

    /** How many bytes of a blob have come here by a put that is not over; 0 if there is none. */
    long received(BlobId id);

    /**
     * Opens a blob at a byte. Each part is checked before it is given, and the whole if all of it is read.
     *
     * @param most bytes to give; 0: all that follow. What lies behind them is not fetched.
     */
    CompletionStage<Content> get(BlobId id, long firstByte, long most);

    /**
     * The hashes of a blob's parts of {@link computer.autonet.protocol.storage.Layout#SEGMENT} bytes.
     *
     * @param parts from the first byte on; none of what follows them, and none at all if the blob is packed
     */
    record Outline(long size, List<Hash> parts) {
        public Outline {
            parts = List.copyOf(parts);
        }
    }

    /** Whoever has similar bytes finds out in which parts they differ; fails as too large beyond {@link #MOST_PARTS}. */
    CompletionStage<Outline> outline(BlobId id);

    /** What becomes of it; empty if nobody knows the blob. */
    CompletionStage<List<StoredBlob>> stat(BlobId id);

    /** Whether a reachable node knows of a claim that allows this zone, even if no holder of a fragment answers. */
    CompletionStage<Boolean> isClaimed(BlobId id, String zone);

    /** The owners' signed releases of a blob that reachable nodes still have (STOR-11). */
    CompletionStage<List<Bytes>> releases(BlobId id);

    /** What an identity has kept, as far as those know whom this node knows. */
    CompletionStage<List<StoredBlob>> list(Identity owner);

    /** Keeps a blob that is there for as long as a newer claim says. */
    CompletionStage<StoredBlob> prolong(Claim claim);

    /**
     * Takes back a claim; what nobody else claims is deleted.
     *
     * @param signed the owner's word
     */
    CompletionStage<Void> release(Bytes signed);

    /** Makes the shards that are lost anew. */
    CompletionStage<List<StoredBlob>> repair(BlobId id);

    /** The number of nodes with room in each zone; nodes without a zone count under the empty name. */
    default CompletionStage<SortedMap<String, Integer>> zones() {
        return CompletableFuture.completedFuture(new TreeMap<>());
    }
}
