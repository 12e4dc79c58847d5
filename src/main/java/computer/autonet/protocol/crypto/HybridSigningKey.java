package computer.autonet.protocol.crypto;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithContext;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.util.Arrays;

/**
 * An ML-DSA-65 key and an Ed25519 key that sign together, as the composite MLDSA65-Ed25519-SHA512 (MSG-16). A forger must break both.
 * The ML-DSA part comes first in seeds, public keys and signatures.
 */
public final class HybridSigningKey implements SigningKey {
    public static final int SEED_SIZE = 64;

    private static final int LATTICE_SEED_SIZE = 32;
    private static final int LATTICE_KEY_SIZE = 1_952;
    private static final int LATTICE_SIGNATURE_SIZE = 3_309;
    private static final byte[] PREFIX = "CompositeAlgorithmSignatures2025".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LABEL = "COMPSIG-MLDSA65-Ed25519-SHA512".getBytes(StandardCharsets.US_ASCII);

    private final byte[] seed;
    private final MLDSAPrivateKeyParameters lattice;
    private final Ed25519Key classical;
    private final Bytes owner;

    private HybridSigningKey(byte[] seed) {
        this.seed = seed;
        this.lattice = new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_65, Arrays.copyOf(seed, LATTICE_SEED_SIZE));
        this.classical = Ed25519Key.ofSeed(Arrays.copyOfRange(seed, LATTICE_SEED_SIZE, SEED_SIZE));
        this.owner = Bytes.join(Bytes.of(lattice.getPublicKey()), classical.owner());
    }

    /** @param seed two independent random seeds of 32 bytes */
    public static HybridSigningKey ofSeed(byte[] seed) {
        if (seed.length != SEED_SIZE) {
            throw new IllegalArgumentException("a hybrid seed has 64 bytes, not " + seed.length);
        }
        return new HybridSigningKey(seed.clone());
    }

    /** Both seeds, for a keystore to encrypt. */
    public byte[] seed() {
        return seed.clone();
    }

    @Override
    public SignatureScheme scheme() {
        return SignatureScheme.HYBRID;
    }

    @Override
    public Bytes owner() {
        return owner;
    }

    @Override
    public byte[] sign(byte[] message) {
        byte[] signed = representative(message);
        var signer = new MLDSASigner();
        signer.init(true, new ParametersWithContext(lattice, LABEL));
        signer.update(signed, 0, signed.length);
        try {
            return Arrays.concatenate(signer.generateSignature(), classical.sign(signed));
        } catch (CryptoException e) {
            throw new IllegalStateException("ML-DSA signs every message", e);
        }
    }

    /** The owner and the signature must have the scheme's sizes. */
    static boolean verify(byte[] owner, byte[] message, byte[] signature) {
        byte[] signed = representative(message);
        if (!Ed25519Curve.verify(
                Arrays.copyOfRange(owner, LATTICE_KEY_SIZE, owner.length),
                signed,
                Arrays.copyOfRange(signature, LATTICE_SIGNATURE_SIZE, signature.length))) {
            return false;
        }
        var key = new MLDSAPublicKeyParameters(MLDSAParameters.ml_dsa_65, Arrays.copyOf(owner, LATTICE_KEY_SIZE));
        var verifier = new MLDSASigner();
        verifier.init(false, new ParametersWithContext(key, LABEL));
        verifier.update(signed, 0, signed.length);
        return verifier.verifySignature(Arrays.copyOf(signature, LATTICE_SIGNATURE_SIZE));
    }

    /** The bytes that both keys sign. The zero is the length of an empty context. */
    private static byte[] representative(byte[] message) {
        var sha512 = new SHA512Digest();
        byte[] hash = new byte[sha512.getDigestSize()];
        sha512.update(message, 0, message.length);
        sha512.doFinal(hash, 0);
        return Arrays.concatenate(PREFIX, LABEL, new byte[] {0}, hash);
    }

    @Override
    public Salt salt(ProcessId project, long round, String purpose) {
        return Salt.derive(seed, project, round, purpose);
    }

    @Override
    public String toString() {
        return "HybridSigningKey[" + identity() + "]";
    }
}
