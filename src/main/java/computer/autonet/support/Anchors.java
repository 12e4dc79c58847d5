package computer.autonet.support;

import computer.autonet.base.Bytes;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Anchors for signed messages (WORK-01). Without one, two callers that share a key can sign equal bytes in the same millisecond, and
 * both get the receipt of one payment. An anchor has to be unique, not secret.
 */
public final class Anchors {
    private static final int SIZE = 32;

    private Anchors() {}

    public static Bytes random() {
        byte[] anchor = new byte[SIZE];
        ThreadLocalRandom.current().nextBytes(anchor);
        return Bytes.of(anchor);
    }
}
