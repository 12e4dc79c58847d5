package computer.autonet.protocol.crypto;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import computer.autonet.base.Hash;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Provider;
import java.util.Arrays;

/**
 * SHA-256 and AES-GCM of many bytes by AWS-LC, the native library in Amazon's Corretto Crypto Provider. It is for a JVM that runs
 * without its optimising compiler, since only that one uses the processor's instructions for them.
 */
public final class NativeBulk {
    /** Longer than what the provider gathers before it calls the library, and no whole number of blocks. */
    private static final int PROBE_SIZE = 2_500;

    private NativeBulk() {}

    /**
     * Lets the library hash and seal from now on, if this machine can load it and it gives the bytes that Java gives.
     *
     * @return whether it does
     */
    public static boolean use() {
        return use(true);
    }

    /**
     * The same for sealing alone, which pays with the optimising compiler, too: that takes up Java's AES-GCM only after thousands of
     * calls, and a blob is one. Until then a seat needs longer to decrypt a trace than for all else beside training.
     */
    public static boolean useForSealing() {
        return use(false);
    }

    private static boolean use(boolean hashes) {
        try {
            AmazonCorrettoCryptoProvider library = AmazonCorrettoCryptoProvider.INSTANCE;
            if (library.getLoadingError() != null || !agreesWithJava(library)) {
                return false;
            }
            if (hashes) {
                Hash.computeBy(MessageDigest.getInstance("SHA-256", library));
            }
            Sealing.computeBy(library);
            return true;
        } catch (LinkageError | GeneralSecurityException | SecurityException unusable) {
            return false;
        }
    }

    private static boolean agreesWithJava(Provider library) throws GeneralSecurityException {
        byte[] probe = new byte[PROBE_SIZE];
        for (int i = 0; i < probe.length; i++) {
            probe[i] = (byte) i;
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(probe);
        Salt salt = Salt.of(hash);
        return Arrays.equals(hash, MessageDigest.getInstance("SHA-256", library).digest(probe))
                && Arrays.equals(Sealing.seal(null, salt, probe), Sealing.seal(library, salt, probe));
    }
}
