package computer.autonet.protocol.autoid;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;

/** An Ed25519 public key with its signature that it agrees to hold an Auto ID. */
public record KeyConsent(Bytes key, Bytes signature) {
    public static KeyConsent of(SigningKey key, AutoId id) {
        return new KeyConsent(key.owner(), Bytes.of(key.sign(message(id))));
    }

    public Identity identity() {
        return Identity.ofOwner(key.toArray());
    }

    boolean isFor(AutoId id) {
        return SignatureScheme.ED25519.verify(key.toArray(), message(id), signature.toArray());
    }

    private static byte[] message(AutoId id) {
        return Commitment.tagged("autonet/autoid/key/1")
                .with(id.tree().hash())
                .with(Hash.digest(id.path()))
                .hash()
                .toArray();
    }
}
