package computer.autonet.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Hash;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeBulkTest {
    @BeforeEach
    void used() {
        assumeTrue(NativeEd25519.load().isPresent(), "this machine has no native library");
        assertThat(NativeBulk.use()).isTrue();
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 64, 1023, 1024, 1025, 1_000_003})
    void hashesAreThoseOfJava(int size) throws GeneralSecurityException {
        byte[] all = bytes(size);
        byte[] head = Arrays.copyOf(all, size / 3);
        byte[] tail = Arrays.copyOfRange(all, head.length, size);
        MessageDigest java = MessageDigest.getInstance("SHA-256");
        byte[] expected = java.digest(all);
        MessageDigest stream = Hash.sha256();
        assertThat(stream.getProvider()).isNotSameAs(java.getProvider());
        stream.update(head);
        assertThat(Hash.digest(head, tail).toArray()).isEqualTo(expected);
        assertThat(stream.digest(tail)).isEqualTo(expected);
    }

    /** MSG-14. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 1025, 1_000_003})
    void sealedBlobsAreThoseOfJavaAndChangedOnesDoNotOpen(int size) throws GeneralSecurityException {
        byte[] plaintext = bytes(size);
        Salt salt = Salt.of(bytes(Salt.SIZE));
        byte[] sealed = Sealing.seal(salt, plaintext);
        assertThat(sealed).isEqualTo(Sealing.seal(null, salt, plaintext));
        assertThat(Sealing.open(salt, sealed))
                .isInstanceOfSatisfying(
                        Sealing.Opened.Plaintext.class,
                        opened -> assertThat(opened.bytes()).isEqualTo(plaintext));
        sealed[size / 2] ^= 1;
        assertThat(Sealing.open(salt, sealed)).isInstanceOf(Sealing.Opened.Unopenable.class);
    }
}
