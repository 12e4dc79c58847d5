package computer.autonet.port.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Packing;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Pads a streamed blob at its cuts or compresses it if that helps, splits it into stripes, erasure-codes them and hashes the result (STOR-02,
 * STOR-03, STOR-14, STOR-19).
 */
public final class StripeEncoder {
    /**
     * The segments of a stripe, by shard.
     *
     * @param nodes of the Merkle trees over them; none where they were not computed here
     */
    public record Coded(int stripe, byte[][] segments, List<Hash> nodes) {}

    private enum Form {
        UNDECIDED,
        PLAIN,
        PACKED
    }

    private final Claim claim;
    private final Policy policy;
    private final Compression compression;
    private final StripeCode code;
    private final MessageDigest sha = Hash.sha256();
    private final List<List<Hash>> nodes = new ArrayList<>();

    private Form form;
    private int nextCut;
    private long taken;

    /** What is packed next. */
    private byte[] part;

    private int inPart;

    /** The packed length of each part so far. */
    private final List<Integer> lengths = new ArrayList<>();

    /** Bytes in whole stripes. */
    private long cut;

    private byte[] stripe;
    private int inStripe;

    public StripeEncoder(Claim claim, Compression compression) {
        this.claim = claim;
        this.policy = claim.policy().orElseThrow();
        this.compression = compression;
        this.code = new StripeCode(policy);
        this.form = claim.cuts().isEmpty() ? Form.UNDECIDED : Form.PLAIN;
        this.part = nextPart();
        this.stripe = nextStripe();
        IntStream.range(0, policy.shards()).forEach(i -> nodes.add(new ArrayList<>()));
    }

    private byte[] nextPart() {
        return new byte[(int) Math.min(Packing.PART, claim.size() - taken)];
    }

    private byte[] nextStripe() {
        return new byte
                [(int) Math.min(claim.layout().stripeBytes(), claim.layout().size() - cut)];
    }

    /** The stripes that these bytes complete. */
    public List<byte[]> add(byte[] chunk) throws BlobException {
        sha.update(chunk);
        if (chunk.length > claim.size() - taken - inPart) {
            throw notAsClaimed("it has more than " + claim.size() + " bytes");
        }
        List<byte[]> whole = new ArrayList<>();
        int at = 0;
        while (at < chunk.length) {
            if (form == Form.PLAIN) {
                addPlain(chunk, at, whole);
                return whole;
            }
            int moved = Math.min(chunk.length - at, part.length - inPart);
            System.arraycopy(chunk, at, part, inPart, moved);
            at += moved;
            inPart += moved;
            if (inPart == part.length) {
                pack(whole);
            }
        }
        return whole;
    }

    private void addPlain(byte[] chunk, int from, List<byte[]> whole) {
        long chunkStart = taken - from;
        taken = chunkStart + chunk.length;
        int at = from;
        while (nextCut < claim.cuts().size() && claim.cuts().get(nextCut) < taken) {
            long border = claim.cuts().get(nextCut++);
            int end = (int) (border - chunkStart);
            cut(Arrays.copyOfRange(chunk, at, end), 0, whole);
            padTo(claim.alignment().stored(border), whole);
            at = end;
        }
        cut(chunk, at, whole);
    }

    private void padTo(long position, List<byte[]> whole) {
        cut(new byte[(int) (position - cut - inStripe)], 0, whole);
    }

    /** A part is complete. The first one shows whether packing helps. */
    private void pack(List<byte[]> whole) {
        byte[] packed = compression.compress(part);
        if (form == Form.UNDECIDED) {
            form = Packing.pays(claim.size(), policy, part.length, packed.length) ? Form.PACKED : Form.PLAIN;
        }
        taken += part.length;
        inPart = 0;
        if (form == Form.PLAIN) {
            cut(part, 0, whole);
            part = new byte[0];
            return;
        }
        byte[] kept = packed.length < part.length ? packed : part;
        lengths.add(kept.length);
        cut(kept, 0, whole);
        part = nextPart();
    }

    private void cut(byte[] bytes, int from, List<byte[]> whole) {
        int at = from;
        while (at < bytes.length) {
            int moved = Math.min(bytes.length - at, stripe.length - inStripe);
            System.arraycopy(bytes, at, stripe, inStripe, moved);
            at += moved;
            inStripe += moved;
            if (inStripe == stripe.length) {
                whole.add(stripe);
                cut += inStripe;
                inStripe = 0;
                stripe = nextStripe();
            }
        }
    }

    /** The stripes that are left when all bytes have come. */
    public List<byte[]> rest() throws BlobException {
        if (taken < claim.size()) {
            throw notAsClaimed("it was cut short");
        }
        List<byte[]> whole = new ArrayList<>();
        if (form == Form.PACKED) {
            cut(Packing.end(policy, lengths), 0, whole);
        } else {
            padTo(claim.layout().size(), whole);
        }
        if (inStripe > 0) {
            whole.add(Arrays.copyOf(stripe, inStripe));
            cut += inStripe;
            inStripe = 0;
        }
        return whole;
    }

    public Coded code(int number, byte[] bytes) {
        byte[][] segments = code.segments(bytes);
        List<Hash> hashed = new ArrayList<>();
        for (int shard = 0; shard < segments.length; shard++) {
            boolean copy = shard > 0 && segments[shard] == segments[0];
            hashed.add(copy ? hashed.get(0) : ShardTree.segment(segments[shard]));
            nodes.get(shard).add(hashed.get(shard));
        }
        return new Coded(number, segments, hashed);
    }

    public Manifest manifest() throws BlobException {
        if (!new BlobId(Hash.of(sha.digest())).equals(claim.blob())) {
            throw notAsClaimed("its hash differs");
        }
        return new Manifest(
                claim.blob(),
                claim.size(),
                new Layout(cut, policy),
                nodes.stream().map(own -> ShardTree.of(own).root()).toList(),
                claim.cuts(),
                claim.zones());
    }

    private BlobException notAsClaimed(String why) {
        return new BlobException(Reason.NOT_AS_CLAIMED, "blob " + claim.blob() + " is not what was signed for: " + why);
    }
}
