package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeRules;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.VrfKey;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.TimeMark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules CERT-02 to CERT-07 and CERT-14, each by its sentence. Four members: a, b and c with 500 ATN, d with 1,000. */
class CertificateRulesTest {
    private static final ProcessId BROKEN = process(Kind.TASK, "broken");

    private final Bench<CommitteeState, CommitteeCommand, CommitteeEvent> committee =
            new Bench<>(new CommitteeRules(), ProcessId.committee(Bench.GENESIS.networkId()));

    private static Secp256k1Key chain(String name) {
        return Secp256k1Key.ofSeed(Hash.digest("chain of " + name).toArray());
    }

    private void enrol(String name, long tokens) {
        Identity who = identity(name);
        var keys = new TreeMap<>(Map.of(
                KeyUse.VRF,
                VrfKey.ofSeed(Hash.digest("vrf of " + name).toArray()).publicKey(),
                KeyUse.CHAIN,
                chain(name).ethereumAddress()));
        long until = committee.nowMillis + Duration.ofDays(365).toMillis();
        var backing = new Backing(
                who.address(), 7, CommitteeCommand.Enrol.PURPOSE, Asset.ATN, Amount.ofTokens(tokens), until, keys);
        accepted(committee.ask(account(who), new CommitteeCommand.Enrol().with(backing)));
    }

    @BeforeEach
    void members() {
        enrol("a", 500);
        enrol("b", 500);
        enrol("c", 500);
        enrol("d", 1_000);
    }

    private Certificate next(String logs) {
        return new Certificate(
                committee.state.certification().number(),
                committee.state.certification().parent(),
                Hash.digest(logs),
                Hash.digest("states"),
                Certificate.NO_WITHDRAWALS,
                12,
                new BlobId(Hash.digest("batch")));
    }

    private Decision<CommitteeEvent> propose(String name, String logs) {
        return committee.ask(identity(name), new CommitteeCommand.Propose(next(logs), committee.nowMillis));
    }

    private Candidate open() {
        return committee.state.certification().open().orElseThrow();
    }

    private Hash id() {
        return open().certificate().id();
    }

    private Decision<CommitteeEvent> approve(String name) {
        return committee.ask(identity(name), new CommitteeCommand.Approve(id(), open().objections()));
    }

    private Decision<CommitteeEvent> sign(String name) {
        var signature = Bytes.of(chain(name).signDigest(id().toArray()));
        return committee.ask(identity(name), new CommitteeCommand.Sign(id(), signature));
    }

    private Optional<SignedCertificate> last() {
        return committee.state.certification().last();
    }

    /** All check it and all sign it, as far as they are asked. */
    private void certify(String logs) {
        accepted(propose("a", logs));
        accepted(approve("b"));
        accepted(approve("c"));
        accepted(approve("d"));
        accepted(sign("d"));
        accepted(sign("b"));
        accepted(sign("c"));
    }

    /** By hand: the layout of the contract's checkpoint id, here for chain 0 and contract 0. */
    @Test
    void cert02TheIdIsThatOfTheContractsCheckpoint() {
        assertThat(next("logs").id().toHex())
                .isEqualTo(computer.autonet.base.Commitment.tagged("autonet/checkpoint/1")
                        .with(0)
                        .with(0)
                        .with(1)
                        .with(Hash.of(new byte[32]))
                        .with(Hash.digest("logs"))
                        .with(Hash.digest("states"))
                        .with(Hash.digest(""))
                        .with(computer.autonet.base.Commitment.tagged("autonet/extent/1")
                                .with(12)
                                .with(Hash.digest("batch"))
                                .hash())
                        .hash()
                        .toHex());
    }

    @Test
    void cert03CertificatesFollowOneAnotherNoFasterThanTheLawSays() {
        refused(propose("stranger", "logs"), Code.NOT_A_MEMBER);
        certify("logs");
        assertThat(last())
                .map(SignedCertificate::certificate)
                .map(Certificate::number)
                .contains(1L);
        refused(propose("a", "more"), Code.INVALID_ARGUMENT);
        committee.nowMillis += 10_000;
        var old = new CommitteeCommand.Propose(last().orElseThrow().certificate(), committee.nowMillis);
        refused(committee.ask(identity("a"), old), Code.WRONG_PHASE);
        var ahead = new CommitteeCommand.Propose(next("more"), committee.nowMillis + 10_001);
        refused(committee.ask(identity("a"), ahead), Code.INVALID_ARGUMENT);
        accepted(propose("a", "more"));
        assertThat(open().certificate().number()).isEqualTo(2);
        assertThat(open().certificate().parent())
                .isEqualTo(last().orElseThrow().certificate().id());
        refused(propose("b", "other"), Code.WRONG_PHASE);
    }

    @Test
    void cert14AnybodyHasTheTimeMarkedWhenTheLastCertificateIsHalfALeadOldAndThenNotAgainForAsLong() {
        long half = Law.FIRST.get(Parameter.STAMP_LEAD) / 2;
        certify("logs");
        for (int marks = 0; marks < 2; marks++) {
            committee.nowMillis += half - 1;
            refused(committee.ask(identity("stranger"), new CommitteeCommand.MarkTime()), Code.ALREADY_DONE);
            committee.nowMillis += 1;
            accepted(committee.ask(identity("stranger"), new CommitteeCommand.MarkTime()));
        }
    }

    @Test
    void cert14AnEntryOfTheCommitteeIsAMarkOnlyWhereTheLastCertificateIsHalfALeadOld() {
        Hash entry = Hash.digest("entry");
        certify("logs");
        long certified = committee.nowMillis;
        long old = certified + Law.FIRST.get(Parameter.STAMP_LEAD) / 2;
        assertThat(committee.state.certification().markAfter(entry, old - 1, Law.FIRST))
                .isEqualTo(new TimeMark(last().orElseThrow().certificate().id(), certified));
        assertThat(committee.state.certification().markAfter(entry, old, Law.FIRST))
                .isEqualTo(new TimeMark(entry, old));
    }

    @Test
    void cert04WhoseProposalWasDroppedWaitsUntilAllOthersHaveTried() {
        for (String name : new String[] {"a", "b", "c"}) {
            accepted(propose(name, "rubbish of " + name));
            committee.deadline();
            assertThat(committee.state.certification().open()).isEmpty();
            refused(propose(name, "again"), Code.WRONG_PHASE);
        }
        accepted(propose("d", "logs"));
        committee.deadline();
        accepted(propose("a", "logs"));
    }

    /** It would otherwise be the first again each time, and nobody could certify anything. */
    @Test
    void cert04WhoeverProposesRubbishLeavesOthersTimeHoweverOldTheLastCertificateIs() {
        certify("logs");
        committee.nowMillis += Duration.ofMinutes(11).toMillis();
        accepted(propose("a", "rubbish"));
        committee.deadline();
        refused(propose("a", "rubbish"), Code.WRONG_PHASE);
        committee.nowMillis += Duration.ofMinutes(5).toMillis();
        accepted(propose("c", "more rubbish"));
        committee.deadline();
        committee.nowMillis += Duration.ofMinutes(10).toMillis() - 1;
        refused(propose("a", "rubbish"), Code.WRONG_PHASE);
        refused(propose("c", "rubbish"), Code.WRONG_PHASE);
        committee.nowMillis++;
        accepted(propose("a", "logs, since nobody else proposes"));
    }

    @Test
    void cert05AProposalIsAgreedToWhenAllHaveCheckedItOrInTimeByTwoThirdsOfTheStake() {
        accepted(propose("a", "logs"));
        refused(approve("a"), Code.ALREADY_DONE);
        accepted(approve("d"));
        refused(sign("d"), Code.WRONG_PHASE);
        assertThat(open().agreed()).as("1,500 of 2,500 ATN, and time left").isFalse();
        accepted(approve("b"));
        assertThat(open().agreed()).as("enough, but c may object").isFalse();
        committee.deadline();
        assertThat(open().agreed()).isTrue();
        refused(approve("c"), Code.WRONG_PHASE);
    }

    @Test
    void cert05AnApprovalThatAnObjectionOvertookDoesNotCount() {
        accepted(propose("a", "logs"));
        var underWay = new CommitteeCommand.Approve(id(), 0);
        accepted(committee.ask(identity("c"), new CommitteeCommand.Reject(id(), BROKEN)));
        refused(committee.ask(identity("b"), underWay), Code.WRONG_PHASE);
        accepted(approve("b"));
    }

    private void goAway(String... names) {
        for (String name : names) {
            accepted(committee.ask(identity(name), new CommitteeCommand.Attend(false)));
        }
    }

    /** Attack: a member has rubbish open while the others stop. */
    @Test
    void cert06WhoIsLeftAloneAgreesToNothing() {
        accepted(propose("a", "rubbish"));
        goAway("b", "c", "d");
        assertThat(committee.state.certification().open()).isEmpty();
        assertThat(last()).isEmpty();
    }

    @Test
    void cert06WhatIsAgreedToWaitsForSignaturesWhenAllHaveStopped() {
        accepted(propose("a", "logs"));
        List.of("b", "c", "d").forEach(name -> accepted(approve(name)));
        goAway("a", "b", "c", "d");
        assertThat(last()).isEmpty();
        List.of("a", "b").forEach(name -> accepted(committee.ask(identity(name), new CommitteeCommand.Attend(true))));
        accepted(sign("a"));
        accepted(sign("b"));
        assertThat(last().orElseThrow().signatures()).hasSize(2);
    }

    @Test
    void cert05AnObjectionMakesAllLookAgain() {
        accepted(propose("a", "logs"));
        accepted(approve("b"));
        accepted(approve("d"));
        accepted(committee.ask(identity("c"), new CommitteeCommand.Reject(id(), BROKEN)));
        assertThat(open().opinions().keySet()).containsExactly(identity("c"));
        accepted(committee.ask(identity("a"), new CommitteeCommand.Reject(id(), BROKEN)));
        accepted(committee.ask(identity("b"), new CommitteeCommand.Reject(id(), BROKEN)));
        accepted(approve("d"));
        assertThat(committee.state.certification().open())
                .as("all have spoken, and most of the stake is against it")
                .isEmpty();
        assertThat(committee.sent(AccountCommand.Pay.class)).isEmpty();
    }

    @Test
    void cert06TwoThirdsOfTheStakeSignAndNothingTakesItsPlaceMeanwhile() {
        accepted(propose("a", "logs"));
        accepted(approve("b"));
        accepted(approve("c"));
        accepted(approve("d"));
        var foreign = Bytes.of(chain("a").signDigest(id().toArray()));
        refused(committee.ask(identity("d"), new CommitteeCommand.Sign(id(), foreign)), Code.BAD_SIGNATURE);
        refused(committee.ask(identity("d"), new CommitteeCommand.Sign(id(), Bytes.EMPTY)), Code.BAD_SIGNATURE);
        accepted(sign("d"));
        refused(sign("d"), Code.ALREADY_DONE);
        accepted(sign("a"));
        committee.deadline();
        assertThat(open().agreed()).as("it waits for signatures").isTrue();
        assertThat(committee.state.collection())
                .as("a beacon is made, to see who is there")
                .isPresent();
        refused(propose("b", "other"), Code.WRONG_PHASE);
        Hash id = id();
        accepted(sign("b"));
        assertThat(last().orElseThrow().certificate().id()).isEqualTo(id);
        assertThat(last().orElseThrow().signatures()).hasSize(3);
    }

    @Test
    void cert07AllWhoObjectToWhatTwoThirdsApproveAreCharged() {
        enrol("e", 1_000);
        accepted(propose("a", "logs"));
        accepted(committee.ask(identity("a"), new CommitteeCommand.Reject(id(), BROKEN)));
        accepted(committee.ask(identity("c"), new CommitteeCommand.Reject(id(), BROKEN)));
        accepted(approve("b"));
        accepted(approve("d"));
        assertThat(committee.sent(AccountCommand.Pay.class)).isEmpty();
        accepted(approve("e"));
        assertThat(open().agreed()).isTrue();
        assertThat(committee.sent(AccountCommand.Pay.class))
                .extracting(pay -> pay.payments().get(0).amount())
                .containsExactly(Amount.ofTokens(5), Amount.ofTokens(5));
        assertThat(committee.state.members().get(identity("a")).stake()).isEqualTo(Amount.ofTokens(495));
        assertThat(committee.state.members().get(identity("c")).stake()).isEqualTo(Amount.ofTokens(495));
        assertThat(committee.penalties(identity("c"))).containsExactly(Reason.FALSE_OBJECTION);
    }

    @Test
    void cert07WhoeverObjectsAndLeavesPaysAllTheSame() {
        enrol("e", 1_000);
        accepted(propose("a", "logs"));
        accepted(committee.ask(identity("c"), new CommitteeCommand.Reject(id(), BROKEN)));
        accepted(committee.ask(identity("c"), new CommitteeCommand.Leave()));
        assertThat(committee.sent(AccountCommand.Release.class)).isEmpty();
        accepted(approve("a"));
        accepted(approve("b"));
        accepted(approve("d"));
        accepted(approve("e"));
        assertThat(committee.sent(AccountCommand.Pay.class))
                .extracting(pay -> pay.payments().get(0).amount())
                .containsExactly(Amount.ofTokens(5));
        assertThat(committee.sent(AccountCommand.Release.class)).hasSize(1);
        assertThat(committee.state.members()).doesNotContainKey(identity("c"));
    }

    /** Three of a hundred, and others for other logs: with an even share, each judges three logs in a hundred. */
    @Test
    void cert11AFewMembersAreDrawnToJudgeEachLog() {
        for (int i = 0; i < 96; i++) {
            enrol("m" + i, 500);
        }
        int mine = 0;
        for (int i = 0; i < 2_000; i++) {
            ProcessId log = process(Kind.ACCOUNT, "log " + i);
            var judges = committee.state.judges(log, 3);
            assertThat(judges).hasSize(3).doesNotHaveDuplicates();
            mine += judges.contains(identity("a")) ? 1 : 0;
        }
        assertThat(mine).isBetween(30, 95);
    }
}
