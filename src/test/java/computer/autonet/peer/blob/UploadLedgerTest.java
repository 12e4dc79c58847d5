package computer.autonet.peer.blob;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.Town;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.port.storage.TemporaryUploads;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.MemoryIndex;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UploadLedgerTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final Identity BOB = new Identity(Hash.digest("bob"));
    private static final BlobId ID = BlobId.of(new byte[3]);

    private final HeldBlobs disk = new HeldBlobs();
    private final MemoryIndex rows = new MemoryIndex();
    private long now = 100;
    private final UploadLedger ledger =
            new UploadLedger(rows, disk, Duration.ofMillis(30), () -> Instant.ofEpochMilli(now), Runnable::run);

    private void upload(Identity uploader) {
        Town.get(ledger.uploading(ID, uploader, false));
        store();
    }

    private void store() {
        Town.get(disk.put(new ByteArrayInputStream(new byte[3])));
    }

    private boolean survives(Map<Identity, Long> released) {
        Town.get(ledger.prune(ID, released));
        return Town.get(disk.has(ID));
    }

    @Test
    void retain04EveryUploadMustBeReleased() {
        upload(ALICE);
        upload(BOB);
        assertThat(survives(Map.of(BOB, 100L))).isTrue();
        assertThat(survives(Map.of(BOB, 100L, ALICE, 99L))).isTrue();
        assertThat(survives(Map.of(BOB, 100L, ALICE, 100L))).isFalse();
    }

    @Test
    void retain04ABlobOfUnknownOriginCannotBeAdoptedByUploadingItAgain() {
        store();
        upload(BOB);
        assertThat(survives(Map.of(BOB, 1_000L))).isTrue();
    }

    @Test
    void retain05AnUploadSurvivesADeletionThatWasDecidedBeforeIt() {
        upload(ALICE);
        UploadRecord deletion = Town.get(ledger.read(ID)).release(Map.of(ALICE, 100L), false);
        assertThat(deletion.isPruned()).isTrue();
        upload(ALICE);
        now = 1_000;
        Town.get(ledger.merge(ID, deletion));
        assertThat(Town.get(disk.has(ID))).isTrue();
    }

    @Test
    void retain06ADeletionIsRecordedFirstAndFinishedLater() {
        upload(ALICE);
        rows.writesLeft = 1;
        assertThat(ledger.prune(ID, Map.of(ALICE, 100L))).isCompletedExceptionally();
        assertThat(Town.get(disk.has(ID))).isTrue();
        Town.get(ledger.read(ID));
        assertThat(Town.get(disk.has(ID))).isFalse();
    }

    @Test
    void aRecordWithTooManyUploadersBecomesPermanent() {
        UploadRecord known = UploadRecord.NONE;
        for (int i = 0; i <= UploadRecord.MAX_UPLOADERS; i++) {
            known = known.uploaded(new Identity(Hash.digest("uploader " + i)), 1, false);
        }
        assertThat(known).isEqualTo(UploadRecord.PERMANENT);
    }

    @Test
    void retain12APeersDeletionWaitsForThisNodesTime() {
        upload(ALICE);
        UploadRecord deletion = Town.get(ledger.read(ID)).release(Map.of(ALICE, 100L), false);
        now = 129;
        assertThat(Town.get(ledger.merge(ID, deletion)).isPruned()).isFalse();
        assertThat(Town.get(disk.has(ID))).isTrue();
        now = 130;
        Town.get(ledger.merge(ID, deletion));
        assertThat(Town.get(disk.has(ID))).isFalse();
    }

    @Test
    void retain12ANodeInsistsOnTheLongerTimeThatItOncePromised() {
        new RetentionTimes(rows, Duration.ofMillis(60)).begin(0);
        new RetentionTimes(rows, Duration.ofMillis(30)).begin(10);
        assertThat(Town.get(ledger.hasExpired(9, 41))).isFalse();
        assertThat(Town.get(ledger.hasExpired(9, 40))).isTrue();
        assertThat(Town.get(ledger.hasExpired(10, 71))).isFalse();
        assertThat(Town.get(ledger.hasExpired(10, 70))).isTrue();
    }

    @Test
    void retain14OnlyATemporaryUploadIsReleasedEarly() {
        upload(ALICE);
        assertThat(Town.get(ledger.pruneEarly(ID, Map.of(ALICE, 100L)))).isFalse();
    }

    @Test
    void retain14AnAnswerThatIsUploadedAgainSurvivesTheReleaseOfItsFirstRequest() {
        Town.get(ledger.uploading(ID, ALICE, true));
        store();
        now = 200;
        Town.get(ledger.uploading(ID, ALICE, true));
        assertThat(Town.get(ledger.pruneEarly(ID, Map.of(ALICE, 199L)))).isFalse();
        assertThat(Town.get(ledger.pruneEarly(ID, Map.of(ALICE, 200L)))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retain14ByDefaultAPeersDeletionWaitsThirtyDaysUnlessNobodyNeedsThePayload(boolean unneeded) {
        var byDefault = new UploadLedger(rows, disk, Duration.ZERO, () -> Instant.ofEpochMilli(now), Runnable::run);
        List<BlobId> reported = new ArrayList<>();
        byDefault.onPruned(reported::add);
        Town.get(byDefault.uploading(ID, ALICE, true));
        store();
        var deletion = UploadRecord.decode(Town.get(byDefault.read(ID))
                .release(Map.of(ALICE, 100L), unneeded)
                .encode());
        now += Duration.ofDays(30).toMillis() - 1;
        Town.get(byDefault.merge(ID, deletion));
        assertThat(Town.get(disk.has(ID))).isEqualTo(!unneeded);
        now++;
        Town.get(byDefault.merge(ID, deletion));
        assertThat(Town.get(disk.has(ID))).isFalse();
        assertThat(reported).containsOnly(ID);
    }

    @Test
    void retain01ByDefaultAPayloadFromBeforeTheRecordsStays() {
        store();
        var byDefault = new UploadLedger(rows, disk, Duration.ZERO, () -> Instant.ofEpochMilli(now), Runnable::run);
        assertThat(Town.get(byDefault.pruneEarly(ID, Map.of(ALICE, 100L)))).isFalse();
        assertThat(Town.get(disk.has(ID))).isTrue();
    }

    @Test
    void retain13AHostQueuesAGatewaysTemporaryUploadUntilItIsPruned() {
        var queue = new TemporaryUploads(rows);
        Town.get(ledger.merge(
                ID,
                UploadRecord.decode(UploadRecord.NONE.uploaded(ALICE, 90, true).encode())));
        assertThat(queue.madeBy(89, "", 9)).isEmpty();
        assertThat(queue.madeBy(90, "", 9)).containsExactly(new TemporaryUploads.Upload(90, ID, ALICE));
        Town.get(ledger.prune(ID, Map.of(ALICE, 90L)));
        assertThat(queue.madeBy(90, "", 9)).isEmpty();
    }

    @Test
    void retain13ATemporaryUploadThroughAnotherNodeDoesNotEndAnOrdinaryOne() {
        UploadRecord ordinary = UploadRecord.NONE.uploaded(ALICE, 10, false);
        UploadRecord temporary = UploadRecord.NONE.uploaded(ALICE, 20, true);

        assertThat(ordinary.merge(temporary)).isEqualTo(temporary.merge(ordinary));
        assertThat(ordinary.merge(temporary).temporary(ID)).isEmpty();
    }

    @Test
    void retain13AnOrdinaryUploadOutlastsTemporaryOnesBeforeAndAfterIt() {
        Town.get(ledger.uploading(ID, ALICE, true));
        upload(ALICE);
        Town.get(ledger.uploading(ID, ALICE, true));
        assertThat(new TemporaryUploads(rows).madeBy(Long.MAX_VALUE, "", 9)).isEmpty();
    }
}
