package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.storage.Quotas;
import computer.autonet.port.storage.UploadReserve;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AccountQuotasTest {
    private static final Identity OWNER = new Identity(Hash.digest("owner"));
    private static final long MINUTE = 60_000;
    private static final AccountState ONE_ATN = new AccountState(
            Optional.of(OWNER.address()),
            Amount.ofTokens(1),
            new TreeMap<>(),
            0,
            new TreeMap<>(),
            1,
            new TreeMap<>(),
            new TreeMap<>(),
            List.of());

    private long now;
    private long freeBytes;
    private final AccountQuotas quotas = new AccountQuotas(
            owner -> CompletableFuture.completedFuture(ONE_ATN), () -> Instant.ofEpochMilli(now), 500, 1_000);

    private static Claim claim(int blob, long size) {
        return new Claim(
                OWNER,
                Optional.empty(),
                new BlobId(Hash.digest("blob " + blob)),
                size,
                Optional.empty(),
                0,
                Optional.empty(),
                0,
                Bytes.EMPTY,
                List.of(),
                Zones.ANY,
                true);
    }

    private boolean takes(int blob, long size) {
        return !quotas.takeTemporary(claim(blob, size)).toCompletableFuture().isCompletedExceptionally();
    }

    @Test
    void blob22PayloadsLeaveTheQuotaForTrainingAlone() {
        assertThat(takes(1, 1_000)).isTrue();
        assertThat(takes(2, 1)).isFalse();
        assertThat(quotas.take(claim(3, 500), 500)).isCompleted();
        assertThat(quotas.take(claim(4, 1), 1)).isCompletedExceptionally();
    }

    @Test
    void blob22ADeletedPayloadReturnsItsBytesOnceAndOnlyTenMinutesAfterItsUpload() {
        assertThat(takes(1, 600)).isTrue();
        assertThat(takes(2, 400)).isTrue();
        quotas.deleted(claim(1, 600).blob());
        now = 10 * MINUTE - 1;
        assertThat(takes(3, 600)).isFalse();
        now++;
        assertThat(takes(3, 600)).isTrue();
        quotas.deleted(claim(1, 600).blob());
        now += 10 * MINUTE;
        assertThat(takes(4, 100)).isFalse();
    }

    /** It has each payload deleted at once, as a market with the shortest window and a tiny price allows. */
    @Test
    void blob22AnAccountThatBuysFromItselfUploadsOneQuotaInTenMinutesAtMost() {
        long uploaded = 0;
        for (int blob = 0; now < 60 * MINUTE; blob++, now += 1_000) {
            if (takes(blob, 100)) {
                uploaded += 100;
                quotas.deleted(claim(blob, 100).blob());
            }
        }
        assertThat(uploaded).isEqualTo(6 * 1_000);
    }

    @Test
    void blob21AFillingDiskRefusesPayloadsFirstAndARefusalUsesNoQuota() {
        Quotas guarded = new UploadReserve(() -> freeBytes, 8_000).before(quotas);
        freeBytes = 7_999;
        assertThatThrownBy(guarded.takeTemporary(claim(1, 1_000)).toCompletableFuture()::join)
                .hasMessageContaining("DISK_FULL: the node's disk is nearly full");
        assertThat(guarded.take(claim(2, 100), 100)).isCompleted();
        freeBytes = 1_099;
        assertThat(guarded.take(claim(3, 100), 100)).isCompletedExceptionally();
        freeBytes = 8_000;
        assertThat(guarded.takeTemporary(claim(1, 1_000))).isCompleted();
    }
}
