package computer.autonet.client.encryption;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Deterministic authenticated encryption of a project's blobs (OWNED-17, OWNED-23). The nonce is a keyed hash of the content, as in
 * SIV (Rogaway and Shrimpton, 2006), so members who compute the same bytes store the same blob, and the rules can compare ids.
 *
 * @param key empty for public blobs, which are stored as they are
 */
public record BlobCipher(Optional<Salt> key) {
    public static final BlobCipher PLAIN = new BlobCipher(Optional.empty());

    public boolean encrypts() {
        return key.isPresent();
    }

    /** How much longer than its content a stored blob is, in bytes. */
    public int overhead() {
        return encrypts() ? Hash.SIZE + Sealing.OVERHEAD : 0;
    }

    public byte[] encrypt(byte[] plaintext) {
        return encrypts() ? seal(nonce(Hash.digest(plaintext)), plaintext) : plaintext;
    }

    /** OWNED-26: the owner is SIV's associated data. It changes only the nonce, so {@link #decrypt} and earlier releases read the blob. */
    public byte[] encryptFor(Identity owner, byte[] plaintext) {
        return encrypts() ? seal(nonce(owner, Hash.digest(plaintext)), plaintext) : plaintext;
    }

    private Hash nonce(Hash content) {
        return key.orElseThrow().bound(content).hash();
    }

    private Hash nonce(Identity owner, Hash content) {
        return nonce(Commitment.tagged("autonet/owned-blob/1")
                .with(owner.address())
                .with(content)
                .hash());
    }

    private byte[] seal(Hash nonce, byte[] plaintext) {
        byte[] ciphertext = Sealing.seal(key.orElseThrow().bound(nonce), plaintext);
        return ByteBuffer.allocate(Hash.SIZE + ciphertext.length)
                .put(nonce.toArray())
                .put(ciphertext)
                .array();
    }

    private static Hash nonceOf(byte[] blob) {
        return Hash.of(Arrays.copyOf(blob, Hash.SIZE));
    }

    /** Like {@link #decrypt}, but also empty unless the blob was encrypted for this owner, or for none. */
    public Optional<byte[]> decryptFor(Identity owner, byte[] blob) {
        if (key.isEmpty()) {
            return Optional.of(blob);
        }
        return decrypt(blob).filter(plaintext -> {
            Hash content = Hash.digest(plaintext);
            return nonceOf(blob).equals(nonce(owner, content)) || nonceOf(blob).equals(nonce(content));
        });
    }

    /** Empty if the blob was changed, or encrypted under another key. */
    public Optional<byte[]> decrypt(byte[] blob) {
        if (key.isEmpty()) {
            return Optional.of(blob);
        }
        if (blob.length < Hash.SIZE) {
            return Optional.empty();
        }
        Salt salt = key.get().bound(nonceOf(blob));
        return Sealing.open(salt, Arrays.copyOfRange(blob, Hash.SIZE, blob.length))
                        instanceof Sealing.Opened.Plaintext plaintext
                ? Optional.of(plaintext.bytes())
                : Optional.empty();
    }

    /** Like {@link #decrypt}, but throws a {@link RefusedException} MODEL_UNUSABLE instead of returning nothing. */
    public byte[] decryptOrThrow(byte[] blob) {
        return decrypt(blob)
                .orElseThrow(() -> new RefusedException(
                        "MODEL_UNUSABLE",
                        "blob " + BlobId.of(blob) + " is not encrypted under the project's key",
                        "use the model of another round"));
    }

    /** Downloads and decrypts a blob whose content has at most {@code maxBytes}. */
    public CompletionStage<byte[]> download(NetworkClient network, BlobId id, long maxBytes) {
        return network.getBlob(id, maxBytes + overhead()).thenApply(this::decryptOrThrow);
    }

    /** The key of an update. Its salt is revealed in the log, so in a confidential project the salt alone must not open it. */
    public Salt updateKey(Salt salt) {
        Hash purpose = Commitment.tagged("autonet/update-key/1")
                .with(Hash.of(salt.toArray()))
                .hash();
        return key.map(secret -> secret.bound(purpose)).orElse(salt);
    }

    /** A name for a stored blob's content that only holders of the key can compute. */
    public BlobId secretName(BlobId stored) {
        Hash purpose =
                Commitment.tagged("autonet/secret-name/1").with(stored.hash()).hash();
        return key.map(secret -> new BlobId(secret.bound(purpose).hash())).orElse(stored);
    }
}
