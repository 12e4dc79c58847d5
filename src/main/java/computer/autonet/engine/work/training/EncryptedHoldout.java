package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A held-out set in its proposer's work store: the plaintext's id and the ciphertext, which is uploaded first. */
@SuppressWarnings("ArrayRecordComponent") // One set has megabytes and is never compared.
record EncryptedHoldout(BlobId plaintext, byte[] ciphertext) {
    static EncryptedHoldout decode(byte[] bytes) {
        return new EncryptedHoldout(
                new BlobId(Hash.of(Arrays.copyOf(bytes, Hash.SIZE))),
                Arrays.copyOfRange(bytes, Hash.SIZE, bytes.length));
    }

    byte[] encode() {
        return ByteBuffer.allocate(Hash.SIZE + ciphertext.length)
                .put(plaintext.hash().toArray())
                .put(ciphertext)
                .array();
    }

    BlobId ciphertextId() {
        return BlobId.of(ciphertext);
    }
}
