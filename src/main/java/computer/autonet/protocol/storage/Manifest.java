package computer.autonet.protocol.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.overlay.OverlayId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * What has to be known to find a blob's shards, and to check them.
 *
 * @param size of the blob
 * @param layout of its bytes, after {@link Packing} or {@link Alignment}
 * @param shards the root of each {@link ShardTree}, those of the data first
 * @param cuts empty unless the blob is aligned
 * @param zones where the shards may be stored; manifests that differ in them have separate claims and holders (STOR-21)
 */
public record Manifest(BlobId blob, long size, Layout layout, List<Hash> shards, List<Long> cuts, Zones zones) {
    public Manifest {
        shards = List.copyOf(shards);
        cuts = List.copyOf(cuts);
        if (!cuts.isEmpty()
                && !new Alignment(size, cuts).layout(layout.policy()).equals(layout)) {
            throw new IllegalArgumentException("the cuts do not pad " + size + " bytes to " + layout.size());
        }
        if (cuts.isEmpty() && size != layout.size() && !Packing.isPossible(size, layout)) {
            throw new IllegalArgumentException(
                    "a blob of " + size + " bytes is not packed to " + layout.size() + " for " + layout.policy());
        }
        if (shards.size() != layout.policy().shards()) {
            throw new IllegalArgumentException(
                    shards.size() + " shards of a blob that is spread over " + layout.policy());
        }
    }

    public boolean isPacked() {
        return layout.size() < size;
    }

    public Alignment alignment() {
        return new Alignment(size, cuts);
    }

    /** Whether it is one of the blob that an owner wants kept, and as the owner wants it spread. */
    public boolean isOf(Claim claim) {
        return blob.equals(claim.blob())
                && size == claim.size()
                && zones.equals(claim.zones())
                && claim.policy().equals(Optional.of(layout.policy()));
    }

    /** STOR-04: the root over all shards, as {@code ModelShardRegistry} has a model's. */
    public Hash root() {
        return MerkleTree.of(shards.stream().map(this::leaf).toList()).root();
    }

    /** The siblings from a shard's leaf up to {@link #root}. */
    public List<Hash> path(int shard) {
        return MerkleTree.of(shards.stream().map(this::leaf).toList()).path(shard);
    }

    private Hash leaf(Hash shard) {
        return leaf(shard, layout.chunks());
    }

    /** Of a shard with that root and so many chunks. */
    public static Hash leaf(Hash shard, long chunks) {
        return MerkleTree.leaf(ByteBuffer.allocate(2 * Hash.SIZE)
                .put(shard.toArray())
                .putLong(2 * Hash.SIZE - Long.BYTES, chunks)
                .array());
    }

    /** Whether these bytes are that segment of that shard. */
    public boolean proves(int shard, int segment, byte[] content, List<Hash> path) {
        return content.length == layout.segmentLength(segment)
                && MerkleTree.includes(ShardTree.segment(content), segment, layout.stripes(), path, shards.get(shard));
    }

    /** STOR-05: the nodes nearest to this key know what there is to know about a blob. */
    public static OverlayId keyOf(BlobId blob) {
        return OverlayId.of(blob.hash());
    }

    /** STOR-05: the nodes nearest to this key keep the shard. */
    public static OverlayId keyOf(BlobId blob, Policy policy, int shard) {
        return OverlayId.of(Commitment.tagged("autonet/shard/1")
                .with(blob.hash())
                .with(policy.data())
                .with(policy.parity())
                .with(shard)
                .hash());
    }
}
