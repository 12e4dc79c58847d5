package computer.autonet.adapter.keystore;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.crypto.HybridSigningKey;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.testkit.HybridKeys;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HybridSignaturesTest {
    private static final HybridSigningKey KEY = HybridKeys.of("alice");
    private static final byte[] MESSAGE = {1, 2, 3};

    private static boolean verifies(byte[] signature) {
        return SignatureScheme.HYBRID.verify(KEY.owner().toArray(), MESSAGE, signature);
    }

    @Test
    void msg16SignaturesAreThoseOfBouncyCastlesCompositeAlgorithm() throws GeneralSecurityException {
        var theirs = Signature.getInstance("MLDSA65-Ed25519-SHA512", KeyForms.bouncyCastle());
        theirs.initVerify(KeyForms.certificate("alice", KEY).getPublicKey());
        theirs.update(MESSAGE);
        assertThat(theirs.verify(KEY.sign(MESSAGE))).isTrue();

        theirs.initSign(KeyForms.privateKey(KEY));
        theirs.update(MESSAGE);
        assertThat(verifies(theirs.sign())).isTrue();
    }

    @Test
    void msg16NeitherHalfSignsAlone() {
        assertThat(verifies(KEY.sign(MESSAGE))).isTrue();
        assertThat(verifies(HybridKeys.of("other", "alice").sign(MESSAGE))).isFalse();
        assertThat(verifies(HybridKeys.of("alice", "other").sign(MESSAGE))).isFalse();
    }

    @Test
    void msg13AMalformedLatticeHalfIsInvalidAndThrowsNothing() {
        byte[] genuine = KEY.sign(MESSAGE);
        int hintsEnd = genuine.length - SignatureScheme.ED25519.signatureSize();
        for (int at = hintsEnd - 61; at < hintsEnd; at++) {
            byte[] changed = genuine.clone();
            changed[at] ^= (byte) 0x80;
            assertThat(verifies(changed)).as("byte %d", at).isFalse();
        }
        byte[] owner = KEY.owner().toArray();
        Arrays.fill(owner, 0, owner.length - SignatureScheme.ED25519.ownerSize(), (byte) 0);
        assertThat(SignatureScheme.HYBRID.verify(owner, MESSAGE, genuine)).isFalse();
    }

    @Test
    void aKeystoreKeepsAHybridKeyUnderANewPassword(@TempDir Path folder) {
        Path file = folder.resolve("keys.p12");
        var store = Pkcs12Keys.create(file, "first".toCharArray());
        store.add("alice", KEY);
        store.changePassword("second".toCharArray());
        assertThat(Pkcs12Keys.open(file, "second".toCharArray()).signer("alice").sign(MESSAGE))
                .isEqualTo(KEY.sign(MESSAGE));
    }
}
