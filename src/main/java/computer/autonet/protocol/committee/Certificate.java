package computer.autonet.protocol.committee;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;

/**
 * What the committee certifies about all logs of the network at one time (certificate.md). A contract knows it as a
 * {@code Checkpoint}, with the same fields and the same id.
 *
 * @param number the first is 1
 * @param parent id of the one before; zeros for the first
 * @param logRoot over the heads of all logs
 * @param stateRoot over the states of all processes
 * @param withdrawalRoot over all withdrawals to a chain so far
 * @param entries that were recorded since the one before
 * @param batch names the logs that grew since then, with their heads
 */
public record Certificate(
        long number, Hash parent, Hash logRoot, Hash stateRoot, Hash withdrawalRoot, long entries, BlobId batch) {
    /** Stands for the certificate before the first. */
    public static final Hash NO_PARENT = Hash.of(new byte[Hash.SIZE]);

    /** Of an RFC 6962 tree without leaves: a bridge keeps a tree of its own. */
    public static final Hash NO_WITHDRAWALS = Hash.digest(new byte[0]);

    /** Logs that no bridge anchors are certified for chain 0 and contract 0. */
    private static final Bytes NOWHERE = Bytes.EMPTY;

    /** CERT-02: what members sign. */
    public Hash id() {
        return Commitment.tagged("autonet/checkpoint/1")
                .with(NOWHERE)
                .with(NOWHERE)
                .with(number)
                .with(parent)
                .with(logRoot)
                .with(stateRoot)
                .with(withdrawalRoot)
                .with(extent())
                .hash();
    }

    /** What a contract knows as the checkpoint's {@code batchHash}. */
    public Hash extent() {
        return Commitment.tagged("autonet/extent/1")
                .with(entries)
                .with(batch.hash())
                .hash();
    }
}
