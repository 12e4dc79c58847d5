package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeRules;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.crypto.VrfKey;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The rules COMM-01 to COMM-10, each by its sentence. */
class CommitteeRulesTest {
    private static final ProcessId ASKER = process(Kind.PROJECT, "asker");
    private static final ProcessId OTHER = process(Kind.PROJECT, "other");
    private static final Amount STAKE = Amount.ofTokens(500);

    private final Bench<CommitteeState, CommitteeCommand, CommitteeEvent> committee =
            new Bench<>(new CommitteeRules(), ProcessId.committee(Bench.GENESIS.networkId()));

    CommitteeRulesTest() {
        committee.law = committee.law.with(Parameter.BEACON_MEMBERS, 3);
    }

    /** What brings the beacon to a process of this test. */
    private record Answer(String to, Optional<Beacon> beacon) implements Seeded {
        Answer(String to) {
            this(to, Optional.empty());
        }

        @Override
        public Answer with(Beacon value) {
            return new Answer(to, Optional.of(value));
        }
    }

    private static VrfKey vrf(String name) {
        return VrfKey.ofSeed(Hash.digest("vrf of " + name).toArray());
    }

    private Decision<CommitteeEvent> enrol(String name, Amount stake, SortedMap<KeyUse, Bytes> keys) {
        long until = committee.nowMillis + Duration.ofDays(365).toMillis();
        var backing =
                new Backing(identity(name).address(), 7, CommitteeCommand.Enrol.PURPOSE, Asset.ATN, stake, until, keys);
        return committee.ask(account(identity(name)), new CommitteeCommand.Enrol().with(backing));
    }

    private Decision<CommitteeEvent> enrol(String name) {
        return enrol(
                name,
                STAKE,
                new TreeMap<>(Map.of(KeyUse.VRF, vrf(name).publicKey(), KeyUse.CHAIN, Bytes.of(new byte[20]))));
    }

    private Decision<CommitteeEvent> ask(ProcessId process) {
        return committee.ask(process, new CommitteeCommand.Await(new Answer(process.toString())));
    }

    private Bytes proof(String name) {
        return vrf(name)
                .prove(committee.state.beacon().nextInput(Bench.GENESIS.networkId()))
                .proof();
    }

    private Decision<CommitteeEvent> handIn(String name) {
        return committee.ask(identity(name), new CommitteeCommand.HandIn(committee.state.epoch(), proof(name)));
    }

    private CommitteeState.Member member(String name) {
        return committee.state.members().get(identity(name));
    }

    private void enrolAll(String... names) {
        for (String name : names) {
            accepted(enrol(name));
        }
    }

    /** One epoch in which all hand in. */
    private void epoch(String... names) {
        accepted(ask(ASKER));
        for (String name : names) {
            accepted(handIn(name));
        }
        assertThat(committee.sent(Answer.class)).hasSize(1);
    }

    @Test
    void comm01ANetworkHasOneCommittee() {
        var another = new Bench<>(new CommitteeRules(), process(Kind.COMMITTEE, "made up"));
        refused(another.ask(identity("a"), new CommitteeCommand.Leave()), Code.NO_SUCH_PROCESS);
    }

    @Test
    void comm02AMemberHasAStakeAKeyAndAnOwnerWithOneSeat() {
        SortedMap<KeyUse, Bytes> keys = new TreeMap<>();
        refused(enrol("a", STAKE, keys), Code.KEY_MISSING);
        keys.put(KeyUse.VRF, vrf("a").publicKey());
        refused(enrol("a", STAKE, keys), Code.KEY_MISSING);
        keys.put(KeyUse.CHAIN, Bytes.of(new byte[20]));
        refused(enrol("a", Amount.ofTokens(499), keys), Code.STAKE_TOO_LOW);
        keys.put(KeyUse.OWNER, Bytes.of(identity("root").address().toArray()));
        accepted(enrol("a", STAKE, keys));
        refused(enrol("a", STAKE, keys), Code.ALREADY_JOINED);
        keys.put(KeyUse.VRF, vrf("b").publicKey());
        refused(enrol("b", STAKE, keys), Code.ALREADY_JOINED);
        refused(enrol("root"), Code.ALREADY_JOINED);
        accepted(enrol("c"));
        refused(committee.ask(ASKER, new CommitteeCommand.Enrol()), Code.NOT_AUTHORISED);
    }

    private Decision<CommitteeEvent> settle(String name, long lock) {
        var stake = new Backing(
                identity(name).address(),
                lock,
                CommitteeCommand.Settle.PURPOSE,
                Asset.ATN,
                Amount.ofTokens(100),
                Long.MAX_VALUE,
                new TreeMap<>());
        return committee.ask(account(identity(name)), new CommitteeCommand.Settle().with(stake));
    }

    /** Whoever locks when an output is there may know the beacon: it is one of the members. */
    @Test
    void comm11WhoLocksAsAProviderGetsTheFirstBeaconOfWhichNobodyKnewAnythingThen() {
        enrolAll("a", "b", "c");
        accepted(settle("early", 7));
        refused(settle("early", 8), Code.ALREADY_DONE);
        accepted(handIn("a"));
        accepted(settle("late", 9));
        accepted(handIn("b"));
        accepted(handIn("c"));
        Hash first = committee.state.beacon().value();
        assertThat(committee.sent()).containsExactly(new AccountCommand.Stamp(7, first));
        accepted(handIn("a"));
        accepted(handIn("b"));
        accepted(handIn("c"));
        Hash second = committee.state.beacon().value();
        assertThat(second).isNotEqualTo(first);
        assertThat(committee.sent()).containsExactly(new AccountCommand.Stamp(9, second));
    }

    @Test
    void comm11OnlyAnAccountSaysWhatItHasLocked() {
        var backing = new Backing(
                identity("rich").address(), 1, "provider", Asset.ATN, STAKE, Long.MAX_VALUE, new TreeMap<>());
        var another = new CommitteeCommand.Settle().with(backing);
        refused(committee.ask(account(identity("poor")), another), Code.NOT_AUTHORISED);
        refused(committee.ask(ASKER, new CommitteeCommand.Settle()), Code.NOT_AUTHORISED);
        refused(committee.ask(ASKER, new CommitteeCommand.Await(another)), Code.INVALID_ARGUMENT);
    }

    @Test
    void comm02TheCommitteeIsFullAtSomeTime() {
        committee.law = committee.law.with(Parameter.COMMITTEE_MEMBERS, 16);
        for (int i = 0; i < 16; i++) {
            accepted(enrol("m" + i));
        }
        refused(enrol("m16"), Code.FULL);
    }

    @Test
    void comm03WhoComesLaterCountsTwoEpochsLaterAndTheFirstOnesAtOnce() {
        enrolAll("a", "b", "c", "d");
        assertThat(committee.state.electorate()).hasSize(4);
        accepted(ask(ASKER));
        accepted(enrol("e"));
        refused(handIn("e"), Code.WRONG_PHASE);
        for (String name : List.of("a", "b", "c", "d")) {
            accepted(handIn(name));
        }
        epoch("a", "b", "c", "d");
        assertThat(committee.state.epoch()).isEqualTo(3);
        epoch("a", "b", "c", "d", "e");
    }

    @Test
    void comm04WhoLeavesOwesTheOpenEpochAndIsThenReleased() {
        enrolAll("a", "b", "c", "d");
        accepted(ask(ASKER));
        accepted(committee.ask(identity("a"), new CommitteeCommand.Leave()));
        refused(committee.ask(identity("a"), new CommitteeCommand.Leave()), Code.ALREADY_DONE);
        assertThat(committee.sent()).isEmpty();
        for (String name : List.of("b", "c", "d", "a")) {
            accepted(handIn(name));
        }
        long free = committee.nowMillis + Bench.GENESIS.scaledMillis(committee.law.get(Parameter.COMMITTEE_LOCK));
        assertThat(committee.sent(AccountCommand.Release.class)).containsExactly(new AccountCommand.Release(7, free));
        assertThat(committee.state.members()).doesNotContainKey(identity("a"));
        accepted(committee.ask(identity("b"), new CommitteeCommand.Leave()));
        assertThat(committee.sent(AccountCommand.Release.class))
                .as("nothing is collected")
                .hasSize(1);
        refused(committee.ask(identity("b"), new CommitteeCommand.Leave()), Code.NOT_A_MEMBER);
    }

    @Test
    void comm04AnAnnouncedAbsenceCountsForLaterEpochsAndKeepsTheStake() {
        enrolAll("a", "b", "c", "d");
        accepted(ask(ASKER));
        accepted(committee.ask(identity("a"), new CommitteeCommand.Attend(false)));
        refused(committee.ask(identity("a"), new CommitteeCommand.Attend(false)), Code.ALREADY_DONE);
        for (String name : List.of("b", "c", "d", "a")) {
            accepted(handIn(name));
        }
        epoch("b", "c", "d");
        accepted(committee.ask(identity("a"), new CommitteeCommand.Attend(true)));
        epoch("b", "c", "d");
        epoch("b", "c", "d");
        epoch("a", "b", "c", "d");
        assertThat(member("a").stake()).isEqualTo(STAKE);
    }

    @Test
    void comm05NothingIsCollectedBeforeSomebodyAsksAndEnoughAreThere() {
        enrolAll("a", "b");
        refused(handIn("a"), Code.WRONG_PHASE);
        accepted(ask(ASKER));
        refused(handIn("a"), Code.WRONG_PHASE);
        accepted(enrol("c"));
        accepted(handIn("a"));
    }

    @Test
    void comm05WhoAsksAfterTheFirstOutputGetsTheNextBeacon() {
        enrolAll("a", "b", "c");
        accepted(ask(ASKER));
        accepted(handIn("a"));
        accepted(ask(OTHER));
        accepted(handIn("b"));
        accepted(handIn("c"));
        assertThat(committee.sent(Answer.class)).extracting(Answer::to).containsExactly(ASKER.toString());
        Beacon first = committee.sent(Answer.class).get(0).beacon().orElseThrow();
        assertThat(first).isEqualTo(committee.state.beacon());
        for (String name : List.of("a", "b", "c")) {
            accepted(handIn(name));
        }
        assertThat(committee.sent(Answer.class)).extracting(Answer::to).containsExactly(OTHER.toString());
        assertThat(committee.state.beacon().epoch()).isEqualTo(2);
        assertThat(committee.state.beacon().value()).isNotEqualTo(first.value());
        assertThat(committee.rules.deadlineMillis(committee.state))
                .as("nobody waits")
                .isEmpty();
    }

    @Test
    void http20AValidatorWhoseSilenceEndsTheWaitForACheckpointIsNotCalledAnObjector() {
        enrolAll("a", "b", "c", "d");
        accepted(ask(ASKER));
        List.of("a", "b", "c").forEach(name -> accepted(handIn(name)));
        committee.nowMillis += 1_000;
        var certificate = new Certificate(
                committee.state.certification().number(),
                committee.state.certification().parent(),
                Hash.digest("logs"),
                Hash.digest("states"),
                Certificate.NO_WITHDRAWALS,
                12,
                Bench.blob("batch"));
        accepted(committee.ask(identity("a"), new CommitteeCommand.Propose(certificate, committee.nowMillis)));
        for (String name : List.of("b", "c")) {
            accepted(committee.ask(identity(name), new CommitteeCommand.Approve(certificate.id(), 0)));
        }
        committee.deadline();
        assertThat(committee.state.certification().open().orElseThrow().agreed())
                .isTrue();
        assertThat(committee.penalties(identity("d"))).containsExactly(Reason.MISSED_BEACON);
    }

    @Test
    void comm06OnlyTheProofOfTheEnrolledKeyForThisEpochCounts() {
        enrolAll("a", "b", "c");
        accepted(ask(ASKER));
        refused(committee.ask(identity("a"), new CommitteeCommand.HandIn(2, proof("a"))), Code.WRONG_PHASE);
        refused(committee.ask(identity("a"), new CommitteeCommand.HandIn(1, proof("b"))), Code.BAD_SIGNATURE);
        refused(committee.ask(identity("a"), new CommitteeCommand.HandIn(1, Bytes.EMPTY)), Code.BAD_SIGNATURE);
        Bytes stale = vrf("a").prove(new Beacon(1, Hash.digest("old")).nextInput(Bench.GENESIS.networkId()))
                .proof();
        refused(committee.ask(identity("a"), new CommitteeCommand.HandIn(1, stale)), Code.BAD_SIGNATURE);
        refused(committee.ask(identity("x"), new CommitteeCommand.HandIn(1, proof("x"))), Code.NOT_A_MEMBER);
        accepted(handIn("a"));
        refused(handIn("a"), Code.ALREADY_DONE);
    }

    @Test
    void comm07TheOrderOfOutputsDoesNotMatterAndEachOfThemDoes() {
        var made = new TreeSet<Hash>();
        for (List<String> order : List.of(List.of("a", "b", "c"), List.of("c", "a", "b"))) {
            var fresh = new CommitteeRulesTest();
            fresh.enrolAll("a", "b", "c");
            fresh.epoch(order.toArray(String[]::new));
            made.add(fresh.committee.state.beacon().value());
        }
        assertThat(made).hasSize(1);
        var without = new CommitteeRulesTest();
        without.enrolAll("a", "b", "c");
        without.ask(ASKER);
        without.handIn("a");
        without.handIn("b");
        without.committee.deadline();
        assertThat(without.committee.state.beacon().epoch()).isEqualTo(1);
        made.add(without.committee.state.beacon().value());
        assertThat(made).hasSize(2);
    }

    @Test
    void comm08WhoWithholdsIsChargedOnceAndNotWaitedForAgain() {
        enrolAll("a", "b", "c", "d");
        accepted(ask(ASKER));
        for (String name : List.of("a", "b", "c")) {
            accepted(handIn(name));
        }
        committee.deadline();
        assertThat(committee.sent(AccountCommand.Pay.class)).hasSize(1);
        assertThat(committee.sent(Answer.class)).hasSize(1);
        assertThat(member("d").stake()).isEqualTo(Amount.ofTokens(495));
        epoch("a", "b", "c");
        accepted(committee.ask(identity("d"), new CommitteeCommand.Attend(true)));
        assertThat(member("d").fromEpoch()).isEqualTo(5);
    }

    @Test
    void comm09WithoutAQuorumTheEpochGoesOnAndNobodyIsChargedAgain() {
        enrolAll("a", "b", "c", "d", "e", "f");
        accepted(ask(ASKER));
        for (String name : List.of("a", "b", "c")) {
            accepted(handIn(name));
        }
        committee.deadline();
        assertThat(committee.sent(AccountCommand.Pay.class)).hasSize(3);
        assertThat(committee.state.epoch()).isEqualTo(1);
        for (int i = 0; i < 5; i++) {
            committee.deadline();
            assertThat(committee.sent()).isEmpty();
        }
        accepted(handIn("d"));
        committee.deadline();
        assertThat(committee.state.epoch()).isEqualTo(2);
        assertThat(committee.sent(AccountCommand.Pay.class)).isEmpty();
        assertThat(committee.state.electorate()).hasSize(4);
    }

    @Test
    void comm09AfterTheLawsPatienceThoseWhoAreThereGoOnAlone() {
        committee.law = committee.law.with(Parameter.BEACON_PATIENCE, 60_000);
        enrolAll("a", "b", "c");
        accepted(ask(ASKER));
        for (int i = 0; i < 5; i++) {
            committee.deadline();
            assertThat(committee.state.epoch()).as("nobody is there").isEqualTo(1);
        }
        accepted(handIn("a"));
        committee.deadline();
        assertThat(committee.state.epoch()).isEqualTo(2);
        assertThat(committee.sent(Answer.class)).hasSize(1);
        accepted(ask(ASKER));
        assertThat(committee.state.collection()).as("one of three is there").isEmpty();
        accepted(committee.ask(identity("b"), new CommitteeCommand.Attend(true)));
        accepted(committee.ask(identity("c"), new CommitteeCommand.Attend(true)));
        for (String name : List.of("a", "b", "c")) {
            accepted(handIn(name));
        }
        assertThat(committee.state.epoch()).isEqualTo(3);
    }

    @Test
    void comm10SoManyProcessesWaitAndNoMore() {
        for (int i = 0; i < 1_000; i++) {
            accepted(ask(process(Kind.PROJECT, "p" + i)));
        }
        refused(ask(ASKER), Code.FULL);
        accepted(ask(process(Kind.PROJECT, "p0")));
        refused(committee.ask(ASKER, new CommitteeCommand.Await(new CommitteeCommand.Leave())), Code.INVALID_ARGUMENT);
        enrolAll("a", "b", "c");
        for (String name : List.of("a", "b", "c")) {
            accepted(handIn(name));
        }
        assertThat(committee.sent(Answer.class)).hasSize(1_000);
        assertThat(committee.state.waiting()).isEmpty();
    }

    /** Whatever members do and whatever fails: each request is answered once, by a beacon that was not begun before it. */
    @Test
    void comm05AnyMixtureOfActsAnswersEveryRequestByAFreshBeacon() {
        for (long seed = 1; seed <= 20; seed++) {
            try {
                new CommitteeRulesTest().play(new SplittableRandom(seed));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + " fails: " + e.getMessage(), e);
            }
        }
    }

    private void play(SplittableRandom random) {
        var asked = new TreeMap<String, Long>();
        int answered = 0;
        for (int step = 0; step < 250; step++) {
            String name = "m" + random.nextInt(8);
            switch (random.nextInt(12)) {
                case 0, 1 -> enrol(name);
                case 2 -> {
                    if (random.nextInt(6) == 0) {
                        committee.ask(identity(name), new CommitteeCommand.Leave());
                    }
                }
                case 3 -> committee.ask(identity(name), new CommitteeCommand.Attend(random.nextInt(4) > 0));
                case 4 -> {
                    var project = process(Kind.PROJECT, "p" + random.nextInt(4));
                    boolean begun = committee
                            .state
                            .collection()
                            .filter(open -> !open.outputs().isEmpty())
                            .isPresent();
                    accepted(ask(project));
                    asked.put(project.toString(), committee.state.epoch() + (begun ? 1 : 0));
                }
                case 5 -> {
                    if (committee.rules.deadlineMillis(committee.state).isPresent()) {
                        committee.deadline();
                    }
                }
                default -> {
                    if (committee.state.awaited().contains(identity(name))) {
                        accepted(handIn(name));
                    }
                }
            }
            for (Answer answer : committee.sent(Answer.class)) {
                assertThat(answer.beacon()).contains(committee.state.beacon());
                assertThat(asked.remove(answer.to()))
                        .isEqualTo(committee.state.beacon().epoch());
                answered++;
            }
            committee.sent = List.of();
            assertThat(committee.state.waiting()).hasSize(asked.size());
        }
        assertThat(answered).isPositive();
    }
}
