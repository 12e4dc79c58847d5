package computer.autonet.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import cafe.cryptography.curve25519.CompressedEdwardsY;
import cafe.cryptography.curve25519.Constants;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.testkit.TestData;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The verifiable random function: the RFC's examples, and nothing that is almost one of its proofs. */
class VrfTest {
    /** RFC 9381, B.3, examples 16 to 18. */
    private static final List<Vector> EXAMPLES = List.of(
            new Vector(
                    "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60",
                    "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
                    "",
                    "8657106690b5526245a92b003bb079ccd1a92130477671f6fc01ad16f26f723f26f8a57ccaed74ee"
                            + "1b190bed1f479d9727d2d0f9b005a6e456a35d4fb0daab1268a1b0db10836d9826a528ca76567805",
                    "90cf1df3b703cce59e2a35b925d411164068269d7b2d29f3301c03dd757876ff"
                            + "66b71dda49d2de59d03450451af026798e8f81cd2e333de5cdf4f3e140fdd8ae"),
            new Vector(
                    "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
                    "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c",
                    "72",
                    "f3141cd382dc42909d19ec5110469e4feae18300e94f304590abdced48aed5933bf0864a62558b3e"
                            + "d7f2fea45c92a465301b3bbf5e3e54ddf2d935be3b67926da3ef39226bbc355bdc9850112c8f4b02",
                    "eb4440665d3891d668e7e0fcaf587f1b4bd7fbfe99d0eb2211ccec90496310eb"
                            + "5e33821bc613efb94db5e5b54c70a848a0bef4553a41befc57663b56373a5031"),
            new Vector(
                    "c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7",
                    "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025",
                    "af82",
                    "9bc0f79119cc5604bf02d23b4caede71393cedfbb191434dd016d30177ccbf8096bb474e53895c36"
                            + "2d8628ee9f9ea3c0e52c7a5c691b6c18c9979866568add7a2d41b00b05081ed0f58ee5e31b3a970e",
                    "645427e5d00c62a23fb703732fa5d892940935942101e456ecca7bb217c61c45"
                            + "2118fec1219202a0edcf038bb6373241578be7217ba85a2687f7a0310b2df19f"));

    /** The order of the group, a prime. */
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private record Vector(String seed, String publicKey, String input, String proof, String output) {}

    private static Bytes hex(String text) {
        return Bytes.of(HexFormat.of().parseHex(text));
    }

    @Test
    void vrf01TheExamplesOfTheRfcAreReproduced() {
        for (Vector example : EXAMPLES) {
            var key = VrfKey.ofSeed(hex(example.seed()).toArray());
            assertThat(key.publicKey()).isEqualTo(hex(example.publicKey()));
            var proved = key.prove(hex(example.input()));
            assertThat(proved.proof()).isEqualTo(hex(example.proof()));
            assertThat(proved.output()).isEqualTo(hex(example.output()));
        }
    }

    @Test
    void vrf03AProofGivesItsOutputForItsKeyAndInputOnly() {
        for (Vector example : EXAMPLES) {
            Bytes key = hex(example.publicKey());
            Bytes input = hex(example.input());
            Bytes proof = hex(example.proof());
            assertThat(Vrf.output(key, input, proof)).contains(hex(example.output()));
            assertThat(Vrf.output(key, hex(example.input() + "00"), proof)).isEmpty();
            for (Vector other : EXAMPLES) {
                if (!other.equals(example)) {
                    assertThat(Vrf.output(hex(other.publicKey()), input, proof)).isEmpty();
                }
            }
        }
    }

    @Test
    void vrf03EveryFlippedBitIsRefused() {
        Vector example = EXAMPLES.get(2);
        Bytes key = hex(example.publicKey());
        Bytes input = hex(example.input());
        for (int bit = 0; bit < 8 * Vrf.PROOF_SIZE; bit++) {
            assertThat(Vrf.output(key, input, flipped(hex(example.proof()), bit)))
                    .as("bit " + bit + " of the proof")
                    .isEmpty();
        }
        for (int bit = 0; bit < 8 * Vrf.KEY_SIZE; bit++) {
            assertThat(Vrf.output(flipped(key, bit), input, hex(example.proof())))
                    .as("bit " + bit + " of the key")
                    .isEmpty();
        }
        assertThat(Vrf.output(key, input, Bytes.EMPTY)).isEmpty();
        assertThat(Vrf.output(Bytes.EMPTY, input, hex(example.proof()))).isEmpty();
    }

    private static Bytes flipped(Bytes bytes, int bit) {
        byte[] changed = bytes.toArray();
        changed[bit / 8] ^= (byte) (1 << bit % 8);
        return Bytes.of(changed);
    }

    /** The same response with the order added passes the equation, and would be a second proof. */
    @Test
    void vrf02AResponseBeyondTheOrderIsRefused() {
        Vector example = EXAMPLES.get(0);
        byte[] proof = hex(example.proof()).toArray();
        BigInteger response = BigInteger.ZERO;
        for (int i = 79; i >= 48; i--) {
            response = response.shiftLeft(8).or(BigInteger.valueOf(proof[i] & 0xff));
        }
        BigInteger beyond = response.add(ORDER);
        for (int i = 48; i < 80; i++) {
            proof[i] = beyond.shiftRight(8 * (i - 48)).byteValue();
        }
        assertThat(Vrf.output(hex(example.publicKey()), hex(example.input()), Bytes.of(proof)))
                .isEmpty();
    }

    /** The eight points whose order divides eight, in every encoding that a lenient reader takes. */
    @Test
    void vrf02PointsOfSmallOrderAndSecondEncodingsAreNoKeys() throws Exception {
        BigInteger p = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
        var small = new ArrayList<Bytes>();
        for (BigInteger y : List.of(
                BigInteger.ONE,
                BigInteger.ZERO,
                p.subtract(BigInteger.ONE),
                p,
                p.add(BigInteger.ONE),
                new BigInteger("2707385501144840649318225287225658788936804267575313519463743609750303402022"),
                new BigInteger("55188659117513257062467267217118295137698188065244968500265048394206261417927"))) {
            for (int sign = 0; sign < 2; sign++) {
                byte[] encoded = new byte[32];
                for (int i = 0; i < 32; i++) {
                    encoded[i] = y.shiftRight(8 * i).byteValue();
                }
                encoded[31] |= (byte) (sign << 7);
                small.add(Bytes.of(encoded));
            }
        }
        assertThat(small).allSatisfy(key -> assertThat(Vrf.isKey(key)).isFalse());
        // One of them is really of order eight: the test's numbers are no accident.
        var eighth = new CompressedEdwardsY(small.get(10).toArray()).decompress();
        assertThat(eighth.isSmallOrder()).isTrue();
        assertThat(eighth.dbl().dbl().isIdentity()).isFalse();
        assertThat(Vrf.isKey(Bytes.of(Constants.ED25519_BASEPOINT.compress().toByteArray())))
                .isTrue();
    }

    @Test
    void vrf04OutputsOfManyKeysAndInputsAreProvedAndSpread() {
        var random = new SplittableRandom(9381);
        int[] ones = new int[8];
        int runs = 200;
        for (int run = 0; run < runs; run++) {
            byte[] seed = new byte[32];
            random.nextBytes(seed);
            byte[] input = new byte[random.nextInt(100)];
            random.nextBytes(input);
            var key = VrfKey.ofSeed(seed);
            var proved = key.prove(Bytes.of(input));
            assertThat(Vrf.output(key.publicKey(), Bytes.of(input), proved.proof()))
                    .contains(proved.output());
            assertThat(key.prove(Bytes.of(input))).isEqualTo(proved);
            for (int bit = 0; bit < 8; bit++) {
                ones[bit] += proved.output().toArray()[0] >> bit & 1;
            }
        }
        // Five standard deviations of a fair coin.
        for (int count : ones) {
            assertThat(count).isBetween(runs / 2 - 36, runs / 2 + 36);
        }
        assertThat(VrfKey.ofSeed(Hash.digest("secret").toArray()).toString())
                .doesNotContain(Hash.digest("secret").toHex());
    }

    /** Proofs of the draft's version 10 leave the key out of the challenge. */
    @Test
    void vrf03ProofsOfTheDraftAreRefused() throws Exception {
        Path file = TestData.require("vectors/rfc9381_tai.json");
        List<String> proofs = Pattern.compile("\"draft_negative_pi\": \"([0-9a-f]{160})\"")
                .matcher(Files.readString(file, StandardCharsets.UTF_8))
                .results()
                .map((MatchResult found) -> found.group(1))
                .limit(EXAMPLES.size())
                .toList();
        assertThat(proofs).isNotEmpty();
        for (Vector example : EXAMPLES) {
            assertThat(proofs)
                    .allSatisfy(
                            proof -> assertThat(Vrf.output(hex(example.publicKey()), hex(example.input()), hex(proof)))
                                    .isEmpty());
        }
    }
}
