package computer.autonet.protocol.task;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a task on owner-supplied data needs besides each solver's shard (OWNED-03).
 *
 * @param seed of the round
 * @param keys blob of the encrypted data key; empty if the data is public
 * @param previous the model from which the base was trained, if outer momentum applies (SCALE-02)
 * @param confidentialOwner the project's owner, if the project is confidential (OWNED-21)
 * @param hiddenTasks present if the project has proposers (PROPOSE-01)
 * @param headStartMillis how long before the task's creation its lineup was drawn; 0 without one (AHEAD-04)
 */
public record DataAssignment(
        Hash seed,
        BlobId validation,
        Optional<BlobId> keys,
        Optional<ScalingTerms> scaling,
        Optional<BlobId> previous,
        Optional<Identity> confidentialOwner,
        Optional<HiddenTaskTerms> hiddenTasks,
        long headStartMillis) {

    /** The seed of the data order in one slot. It does not depend on which solver has the slot. */
    public long seedOf(int slot) {
        return slotSeed(seed, slot);
    }

    /** The same from a round's seed, before its task exists. */
    public static long slotSeed(Hash seed, int slot) {
        return firstBytes(Commitment.tagged("autonet/slot-seed/1").with(seed).with(slot));
    }

    /** PROPOSE-05: the seed of the answers to a proposer's tasks. Its beacon comes after the proposer's commitment. */
    public long seedOf(Identity proposer) {
        return firstBytes(Commitment.tagged("autonet/answer-seed/1").with(seed).with(proposer.address()));
    }

    private static long firstBytes(Commitment commitment) {
        return ByteBuffer.wrap(commitment.hash().toArray()).getLong();
    }
}
