package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.v1.SpreadBlob;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What ends a claim that a backup has saved. */
class SavedClaimsTest {
    private static final Hash NETWORK = Hash.digest("network");
    private static final BlobId FILE = BlobId.of(new byte[1]);
    private static final SigningKey ADA = KernelNetwork.key("ada");
    private static final SigningKey BOB = KernelNetwork.key("bob");
    private static final long NOW = KernelNetwork.START_MILLIS;
    private static final long UNTIL = NOW + 3_600_000;
    private static final List<SpreadBlob> SAVED = claim(ADA, NOW);

    private static List<SpreadBlob> claim(SigningKey owner, long millis) {
        Bytes signed =
                StorageCodec.sign(owner, NETWORK, StorageCodec.Wish.spread(FILE, 1, Policy.TWO_COPIES, UNTIL), millis);
        return List.of(SpreadBlob.newBuilder()
                .addClaims(SpreadBlob.Claim.newBuilder().setKeep(Ids.bytes(signed)))
                .build());
    }

    private static List<SpreadBlob> kept(long millis, List<SpreadBlob> listed, Bytes... releases) {
        return new SavedClaims(NETWORK, millis, id -> List.of(releases)).unlisted(SAVED, listed);
    }

    @Test
    void audit23OnlyItsOwnersLaterReleaseOfThatFileCounts() {
        assertThat(kept(NOW, List.of(), StorageCodec.signRelease(ADA, NETWORK, FILE, NOW + 1)))
                .isEmpty();
        assertThat(kept(
                        NOW,
                        List.of(),
                        StorageCodec.signRelease(ADA, NETWORK, FILE, NOW - 1),
                        StorageCodec.signRelease(BOB, NETWORK, FILE, NOW + 1),
                        StorageCodec.signRelease(ADA, NETWORK, BlobId.of(new byte[2]), NOW + 1),
                        Bytes.of(new byte[3])))
                .isEqualTo(SAVED);
    }

    @Test
    void audit23OnlyItsOwnersLaterClaimReplacesIt() {
        assertThat(kept(NOW, claim(ADA, NOW + 1))).isEmpty();
        assertThat(kept(NOW, claim(ADA, NOW - 1))).isEqualTo(SAVED);
        assertThat(kept(NOW, claim(BOB, NOW + 1))).isEqualTo(SAVED);
    }

    @Test
    void audit23ItLastsWhileItCanBeExtended() {
        assertThat(kept(UNTIL + Claim.GRACE_MILLIS - 1, List.of())).isEqualTo(SAVED);
        assertThat(kept(UNTIL + Claim.GRACE_MILLIS, List.of())).isEmpty();
    }
}
