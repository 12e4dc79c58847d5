package computer.autonet.testkit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.HybridSigningKey;

/** Well-known hybrid signing keys. */
public final class HybridKeys {
    private HybridKeys() {}

    public static HybridSigningKey of(String name) {
        return of(name, name);
    }

    /** The Ed25519 half is the key that tests derive from the name {@code classical}. */
    public static HybridSigningKey of(String lattice, String classical) {
        return HybridSigningKey.ofSeed(Bytes.join(
                        Hash.digest("lattice/" + lattice).bytes(),
                        Hash.digest(classical).bytes())
                .toArray());
    }
}
