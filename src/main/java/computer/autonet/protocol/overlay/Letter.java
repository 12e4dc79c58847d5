package computer.autonet.protocol.overlay;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;

/**
 * A question or an answer of one node to another, signed by who wrote it (OVER-09). It holds between these two, in one network, for this
 * exchange and no other.
 *
 * @param sender the key of who wrote it, 32 bytes
 * @param receiver the key of whom it is for; empty if only an address was known
 * @param question of an answer the signature of its question; empty in a question
 * @param content what it says
 */
public record Letter(Bytes sender, Bytes receiver, long writtenMillis, Bytes question, Bytes content, Bytes signature) {
    /** How far apart the clocks of two nodes may be, travel included. */
    public static final long PATIENCE_MILLIS = 60_000;

    public static Letter write(
            Ed25519Key key, Hash network, Bytes receiver, long nowMillis, Bytes question, Bytes content) {
        Bytes sender = key.owner();
        byte[] signature = key.sign(
                digest(network, sender, receiver, nowMillis, question, content).toArray());
        return new Letter(sender, receiver, nowMillis, question, content, Bytes.of(signature));
    }

    private static Hash digest(
            Hash network, Bytes sender, Bytes receiver, long writtenMillis, Bytes question, Bytes content) {
        return Commitment.tagged("autonet/letter/1")
                .with(network)
                .with(sender)
                .with(receiver)
                .with(writtenMillis)
                .with(Hash.digest(question.toArray()))
                .with(Hash.digest(content.toArray()))
                .hash();
    }

    /** Whether its sender signed exactly this for that network. */
    public boolean isSigned(Hash network) {
        return writtenMillis >= 0
                && receiver.size() <= Hash.SIZE
                && sender.size() == Hash.SIZE
                && SignatureScheme.ED25519.verify(
                        sender.toArray(),
                        digest(network, sender, receiver, writtenMillis, question, content)
                                .toArray(),
                        signature.toArray());
    }

    /** Whether it was written about now. */
    public boolean isFresh(long nowMillis) {
        return Math.abs(nowMillis - writtenMillis) <= PATIENCE_MILLIS;
    }
}
