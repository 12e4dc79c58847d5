package computer.autonet.protocol.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.List;
import java.util.Optional;

/**
 * An owner's signed wish that a blob be kept (BLOB-07).
 *
 * @param account whose account it counts for, if not the signer's own: the signer has a mandate of its owner
 * @param policy how it is spread; absent for one that two nodes have whole, for good
 * @param untilMillis from then on nobody needs to keep it
 * @param agreement the hash of the one that pays those who keep it
 * @param saidMillis orders what an owner says about a blob: the latest counts
 * @param signed the message that says so
 * @param cuts the {@link Alignment} of an upload; ignored when a stored blob is prolonged
 * @param zones where its fragments may be stored
 * @param temporary whether the upload of a whole blob expires (RETAIN-13)
 */
public record Claim(
        Identity owner,
        Optional<Hash> account,
        BlobId blob,
        long size,
        Optional<Policy> policy,
        long untilMillis,
        Optional<Hash> agreement,
        long saidMillis,
        Bytes signed,
        List<Long> cuts,
        Zones zones,
        boolean temporary) {
    public Claim {
        cuts = List.copyOf(cuts);
    }

    public Alignment alignment() {
        return new Alignment(size, cuts);
    }

    /** The layout of an upload that is not packed; packing only makes its shards smaller. */
    public Layout layout() {
        return alignment().layout(policy.orElseThrow());
    }

    /** STOR-11: for so long after its end it can be prolonged; nobody looks at every blob every day. */
    public static final long GRACE_MILLIS = 24 * 3_600_000L;

    /** Whether its time is over, and that to prolong it, too. */
    public boolean isForgottenBy(long millis) {
        return endedBy(millis - GRACE_MILLIS);
    }

    public boolean endedBy(long millis) {
        return policy.isPresent() && untilMillis <= millis;
    }
}
