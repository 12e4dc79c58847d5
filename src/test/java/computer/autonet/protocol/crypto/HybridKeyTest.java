package computer.autonet.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class HybridKeyTest {
    /** The first vector of draft-connolly-cfrg-xwing-kem: seed and entropy are the first 96 bytes of SHAKE128 of nothing. */
    private static final String SEED = "7f9c2ba4e88f827d616045507605853ed73b8093f6efbc88eb1a6eacfa66ef26";

    private static final String ENTROPY = "3cb1eea988004b93103cfb0aeefd2a686e01fa4a58e8a3639ca8a1e3f9ae57e2"
            + "35b8cc873c23dc62b8d260169afa2f75ab916a58d974918835d25e6a435085b2";

    private final HybridKey key = HybridKey.ofSeed(Bytes.ofHex(SEED).toArray());

    @Test
    void key03TheDraftsVectorIsReproduced() {
        assertThat(key.publicKey().toHex())
                .startsWith("e2236b35a8c24b39b10aa1323a96a919a2ced88400633a7b07131713fc14b2b5");
        var sent = HybridKey.encapsulate(key.publicKey(), Bytes.ofHex(ENTROPY).toArray())
                .orElseThrow();
        assertThat(sent.secret().toHex()).isEqualTo("d2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384");
        assertThat(key.decapsulate(sent.ciphertext())).isEqualTo(sent.secret());
    }

    @Test
    void anotherKeyAndAnotherCiphertextGiveAnotherSecret() {
        var sent = HybridKey.encapsulate(key.publicKey(), Bytes.ofHex(ENTROPY).toArray())
                .orElseThrow();
        var other = HybridKey.ofSeed(Hash.digest("other").toArray());
        assertThat(other.decapsulate(sent.ciphertext())).isNotEqualTo(sent.secret());
        for (int at : new int[] {0, 1_087, 1_088, 1_119}) {
            byte[] changed = sent.ciphertext().toArray();
            changed[at] ^= 1;
            assertThat(key.decapsulate(Bytes.of(changed))).as("byte %s", at).isNotEqualTo(sent.secret());
        }
    }

    @Test
    void key03WhatNobodyCanEncryptToIsNoPublicKey() {
        byte[] whole = key.publicKey().toArray();
        assertThat(HybridKey.isPublicKey(Bytes.of(whole))).isTrue();
        assertThat(HybridKey.isPublicKey(Bytes.of(Arrays.copyOf(whole, whole.length - 1))))
                .isFalse();
        byte[] large = whole.clone();
        large[0] = (byte) 0xff;
        large[1] |= 0x0f;
        assertThat(HybridKey.isPublicKey(Bytes.of(large))).as("4,095 of 3,328").isFalse();
        byte[] small = whole.clone();
        Arrays.fill(small, 1_184, 1_216, (byte) 0);
        assertThat(HybridKey.isPublicKey(Bytes.of(small)))
                .as("a point of small order")
                .isFalse();
        byte[] ofOrderFour = small.clone();
        ofOrderFour[1_184] = 1;
        for (byte[] none : List.of(large, small, ofOrderFour, new byte[3])) {
            assertThat(HybridKey.isPublicKey(Bytes.of(none))).isFalse();
            assertThat(HybridKey.encapsulate(
                            Bytes.of(none), Bytes.ofHex(ENTROPY).toArray()))
                    .isEmpty();
        }
    }
}
