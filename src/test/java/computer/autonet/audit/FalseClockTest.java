package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.TimeMark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * PROC-30 for audits: a host stamps an entry three days ahead, where it can name nothing but what there is today. Three days later
 * the stamp looks as any other, and the entry is still found.
 */
class FalseClockTest {
    private static final long DAYS = Duration.ofDays(3).toMillis();

    @TempDir
    Path temp;

    private final Scene scene = new Scene();
    private final KernelNetwork network = scene.network;
    private final Certifying members = new Certifying(scene);
    private final ProcessId committee = ProcessId.committee(network.genesis.networkId());
    private final SigningKey owner = scene.keys.get(0);
    private final ProcessId account = network.account(owner);

    private TimeMark today = new TimeMark(Certificate.NO_PARENT, 0);

    @BeforeEach
    void certify() {
        today = new TimeMark(members.certify().id(), network.nowMillis);
    }

    /** It stays under way, so that no other log depends on the entry. */
    private SealedEntry payAfter(long millis) {
        network.nowMillis += millis;
        return network.submit(owner, account, new AccountCommand.Transfer(Hash.digest("paid"), Amount.ofTokens(1)));
    }

    /** The network, but for what this entry, the last of its log, names. */
    private LogSource naming(SealedEntry last, Optional<TimeMark> mark) {
        Bytes forged = EntryCodec.seal(account, last.draft().naming(mark), last.previous())
                .stored();
        return new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return super.entries(process, fromSlot).stream()
                        .map(stored -> stored.equals(last.stored()) ? forged : stored)
                        .toList();
            }
        };
    }

    private Optional<Finding> problem(LogSource source) {
        Path folder = temp.resolve("export");
        new Exporter(source, line -> {}).write(folder);
        return new Verifier(new ExportFolder(folder)).verify().problem();
    }

    /** What a member that judges all logs would have certified now. */
    private Batch proposed(LogSource source) {
        return new CertifiedLogs(network.genesis, source, network.marks(), 1)
                .next(1, network.nowMillis, members.state().beacon(), any -> true)
                .batch();
    }

    private void assertFound(SealedEntry last, Optional<TimeMark> mark, String why) {
        LogSource source = naming(last, mark);
        assertThat(problem(source))
                .hasValueSatisfying(found -> assertThat(found.toString()).contains(account.toString(), why));
        assertThat(Tables.at(proposed(source).logs(), account).entries())
                .as("certified up to that entry")
                .isEqualTo(last.draft().slot());
    }

    @Test
    void proc30AnEntryThatNamesACertificateOfThreeDaysBeforeDoesNotHold() {
        assertFound(payAfter(DAYS), Optional.of(today), "more than stamp-lead after");
    }

    @Test
    void proc30NorDoesOneThatNamesNone() {
        assertFound(payAfter(DAYS), Optional.empty(), "names no checkpoint");
    }

    @Test
    void proc30NorOneThatGivesACertificateAnotherTime() {
        SealedEntry last = payAfter(DAYS);
        assertFound(last, Optional.of(new TimeMark(today.id(), network.nowMillis)), "the validators' log lacks");
    }

    @Test
    void proc30NorOneThatGuessesTheTimeOfAMarkThatWillCome() {
        SealedEntry last = payAfter(DAYS);
        var guess = new TimeMark(
                Hash.digest("guess"), last.draft().mark().orElseThrow().atMillis());
        assertFound(last, Optional.of(guess), "the validators' log lacks");
    }

    @Test
    void proc30ACertificateCoversExactlyOneLead() {
        long lead = network.genesis.law().get(Parameter.STAMP_LEAD);
        assertThat(payAfter(lead).draft().mark()).contains(today);
        assertThat(problem(network)).isEmpty();
        assertThat(payAfter(1).draft().mark()).isPresent().isNotEqualTo(Optional.of(today));
    }

    @Test
    void cert14AfterThreeDaysWithoutMembersMoneyMovesAndIsCertifiedWhenTheyAreBack() {
        SealedEntry last = payAfter(DAYS);
        List<SealedEntry> log = network.log(committee);
        assertThat(last.draft().mark())
                .contains(new TimeMark(log.get(log.size() - 1).hash(), network.nowMillis));
        network.settle();
        Certificate next = members.certify();
        assertThat(members.logs.heads().entries(account)).isEqualTo(last.draft().slot() + 1);
        assertThat(payAfter(1).draft().mark().orElseThrow().id()).isEqualTo(next.id());
        assertThat(problem(network)).isEmpty();
    }

    @Test
    void cert14AMemberForgetsOnlyMarksThatAreOlderThanItSays() {
        TimeMark later = payAfter(DAYS).draft().mark().orElseThrow();
        network.marks().forgetBefore(later.atMillis());
        assertThat(network.marks().has(today)).isFalse();
        assertThat(network.marks().has(later)).isTrue();
    }

    @Test
    void audit21AnIncrementMayNameTheMarksOfEarlierParts() throws Exception {
        Path folder = temp.resolve("series");
        try (var series = BackupSeries.open(folder)) {
            for (long pause : new long[] {DAYS, 1, DAYS}) {
                payAfter(pause);
                series.add(network, line -> {}, (part, stored) -> {});
            }
        }
        assertThat(new Verifier(new ExportFolder(folder)).verify().problem()).isEmpty();
    }

    @Test
    void audit02AnExportOfOneLogBringsTheMarksThatItNames() {
        payAfter(DAYS);
        Path folder = temp.resolve("one");
        new Exporter(network, line -> {}).write(folder, List.of(account));
        assertThat(new Verifier(new ExportFolder(folder)).verify().problem()).isEmpty();
    }
}
