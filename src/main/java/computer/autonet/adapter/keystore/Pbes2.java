package computer.autonet.adapter.keystore;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.PBEParametersGenerator;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.modes.CBCBlockCipher;
import org.bouncycastle.crypto.paddings.PaddedBufferedBlockCipher;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * Bytes under a password, as the JDK and OpenSSL 3 encrypt the parts of a keystore: PBES2 (RFC 8018) with PBKDF2, HMAC-SHA-256 and
 * AES-256-CBC. JDK 17 hashes twice as often for the same key, and a provider takes longer to start than a key to derive.
 */
record Pbes2(PBKDF2Params derivation, byte[] iv, byte[] ciphertext) {
    /** The JDK's own bound: with more, a foreign file could keep a command busy for minutes. */
    private static final BigInteger MOST_ITERATIONS = BigInteger.valueOf(5_000_000);

    private static final int KEY_BITS = 256;

    /** Nothing for any other way to encrypt. */
    static Optional<Pbes2> of(AlgorithmIdentifier algorithm, byte[] ciphertext) {
        if (!algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2)) {
            return Optional.empty();
        }
        PBES2Parameters parts = PBES2Parameters.getInstance(algorithm.getParameters());
        if (!parts.getKeyDerivationFunc().getAlgorithm().equals(PKCSObjectIdentifiers.id_PBKDF2)
                || !parts.getEncryptionScheme().getAlgorithm().equals(NISTObjectIdentifiers.id_aes256_CBC)) {
            return Optional.empty();
        }
        PBKDF2Params derivation =
                PBKDF2Params.getInstance(parts.getKeyDerivationFunc().getParameters());
        if (!derivation.getPrf().getAlgorithm().equals(PKCSObjectIdentifiers.id_hmacWithSHA256)
                || !isBounded(derivation.getIterationCount())) {
            return Optional.empty();
        }
        byte[] iv = ASN1OctetString.getInstance(parts.getEncryptionScheme().getParameters())
                .getOctets();
        return Optional.of(new Pbes2(derivation, iv, ciphertext));
    }

    static boolean isBounded(BigInteger iterations) {
        return iterations.signum() > 0 && iterations.compareTo(MOST_ITERATIONS) <= 0;
    }

    /** CBC proves nothing of what it decrypts: check the file's MAC first. */
    byte[] decrypt(char[] password) throws InvalidCipherTextException {
        var keys = new PKCS5S2ParametersGenerator(new SHA256Digest());
        keys.init(
                PBEParametersGenerator.PKCS5PasswordToUTF8Bytes(password),
                derivation.getSalt(),
                derivation.getIterationCount().intValueExact());
        var cipher = new PaddedBufferedBlockCipher(CBCBlockCipher.newInstance(AESEngine.newInstance()));
        cipher.init(false, new ParametersWithIV(keys.generateDerivedParameters(KEY_BITS), iv));
        byte[] plain = new byte[cipher.getOutputSize(ciphertext.length)];
        int length = cipher.processBytes(ciphertext, 0, ciphertext.length, plain, 0);
        return Arrays.copyOf(plain, length + cipher.doFinal(plain, length));
    }
}
