package computer.autonet.cli.network;

import computer.autonet.base.Hash;
import java.security.SecureRandom;

/** Draws the secrets of invitations, new keys and generated passwords. */
final class Secrets {
    private Secrets() {}

    static Hash random() {
        byte[] secret = new byte[Hash.SIZE];
        new SecureRandom().nextBytes(secret);
        return Hash.of(secret);
    }
}
