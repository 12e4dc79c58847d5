package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** What members of the committee read for a certificate, over a real history (CERT-08 to CERT-10). */
class CertifiedLogsTest {
    private static final Beacon BEACON = new Beacon(1, Hash.digest("beacon"));

    private final Scene scene = new Scene();
    private final KernelNetwork network = scene.network;
    private final ProcessId owner = network.account(scene.keys.get(0));
    private final ProcessId other = network.account(scene.keys.get(1));

    private CertifiedLogs logs(LogSource source) {
        return new CertifiedLogs(network.genesis, source, network.marks(), 3);
    }

    private CertifiedLogs.Made next(CertifiedLogs logs, long number) {
        return logs.next(number, network.nowMillis, BEACON, any -> true);
    }

    private static Certificate certificate(CertifiedHeads before, Batch batch) {
        return CertifiedHeads.next(before, batch, Certificate.NO_PARENT, BlobId.of(BatchCodec.encode(batch)));
    }

    private void pay(long tokens) {
        network.nowMillis += 5;
        network.submit(
                scene.keys.get(0),
                owner,
                new AccountCommand.Transfer(scene.keys.get(1).identity().address(), Amount.ofTokens(tokens)));
    }

    @Test
    void cert01Cert08ABatchNamesEveryLogAndTheNextOnlyThoseThatHaveGrown() {
        var mine = logs(network);
        var first = next(mine, 1);
        assertThat(first.batch().logs().keySet()).containsExactlyElementsOf(network.processes());
        assertThat(BatchCodec.decode(BatchCodec.encode(first.batch()))).isEqualTo(first.batch());
        assertThat(certificate(CertifiedHeads.NONE, first.batch()).entries()).isEqualTo(entries());

        var theirs = logs(network);
        var checked = theirs.check(first.batch(), any -> true);
        theirs.take(first.batch(), checked.part().orElseThrow());
        mine.take(first.batch(), first.part());

        assertThat(next(mine, 2).batch().logs()).as("nothing has happened").isEmpty();
        pay(3);
        network.settle();
        var second = next(mine, 2);
        assertThat(second.batch().logs()).containsOnlyKeys(owner, other);
        assertThat(theirs.check(second.batch(), any -> false).part()).isPresent();
        assertThat(certificate(mine.heads(), second.batch()).logRoot())
                .isNotEqualTo(certificate(CertifiedHeads.NONE, first.batch()).logRoot());
        theirs.follow(second.batch());
        assertThat(theirs.heads().entries(owner)).isEqualTo(network.log(owner).size());
        assertThatThrownBy(() -> certificate(theirs.heads(), second.batch()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void cert19ASnapshotKeepsTheMessagesThatWereUnderWayAtItsCertificate() {
        pay(3);
        var mine = logs(network);
        var first = next(mine, 1);
        mine.take(first.batch(), first.part());
        LogsSnapshot kept = LogsSnapshot.ofManifest(mine.snapshot(1).manifest());
        assertThat(kept.underWay()).isNotEmpty();

        var started = logs(network);
        started.resume(mine.heads(), kept.underWay(), mine::certified);
        assertThat(started.heads()).isEqualTo(mine.heads());
        network.settle();
        Batch second = next(mine, 2).batch();
        assertThat(second.logs()).containsKey(other);
        assertThat(next(started, 2).batch()).isEqualTo(second);
    }

    private void adoptDearerSolvers() {
        ProcessId constitution = ExportedLaws.constitution(network.genesis);
        var guardian = scene.keys.get(0);
        network.submit(
                guardian,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Dearer",
                        "work",
                        "",
                        Tables.copyOf(Map.of("solver-stake", 60_000_000L)),
                        Optional.empty(),
                        Optional.empty()));
        network.submit(guardian, constitution, new ConstitutionCommand.GiveOpinion(1, true, ""));
    }

    @Test
    void cert09ALawThatNoCertificateHasYetAlsoCountsWhenTheConstitutionIsNotReadAgain() {
        adoptDearerSolvers();
        var mine = logs(network);
        var theirs = logs(network);
        assertThat(theirs.check(next(mine, 1).batch(), any -> true).part()).isPresent();

        network.nowMillis += network.genesis.law().get(Parameter.ENACTMENT_NOTICE);
        pay(3);
        network.settle();
        Batch again = next(mine, 1).batch();
        assertThat(again).isEqualTo(next(logs(network), 1).batch());
        assertThat(again.law()).isNotEqualTo(network.genesis.law());
        assertThat(theirs.check(again, any -> true).part()).isPresent();
    }

    @Test
    void cert09ABatchWithoutTheConstitutionIsJudgedByTheLawThatItHasAdoptedBefore() {
        adoptDearerSolvers();
        var mine = logs(network);
        var theirs = logs(network);
        var first = next(mine, 1);
        mine.take(first.batch(), first.part());
        theirs.follow(first.batch());

        network.nowMillis += network.genesis.law().get(Parameter.ENACTMENT_NOTICE);
        pay(3);
        network.settle();
        Batch second = next(mine, 2).batch();
        ProcessId marksTheTime = ProcessId.committee(network.genesis.networkId());
        assertThat(second.logs()).containsOnlyKeys(owner, other, marksTheTime);
        assertThat(theirs.check(second, any -> true).broken()).isEmpty();
    }

    @Test
    void cert08WhatIsStampedLaterWaits() {
        long at = network.nowMillis;
        int before = network.log(owner).size();
        pay(3);
        var batch = logs(network).next(1, at, BEACON, any -> true).batch();
        assertThat(Tables.at(batch.logs(), owner).entries()).isEqualTo(before);

        var ahead =
                logs(network).next(1, network.nowMillis, BEACON, any -> true).batch();
        var backdated = new Batch(ahead.network(), 1, at, BEACON, ahead.law(), ahead.logs());
        assertThat(logs(network).check(backdated, any -> true).broken()).contains(owner);
    }

    private static final class Counted extends RelayedLogs {
        private long entries;

        Counted(LogSource source) {
            super(source);
        }

        @Override
        public synchronized List<Bytes> entries(ProcessId process, long fromSlot) {
            List<Bytes> found = super.entries(process, fromSlot);
            entries += found.size();
            return found;
        }
    }

    /** Its revisions are the lengths of the logs, or stay as they are. */
    private final class Revised extends RelayedLogs {
        private final Set<ProcessId> asked = ConcurrentHashMap.newKeySet();
        private final Map<ProcessId, Long> revisions = new LinkedHashMap<>();
        private boolean stuck;

        Revised() {
            super(network);
        }

        @Override
        public Map<ProcessId, Long> revisions() {
            asked.clear();
            if (!stuck) {
                processes()
                        .forEach(process -> revisions.put(
                                process, (long) network.log(process).size()));
            }
            return Map.copyOf(revisions);
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            asked.add(process);
            return super.entries(process, fromSlot);
        }
    }

    private CertifiedLogs afterFirstCertificate(LogSource source) {
        var mine = logs(source);
        var first = next(mine, 1);
        mine.take(first.batch(), first.part());
        return mine;
    }

    @Test
    void cert17ALogThatRestsIsNotReadAndOneThatHasGrownIsUntilItIsCertified() {
        var source = new Revised();
        var mine = afterFirstCertificate(source);
        ProcessId constitution = ExportedLaws.constitution(network.genesis);
        assertThat(next(mine, 2).batch().logs()).isEmpty();
        assertThat(source.asked).containsOnly(constitution);

        long before = network.nowMillis;
        pay(3);
        network.settle();
        assertThat(mine.next(2, before, BEACON, any -> true).batch().logs())
                .as("stamped later")
                .isEmpty();
        assertThat(next(mine, 2).batch().logs()).containsOnlyKeys(owner, other);
        var again = next(mine, 2);
        assertThat(again.batch().logs()).as("after a proposal that was dropped").containsOnlyKeys(owner, other);
        assertThat(source.asked).containsOnly(constitution, owner, other);

        mine.take(again.batch(), again.part());
        assertThat(next(mine, 3).batch().logs()).isEmpty();
        assertThat(source.asked).containsOnly(constitution);
    }

    @Test
    void cert17WhatARevisionHidesIsFoundByAProbeAndThenProposed() {
        var source = new Revised();
        var mine = afterFirstCertificate(source);
        source.stuck = true;
        pay(3);
        network.settle();
        Batch blind = next(mine, 2).batch();
        assertThat(blind.logs()).isEmpty();

        mine.pending().probe(network.processes(), mine.heads());
        assertThat(next(mine, 2).batch().logs()).containsOnlyKeys(owner, other);
    }

    @Test
    void cert08HoweverLongNothingIsCertifiedEachEntryIsReadOnceToFollowAndOnceToJudge() {
        var source = new Counted(network);
        var mine = logs(source);
        mine.next(1, network.nowMillis, BEACON, any -> false);
        long all = source.entries;
        assertThat(all).isEqualTo(entries());
        next(mine, 1);
        assertThat(source.entries).isEqualTo(2 * all);
        for (int i = 0; i < 3; i++) {
            pay(1);
            network.settle();
            var again = next(mine, 1);
            assertThat(again.batch()).isEqualTo(next(logs(network), 1).batch());
            assertThat(mine.check(again.batch(), any -> true).part()).isPresent();
        }
        assertThat(source.entries - 2 * all).as("what has come since").isEqualTo(entries() - all);

        var last = next(mine, 1);
        mine.take(last.batch(), last.part());
        pay(1);
        network.settle();
        assertThat(next(mine, 2).batch().logs()).containsOnlyKeys(owner, other);
    }

    /** A machine that reads ahead still sees what a batch of before says. */
    @Test
    void cert09ABatchOfBeforeIsCheckedByWhoHasReadOn() {
        var mine = logs(network);
        Batch first = next(logs(network), 1).batch();
        pay(2);
        network.settle();
        next(mine, 1);
        var checked = mine.check(first, any -> true);
        mine.take(first, checked.part().orElseThrow());
        Batch second = next(mine, 2).batch();
        assertThat(second.logs()).containsOnlyKeys(owner, other);
        var theirs = logs(network);
        theirs.follow(first);
        assertThat(theirs.check(second, any -> true).part()).isPresent();
    }

    /** What was given wrongly before it was certified does not keep a machine from following the certificate. */
    @Test
    void cert10WhoWasGivenAnotherHistoryReadsItAgain() {
        var lying = new boolean[] {true};
        LogSource forged = forged();
        var mine = logs(new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return (lying[0] ? forged : network).entries(process, fromSlot);
            }
        });
        mine.next(1, network.nowMillis, BEACON, any -> false);
        lying[0] = false;
        Batch first = next(logs(network), 1).batch();
        assertThat(mine.check(first, any -> false).broken()).contains(owner);
        mine.follow(first);
        assertThat(mine.heads().entries(owner)).isEqualTo(network.log(owner).size());
    }

    private long entries() {
        return network.processes().stream()
                .mapToLong(process -> network.log(process).size())
                .sum();
    }

    private LogSource forged() {
        return forged(network.log(owner).size() - 1);
    }

    /** An entry of the owner's log, with money that the rules did not give. */
    private LogSource forged(int slot) {
        SealedEntry last = network.log(owner).get(slot);
        Draft draft = last.draft();
        var gift = new AccountEvent.Credited(Amount.ofTokens(1_000_000), Asset.ATN);
        var changed = new Draft(
                draft.slot(),
                draft.epoch(),
                draft.timestampMillis(),
                draft.law(),
                draft.input(),
                List.of(gift),
                Optional.empty(),
                0,
                draft.outbox(),
                draft.mark());
        return with(EntryCodec.seal(owner, changed, last.previous()));
    }

    /** The network, but the owner's log ends with another entry. */
    private LogSource with(SealedEntry last) {
        return new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                List<Bytes> entries = new ArrayList<>(super.entries(process, fromSlot));
                if (process.equals(owner) && !entries.isEmpty()) {
                    int place = (int) (last.draft().slot() - fromSlot);
                    if (place == entries.size()) {
                        entries.add(last.stored());
                    } else {
                        entries.set(place, last.stored());
                    }
                }
                return entries;
            }
        };
    }

    @Test
    void cert09WhoJudgesALogFindsAForgedEntryAndWhoFollowsItDoesNot() {
        LogSource forged = forged();
        Batch batch =
                logs(forged).next(1, network.nowMillis, BEACON, any -> false).batch();
        assertThat(logs(forged).check(batch, any -> false).part()).isPresent();
        assertThat(logs(forged).check(batch, owner::equals).broken()).contains(owner);
        assertThat(logs(network).check(batch, any -> false).broken())
                .as("an honest node has another log")
                .contains(owner);
    }

    /** Attack: a node exchanges an entry and keeps the last one, whose hash the certificate names. */
    @Test
    void cert10WhoOnlyFollowsALogStillChecksItsHashChain() {
        for (int paid = 0; paid < 2; paid++) {
            pay(3);
            network.settle();
        }
        List<Bytes> log = new ArrayList<>(network.entries(other, 0));
        int slot = log.size() - 2;
        log.set(
                slot,
                EntryCodec.seal(other, EntryCodec.read(other, log.get(slot)).draft(), Hash.digest("elsewhere"))
                        .stored());
        var exchanged = new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return process.equals(other)
                        ? log.subList((int) fromSlot, log.size())
                        : super.entries(process, fromSlot);
            }
        };
        assertThat(logs(exchanged)
                        .check(next(logs(network), 1).batch(), any -> false)
                        .broken())
                .contains(other);
    }

    @Test
    void cert05ALogThatWasDoubtedIsJudgedFromThenOnAndStillFollowedIfItIsCertified() {
        LogSource forged = forged();
        Batch batch =
                logs(forged).next(1, network.nowMillis, BEACON, any -> false).batch();
        var logs = logs(forged);
        logs.doubt(owner);
        assertThat(logs.check(batch, any -> false).broken()).contains(owner);
        Batch own = logs.next(1, network.nowMillis, BEACON, any -> false).batch();
        assertThat(Tables.at(own.logs(), owner).entries())
                .isEqualTo(Tables.at(batch.logs(), owner).entries() - 1);
        logs.follow(batch);
    }

    @Test
    void cert08AForgedLogStaysBehindAndSoDoesWhoReceivedFromIt() {
        var logs = logs(forged());
        int entries = network.log(owner).size();
        Batch batch = next(logs, 1).batch();
        assertThat(Tables.at(batch.logs(), owner).entries()).isEqualTo(entries - 1);
        assertThat(logs(network).check(batch, any -> true).part()).isPresent();
        network.settle();
        Batch later = next(logs(forged(entries - 1)), 1).batch();
        assertThat(Tables.at(later.logs(), owner).entries()).isEqualTo(entries - 1);
        assertThat(Tables.at(later.logs(), other).entries())
                .as("without the payment that the forged entry sent")
                .isEqualTo(network.log(other).size() - 1);
    }

    /** A host invents a payment: the rules accept it, and no log has sent it. */
    @Test
    void cert09AMessageThatNobodySentIsFound() {
        var gift = new Payload.Ask(
                new AccountCommand.Credit(owner.hash(), Amount.ofTokens(1_000_000), Asset.ATN, Optional.empty()));
        ProcessId nobody = ProcessId.owned(Kind.ACCOUNT, network.genesis.networkId(), Hash.digest("nobody"));
        List<SealedEntry> log = network.log(owner);
        SealedEntry last = log.get(log.size() - 1);
        var input = new Input.FromProcess(nobody, 0, 0, network.nowMillis, Hash.digest("entry"), 1, gift);
        var draft = new Draft(
                log.size(),
                1,
                network.nowMillis,
                Optional.empty(),
                input,
                List.of(new AccountEvent.Credited(Amount.ofTokens(1_000_000), Asset.ATN)),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        LogSource invented = with(EntryCodec.seal(owner, draft, last.hash()));
        Batch batch = next(logs(invented), 1).batch();
        assertThat(Tables.at(batch.logs(), owner).entries()).isEqualTo(log.size());
    }

    @Test
    void cert09ABatchNamesWhatWasSentWithWhatWasReceived() {
        pay(3);
        network.settle();
        Batch batch = next(logs(network), 1).batch();
        var heads = new TreeMap<>(batch.logs());
        heads.remove(owner);
        var torn = new Batch(batch.network(), 1, batch.atMillis(), BEACON, batch.law(), heads);
        assertThat(logs(network).check(torn, any -> true).broken()).isPresent();
    }

    @Test
    void cert09EntriesThatAreNotThereYetAreNoReasonToObject() {
        var late = new RelayedLogs(network) {
            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                List<Bytes> entries = super.entries(process, fromSlot);
                return process.equals(other) && !entries.isEmpty() ? entries.subList(0, entries.size() - 1) : entries;
            }
        };
        Batch batch = next(logs(network), 1).batch();
        assertThat(logs(late).check(batch, any -> true))
                .isEqualTo(new CertifiedLogs.Checked(Optional.empty(), Optional.empty()));
    }
}
