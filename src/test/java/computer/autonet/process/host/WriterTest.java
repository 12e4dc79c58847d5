package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.entity.AccountActor;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.testkit.NextBuild;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.People;
import computer.autonet.wire.ParsedBytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.WriteEvents;
import org.junit.jupiter.api.Test;

/** What a host may write, what it reads back, and when it leaves memory. */
class WriterTest {
    @Test
    void host17WhileItsLeaseIsInDoubtAProcessWritesNothingAndGoesOnWhenItIsBack() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.submit(alice, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.hand.held = false;
            Bytes second = transfer(ALICE, BOB, "1", 2, host.hand.millis);
            alice.tell(new Request.Submit(new ParsedBytes<>(second, null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(100));
            assertThat(host.entries(account(ALICE))).hasSize(1);
            host.hand.held = true;
            assertThat(host.submit(alice, second)).isInstanceOf(Answer.Receipted.class);
        }
    }

    @Test
    void host18AfterAFailedWriteNothingIsWrittenBeforeTheJournalHasAnsweredSomethingLater() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            host.state(alice);
            host.hand.answering = false;
            host.journal.failNextPersisted(
                    ProcessActor.persistenceId(account(ALICE)).id());
            alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(500));
            alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(500));
            assertThat(host.entries(account(ALICE))).isEmpty();
            host.hand.answering = true;
            assertThat(askedUntilAnswered(host, alice, message)).isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(account(ALICE))).hasSize(1);
        }
    }

    @Test
    void host11UnderALaterEpochAProcessReadsItsLogAgainAndGoesOn() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.submit(alice, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.hand.epoch = 2;
            Bytes second = transfer(ALICE, BOB, "1", 2, host.hand.millis);
            assertThat(askedUntilAnswered(host, alice, second)).isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(account(ALICE)).get(1).draft().epoch()).isEqualTo(2);
        }
    }

    /** The next host may have read the log before this write was there. */
    @Test
    void host11AWriteThatEndsAfterTheLeaseIsAnsweredToNobody() {
        try (var host = new HostFixture("autonet.process.snapshot-every = 1", Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.state(alice);
            host.journal.withPolicy((id, operation) -> {
                if (operation instanceof WriteEvents) {
                    host.hand.held = false;
                }
                return ProcessingSuccess.getInstance();
            });
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            Patience.await("the write", 10, () -> !host.entries(account(ALICE)).isEmpty());
            host.answers.expectNoMessage(Duration.ofMillis(500));
            assertThat(host.entries(account(ALICE))).hasSize(1);
            assertThat(host.snapshots.persistedInStorage(
                            ProcessActor.persistenceId(account(ALICE)).id()))
                    .isEmpty();
            host.journal.resetPolicy();
            host.hand.held = true;
            assertThat(askedUntilAnswered(host, alice, message)).isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(account(ALICE))).hasSize(1);
        }
    }

    /** Whose log is so long that a snapshot is due when it has been read. */
    @Test
    void host11AProcessThatStartsWhileTheLeaseIsInDoubtReadsItsLogOnceAndAnswers() {
        try (var host = new HostFixture("autonet.process.snapshot-every = 1", Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            for (long nonce = 1; nonce <= 2; nonce++) {
                host.submit(alice, transfer(ALICE, BOB, "1", nonce, host.hand.millis));
            }
            ProcessView before = host.state(alice);
            host.kill(alice);
            host.snapshots.clearByPersistenceId(
                    ProcessActor.persistenceId(account(ALICE)).id());
            host.hand.held = false;
            assertThat(host.state(host.start(account(ALICE), AccountActor.KIND)))
                    .isEqualTo(before);
        }
    }

    @Test
    void host11AnOutdatedHostDoesNotStart() {
        try (var host = new HostFixture()) {
            host.hand.epoch = 7;
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.submit(alice, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.kill(alice);
            host.hand.epoch = 6;
            ActorRef<Request> outdated = host.start(account(ALICE), AccountActor.KIND);
            host.answers.expectTerminated(outdated, Duration.ofSeconds(10));
        }
    }

    @Test
    void host10RecoveryFromASnapshotEqualsRecoveryFromTheLog() {
        try (var host =
                new HostFixture("autonet.process.snapshot-every = 5\n" + HostFixture.NO_RESENDING, Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            for (long nonce = 1; nonce <= 12; nonce++) {
                host.submit(alice, transfer(ALICE, BOB, "1", nonce, host.hand.millis));
                host.hand.pass(10);
            }
            ProcessView before = host.state(alice);
            String id = ProcessActor.persistenceId(account(ALICE)).id();
            TestProbe<Object> waiting = host.kit.createTestProbe();
            waiting.awaitAssert(Duration.ofSeconds(10), () -> {
                assertThat(host.snapshots.persistedInStorage(id)).isNotEmpty();
                return true;
            });
            host.kill(alice);
            assertThat(deliveries(host, 12)).isNotEmpty();

            ActorRef<Request> fromSnapshot = host.start(account(ALICE), AccountActor.KIND);
            assertThat(host.state(fromSnapshot)).isEqualTo(before);
            var owedBySnapshot = deliveries(host, 12);
            host.kill(fromSnapshot);

            host.snapshots.clearByPersistenceId(id);
            ActorRef<Request> fromLog = host.start(account(ALICE), AccountActor.KIND);
            assertThat(host.state(fromLog)).isEqualTo(before);
            assertThat(deliveries(host, 12)).isEqualTo(owedBySnapshot);
            assertThat(host.entries(account(ALICE))).hasSize(12);
        }
    }

    private static <S, C extends Command, E extends Event> void recover(KindCodec<S, C, E> codec, Law versions) {
        var judge = new StateMachine<>(account(ALICE), codec.kernel(People.GENESIS, new ConstitutionGuard()));
        var first = new Draft(
                0,
                1,
                1,
                Optional.of(versions),
                new Input.Tick(1),
                List.of(),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        Bytes stored =
                EntryCodec.seal(account(ALICE), first, account(ALICE).hash()).stored();
        judge.after(judge.initial(), new JournalRecord.Entry(stored, null));
    }

    @Test
    void proc15ALogOfAVersionThatThisProgramDoesNotHaveIsNotRecovered() {
        KindCodec<?, ?, ?> accounts = KindCodec.of(Kind.ACCOUNT);
        recover(accounts, Law.FIRST);
        assertThatThrownBy(() -> recover(accounts, Law.FIRST.with(Parameter.RULES_VERSION, NextBuild.VERSION)))
                .isInstanceOf(CorruptEntryException.class)
                .hasMessageContaining(account(ALICE).toString())
                .hasMessageContaining("version " + NextBuild.VERSION + " of the rules");
    }

    @Test
    void law06AHostThatHasNotHeardTheLawWaitsAndGoesOnByItself() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.laws = LawSchedule.unchanged(People.GENESIS.law()).until(host.hand.millis);
            alice.tell(new Request.Submit(
                    new ParsedBytes<>(transfer(ALICE, BOB, "1", 1, host.hand.millis), null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(500));
            assertThat(host.entries(account(ALICE))).isEmpty();
            host.laws = LawSchedule.unchanged(People.GENESIS.law());
            assertThat(host.answers.receiveMessage()).isInstanceOf(Answer.Receipted.class);
        }
    }

    private static List<Bytes> deliveries(HostFixture host, int count) {
        var messages = new ArrayList<Bytes>();
        while (messages.size() < count) {
            messages.add(((Request.Deliver) host.nextDelivery().request()).message());
        }
        return messages;
    }

    @Test
    void host02AFailedWriteAnswersNobodyAndLosesNothing() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            host.state(alice);
            host.journal.failNextPersisted(
                    ProcessActor.persistenceId(account(ALICE)).id());
            alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(100));
            assertThat(askedUntilAnswered(host, alice, message)).isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(account(ALICE))).hasSize(1);
        }
    }

    /** As whoever waits for an answer does (HOST-13). */
    private static Answer askedUntilAnswered(HostFixture host, ActorRef<Request> process, Bytes message) {
        TestProbe<Object> waiting = host.kit.createTestProbe();
        return waiting.awaitAssert(Duration.ofSeconds(10), () -> {
            process.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            return host.answers.receiveMessage(Duration.ofMillis(300));
        });
    }

    @Test
    void host09WhoOwesNothingAsksToLeaveAndWhoOwesStays() {
        try (var host = new HostFixture("autonet.process.idle-timeout = 100ms", Runnable::run)) {
            ActorRef<Request> bob = host.start(account(BOB), AccountActor.KIND);
            host.shard.expectMessage(Duration.ofSeconds(10), new ClusterSharding.Passivate<>(bob));
        }
        // Another host, since the first process asks again until it is stopped.
        try (var host =
                new HostFixture("autonet.process.idle-timeout = 1s\n" + HostFixture.NO_RESENDING, Runnable::run)) {
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.submit(alice, message);
            host.shard.expectNoMessage(Duration.ofMillis(1500));
            alice.tell(new Request.Acknowledged(account(BOB).toString(), 1));
            host.shard.expectMessage(Duration.ofSeconds(10), new ClusterSharding.Passivate<>(alice));
            assertThat(host.records(account(ALICE)))
                    .contains(new JournalRecord.Delivered(new TreeMap<>(Map.of(account(BOB), 1L))));
        }
    }

    @Test
    void host09WorkThatComesWhileLeavingCallsTheProcessBack() {
        try (var host =
                new HostFixture("autonet.process.idle-timeout = 100ms\n" + HostFixture.NO_RESENDING, Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.shard.expectMessage(Duration.ofSeconds(10), new ClusterSharding.Passivate<>(alice));
            host.submit(alice, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.nextDelivery();
            alice.tell(new Local.Stop());
            host.answers.expectTerminated(alice, Duration.ofSeconds(10));
            host.sent.expectMessage(new HostFixture.Sent(account(ALICE), new Request.Wake()));
        }
    }

    @Test
    void host09AMovingShardTakesItsProcessesWithItWithoutAWord() {
        try (var host = new HostFixture(HostFixture.NO_RESENDING, Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.submit(alice, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.nextDelivery();
            alice.tell(new Local.Stop());
            host.answers.expectTerminated(alice, Duration.ofSeconds(10));
            host.sent.expectNoMessage(Duration.ofMillis(50));
        }
    }
}
