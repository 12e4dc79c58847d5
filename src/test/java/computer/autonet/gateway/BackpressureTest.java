package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.Receipt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Senders against a model of validators with limited speed, on virtual time and with the default parameters. */
class BackpressureTest {
    private static final Identity OWN = new Identity(Hash.digest("own"));
    private static final Identity OUTSIDER = new Identity(Hash.digest("outsider"));
    private static final long MINUTE = 60_000;

    /** The node records 200 messages a second. */
    private static final long WRITE_MILLIS = 5;

    private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private long now = 1_000_000;
    private final Backlog backlog = new Backlog(() -> Instant.ofEpochMilli(now));
    private final Backpressure pacing =
            new Backpressure(backlog, OWN::equals, () -> now, millis -> task -> after(millis, task));
    private long diskFreeMillis;
    private long recorded;
    private long highestLag;

    private void after(long millis, Runnable task) {
        agenda.computeIfAbsent(now + millis, at -> new ArrayList<>()).add(task);
    }

    private void pass(long millis) {
        long end = now + millis;
        while (!agenda.isEmpty() && agenda.firstKey() <= end) {
            now = agenda.firstKey();
            agenda.pollFirstEntry().getValue().forEach(Runnable::run);
            highestLag = Math.max(highestLag, backlog.lagMillis());
        }
        now = end;
    }

    private CompletableFuture<Receipt> send(Identity signer, Kind target) {
        return pacing.pace(signer, target, false, () -> {
                    var receipt = new CompletableFuture<Receipt>();
                    diskFreeMillis = Math.max(now, diskFreeMillis) + WRITE_MILLIS;
                    after(diskFreeMillis - now, () -> {
                        recorded++;
                        receipt.complete(new Receipt(
                                new ProcessId(target, OWN.address()), recorded, now, OWN.address(), List.of()));
                    });
                    return receipt;
                })
                .toCompletableFuture();
    }

    private void keepSending(Identity signer) {
        var unused = send(signer, Kind.ACCOUNT)
                .whenComplete((receipt, failure) -> after(failure == null ? 0 : 5_000, () -> keepSending(signer)));
    }

    /** Each checkpoint covers all that was recorded when the work on it began. */
    private void keepCertifying(long covered, long perSecond) {
        long begun = now;
        long upTo = recorded;
        after((upTo - covered) * 1_000 / perSecond, () -> {
            backlog.observe(begun, 3, Law.FIRST);
            after(
                    Math.max(0, begun + Law.FIRST.get(Parameter.CERTIFICATE_PAUSE) - now),
                    () -> keepCertifying(upTo, perSecond));
        });
    }

    private void halfAnHour(Identity signer, int senders, long checkedPerSecond) {
        keepCertifying(0, checkedPerSecond);
        IntStream.range(0, senders).forEach(sender -> keepSending(signer));
        pass(30 * MINUTE);
    }

    private void overdue(int validators) {
        backlog.observe(now - 1, validators, Law.FIRST);
        IntStream.range(0, 1_000).forEach(message -> backlog.recorded(now));
        pass(MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 256, 800})
    void gate28TheLagStaysBoundedHoweverManySend(int senders) {
        halfAnHour(OUTSIDER, senders, 100);
        assertThat(highestLag).isLessThan(MINUTE);
        assertThat(recorded).as("most of what the validators can check").isGreaterThan(70 * 30 * 60);
    }

    @Test
    void theSameLoadWithoutPacingWouldHaltTheNetwork() {
        halfAnHour(OWN, 256, 100);
        assertThat(highestLag).isGreaterThan(backlog.limitMillis());
    }

    @Test
    void gate28NobodyIsSlowedWhileValidatorsKeepUp() {
        halfAnHour(OUTSIDER, 4, 1_000);
        assertThat(recorded).isEqualTo(30 * MINUTE / WRITE_MILLIS);
    }

    @Test
    void gate28AFullQueueRejectsPaymentsButNotDutiesAndACheckpointEmptiesIt() {
        overdue(3);
        var queued = IntStream.range(0, Backpressure.MAX_QUEUED)
                .mapToObj(any -> send(OUTSIDER, Kind.ACCOUNT))
                .toList();
        assertThatThrownBy(send(OUTSIDER, Kind.ACCOUNT)::join).hasMessageContaining("checkpoints are 60 s behind");
        var exempt = List.of(send(OWN, Kind.ACCOUNT), send(OUTSIDER, Kind.COMMITTEE), send(OUTSIDER, Kind.TASK));
        pass(1_010);
        assertThat(exempt).allSatisfy(receipt -> assertThat(receipt).isCompleted());
        assertThat(queued).filteredOn(CompletableFuture::isDone).hasSize(20);

        backlog.observe(now, 3, Law.FIRST);
        pass(3_000);
        assertThat(queued).allSatisfy(receipt -> assertThat(receipt).isCompleted());
    }

    @Test
    void gate28AProvidersReplyDoesNotWaitBehindRequests() {
        overdue(3);
        var request = send(OUTSIDER, MarketRules.KIND);
        var receipt = new Receipt(new ProcessId(MarketRules.KIND, OWN.address()), 1, now, OWN.address(), List.of());
        var reply = pacing.pace(OUTSIDER, MarketRules.KIND, true, () -> CompletableFuture.completedFuture(receipt));
        assertThat(reply).isCompleted();
        assertThat(request).isNotDone();
    }

    @Test
    void gate28RejectedMessagesDoNotUseUpTheRate() {
        overdue(3);
        for (int i = 0; i < 400; i++) {
            var unused = pacing.pace(
                    OUTSIDER,
                    Kind.ACCOUNT,
                    false,
                    () -> CompletableFuture.failedFuture(new IllegalArgumentException("forged")));
        }
        var honest = send(OUTSIDER, Kind.ACCOUNT);
        pass(2_000);
        assertThat(honest).isCompleted();
    }

    @Test
    void gate28WithoutValidatorsTheLagIsReportedAndNobodyWaits() {
        overdue(0);
        assertThat(backlog.lagMillis()).isEqualTo(MINUTE);
        assertThat(backlog.pressure()).isZero();
    }

    @Test
    void gate28ANetworkThatNeverHadValidatorsHasNoLag() {
        backlog.recorded(now - MINUTE);
        backlog.observe(0, 0, Law.FIRST);
        assertThat(backlog.lagMillis()).isZero();
    }

    @Test
    void gate28PacingEndsWhileValidatorsAreDownAndLetsThemCatchUpAfterwards() {
        overdue(3);
        assertThat(backlog.pressure()).isOne();
        pass(backlog.limitMillis());
        keepSending(OUTSIDER);
        pass(10 * MINUTE);
        assertThat(recorded).isEqualTo(10 * MINUTE / WRITE_MILLIS);

        keepCertifying(0, 100);
        pass(90 * MINUTE);
        assertThat(backlog.lagMillis()).isLessThan(MINUTE);
    }
}
