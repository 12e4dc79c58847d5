package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** CERT-12: a log as a node shows it, beside what is certified of it. */
class LogConsistencyMonitorTest {
    private static final Hash NETWORK = Hash.digest("shown");
    private static final ProcessId LOG = ProcessId.owned(Kind.ACCOUNT, NETWORK, Hash.digest("ada"));

    private long certificates;
    private long nowMillis = 1_000_000;
    private long apartMillis = 10_000;
    private final LogConsistencyMonitor logs = new LogConsistencyMonitor(() -> nowMillis);

    /** A chain of entries; another time makes another log. */
    private static List<SealedEntry> log(int length, long millis) {
        List<SealedEntry> all = new ArrayList<>();
        Hash previous = NETWORK;
        for (int slot = 0; slot < length; slot++) {
            var draft = new Draft(
                    slot,
                    1,
                    millis + slot,
                    Optional.of(Law.FIRST),
                    new Input.Tick(millis + slot),
                    List.of(),
                    Optional.empty(),
                    0,
                    List.of(),
                    Optional.empty());
            SealedEntry next = EntryCodec.seal(LOG, draft, previous);
            all.add(next);
            previous = next.hash();
        }
        return all;
    }

    private void certify(List<SealedEntry> log, int entries) {
        var heads = new TreeMap<ProcessId, LogHead>();
        if (entries > 0) {
            heads.put(LOG, new LogHead(entries, log.get(entries - 1).hash(), Hash.digest("state")));
        }
        logs.certified(new Batch(NETWORK, ++certificates, 1, new Beacon(0, NETWORK), Law.FIRST, heads));
        nowMillis += apartMillis;
    }

    @Test
    void cloud14OnlyATrustedHeadCertifiesEntries() {
        List<SealedEntry> log = log(12, 1_000);
        logs.opened(LOG, 0);
        certify(log, 5);
        logs.trusted();
        assertThat(logs.certifiedEntries(LOG)).isZero();
        log.subList(0, 5).forEach(logs::shown);
        assertThat(logs.certifiedEntries(LOG)).isEqualTo(5);
        certify(log, 10);
        logs.trusted();
        List<SealedEntry> invented = log(12, 2_000);
        certify(invented, 12);
        invented.subList(5, 12).forEach(logs::shown);
        assertThat(logs.certifiedEntries(LOG)).isEqualTo(5);
    }

    @Test
    void cert12TheCertifiedLogIsFineWheneverItIsShown() {
        List<SealedEntry> log = log(30, 1_000);
        logs.opened(LOG, 0);
        log.subList(0, 10).forEach(logs::shown);
        certify(log, 10);
        certify(log, 20);
        log.subList(10, 25).forEach(logs::shown);
        certify(log, 22);
        for (int i = 0; i < LogConsistencyMonitor.PATIENCE * 2; i++) {
            certify(log, 0);
        }
        assertThat(logs.problem()).isEmpty();
    }

    @Test
    void cert12AnotherLogIsFoundBeforeAndAfterItsCertificate() {
        List<SealedEntry> log = log(10, 1_000);
        List<SealedEntry> invented = log(10, 2_000);
        logs.opened(LOG, 0);
        invented.forEach(logs::shown);
        certify(log, 7);
        assertThat(logs.problem()).hasValueSatisfying(why -> assertThat(why).contains("differs from the checkpoint"));

        var later = new LogConsistencyMonitor(() -> nowMillis);
        later.opened(LOG, 0);
        var heads = new TreeMap<ProcessId, LogHead>();
        heads.put(LOG, new LogHead(7, log.get(6).hash(), Hash.digest("state")));
        later.certified(new Batch(NETWORK, 1, 1, new Beacon(0, NETWORK), Law.FIRST, heads));
        invented.forEach(later::shown);
        assertThat(later.problem()).isPresent();
    }

    @Test
    void cert12CertificatesThatComeAllAtOnceAfterAnOutageLeaveALogTimeToFollow() {
        List<SealedEntry> log = log(10, 1_000);
        logs.opened(LOG, 0);
        apartMillis = 10;
        certify(log, 8);
        for (int i = 0; i < 2 * LogConsistencyMonitor.PATIENCE; i++) {
            certify(log, 0);
        }
        log.forEach(logs::shown);
        assertThat(logs.problem()).isEmpty();
    }

    @Test
    void cert12WhatIsKeptBackIsFoundAndWhatNobodyFollowsIsNot() {
        List<SealedEntry> log = log(10, 1_000);
        logs.opened(LOG, 0);
        log.subList(0, 5).forEach(logs::shown);
        certify(log, 8);
        for (int i = 1; i < LogConsistencyMonitor.PATIENCE; i++) {
            certify(log, 0);
            assertThat(logs.problem()).isEmpty();
        }
        certify(log, 0);
        assertThat(logs.problem()).hasValueSatisfying(why -> assertThat(why).contains("keeps it back"));

        var idle = new LogConsistencyMonitor(() -> nowMillis);
        idle.opened(LOG, 0);
        idle.closed(LOG, 0);
        idle.opened(LOG, 9);
        var heads = new TreeMap<ProcessId, LogHead>();
        heads.put(LOG, new LogHead(8, log.get(7).hash(), Hash.digest("state")));
        for (int i = 1; i <= LogConsistencyMonitor.PATIENCE * 2; i++) {
            idle.certified(new Batch(NETWORK, i, 1, new Beacon(0, NETWORK), Law.FIRST, heads));
            nowMillis += apartMillis;
        }
        assertThat(idle.problem()).isEmpty();
    }

    @Test
    void cert12TwoHistoriesForTwoWhoAskAreFoundAtOnce() {
        logs.opened(LOG, 0);
        logs.opened(LOG, 0);
        logs.shown(log(3, 1_000).get(2));
        logs.shown(log(3, 2_000).get(2));
        assertThat(logs.problem()).hasValueSatisfying(why -> assertThat(why).contains("two of them"));
    }

    @Test
    void cert16AnEntryWaitsUntilATrustedCertificateIsFoundToCoverIt() {
        List<SealedEntry> log = log(10, 1_000);
        logs.opened(LOG, 0);
        long first = nowMillis;
        log.subList(0, 4).forEach(logs::shown);
        certify(log, 0);
        logs.trusted();
        assertThat(logs.waitingSinceMillis()).as("a batch of other logs").hasValue(first);

        long second = nowMillis;
        log.subList(4, 6).forEach(logs::shown);
        certify(log, 4);
        assertThat(logs.waitingSinceMillis()).as("a batch that is not trusted").hasValue(first);
        certify(log, 0);
        logs.trusted();
        assertThat(logs.waitingSinceMillis()).as("a trusted one after it").hasValue(second);

        certify(log, 10);
        logs.trusted();
        assertThat(logs.waitingSinceMillis()).as("a head that is not shown").hasValue(second);
        log.subList(6, 10).forEach(logs::shown);
        assertThat(logs.waitingSinceMillis()).isEmpty();
    }

    @Test
    void cert16AnUntrustedHeadDoesNotStandInForATrustedOneOfTheSameLength() {
        logs.opened(LOG, 0);
        certify(log(10, 1_000), 10);
        logs.trusted();
        List<SealedEntry> invented = log(10, 2_000);
        certify(invented, 10);
        invented.forEach(logs::shown);
        assertThat(logs.waitingSinceMillis()).hasValue(nowMillis);
    }

    @Test
    void cert16ThePastOfAnIdleLogDoesNotWaitAndWhatIsBackdatedDoes() {
        List<SealedEntry> log = log(10, 1_000);
        logs.began(5_000);
        logs.opened(LOG, 0);
        log.subList(0, 9).forEach(logs::shown);
        nowMillis += LogConsistencyMonitor.CATCH_UP_MILLIS;
        log.subList(0, 9).forEach(logs::shown);
        assertThat(logs.waitingSinceMillis()).isEmpty();

        logs.shown(log.get(9));
        assertThat(logs.waitingSinceMillis()).hasValue(nowMillis);
    }
}
