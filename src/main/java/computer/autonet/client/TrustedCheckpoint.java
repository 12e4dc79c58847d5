package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;

/**
 * The checkpoint from which a client verifies later ones.
 *
 * @param validators a cached proof of its validator set, which saves reading their log; ignored if empty or of another checkpoint
 */
public record TrustedCheckpoint(Hash id, Bytes validators) {
    public static TrustedCheckpoint of(Hash id) {
        return new TrustedCheckpoint(id, Bytes.EMPTY);
    }
}
