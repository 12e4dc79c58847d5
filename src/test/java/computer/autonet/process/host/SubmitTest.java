package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.entity.AccountActor;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.testkit.People;
import computer.autonet.wire.ParsedBytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.JournalOperation;
import org.apache.pekko.persistence.testkit.ProcessingPolicy;
import org.apache.pekko.persistence.testkit.ProcessingResult;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.StorageFailure;
import org.apache.pekko.persistence.testkit.WriteEvents;
import org.junit.jupiter.api.Test;

/** Signed messages: each once, in the order in which they came, and never without its signature. */
class SubmitTest {
    @Test
    void host04TheSameMessageTwiceGivesTheSameReceiptAndOneEntry() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            Answer first = host.submit(alice, message);
            assertThat(first).isInstanceOf(Answer.Receipted.class);
            host.hand.pass(1_000);
            assertThat(host.submit(alice, message)).isEqualTo(first);
            assertThat(host.entries(account(ALICE))).hasSize(1);
        }
    }

    @Test
    void host04AMessageWhoseAnswerACrashSwallowedGivesItsReceiptAfterwards() {
        try (var host = new HostFixture()) {
            Bytes message = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            SealedEntry entry = recorded(message, host.hand.millis);
            // What a node leaves that dies after the write and before the answer.
            host.journal.persistForRecovery(
                    ProcessActor.persistenceId(account(ALICE)).id(),
                    List.of(new JournalRecord.Entry(entry.stored(), null)));
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            var receipt = (Answer.Receipted) host.submit(alice, message);
            assertThat(receipt.entryHash()).isEqualTo(entry.hash().bytes());
            assertThat(receipt.slot()).isZero();
            assertThat(host.entries(account(ALICE))).hasSize(1);
        }
    }

    @SuppressWarnings("unchecked") // the codec of accounts is that of accounts
    private static SealedEntry recorded(Bytes message, long millis) {
        var codec = (KindCodec<AccountState, AccountCommand, AccountEvent>)
                KindCodec.of(account(ALICE).kind());
        Kernel<AccountState, AccountCommand, AccountEvent> kernel =
                codec.kernel(People.GENESIS, new ConstitutionGuard());
        var parsed = (MessageCodec.Accepted) MessageCodec.parse(message, People.GENESIS.networkId());
        var state = kernel.initial(account(ALICE));
        var outcome = (Outcome.Record) kernel.decide(state, parsed.input(), millis, 1);
        return EntryCodec.seal(account(ALICE), outcome.draft(), state.head());
    }

    @Test
    void host03SignaturesCheckedInAnotherOrderDoNotChangeTheOrderOfMessages() {
        List<Runnable> checks = new ArrayList<>();
        try (var host = new HostFixture("", checks::add)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            for (long nonce = 1; nonce <= 3; nonce++) {
                alice.tell(new Request.Submit(
                        new ParsedBytes<>(transfer(ALICE, BOB, "1", nonce, host.hand.millis), null),
                        host.answers.getRef()));
            }
            host.state(alice);
            assertThat(checks).hasSize(3);
            checks.get(2).run();
            checks.get(1).run();
            host.state(alice);
            host.answers.expectNoMessage(Duration.ofMillis(100));
            checks.get(0).run();
            for (long slot = 0; slot < 3; slot++) {
                assertThat(((Answer.Receipted) host.answers.receiveMessage()).slot())
                        .isEqualTo(slot);
            }
        }
    }

    @Test
    void host03AForgedSignatureIsRefusedAndRecordsNothing() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            byte[] forged = transfer(ALICE, BOB, "1", 1, host.hand.millis).toArray();
            forged[10] ^= 1;
            assertThat(((Answer.Refused) host.submit(alice, Bytes.of(forged))).code())
                    .isEqualTo("BAD_SIGNATURE");
            assertThat(host.entries(account(ALICE))).isEmpty();
        }
    }

    @Test
    void host03MoreMessagesThanMayWaitAreRefusedAtOnce() {
        List<Runnable> checks = new ArrayList<>();
        try (var host = new HostFixture("autonet.process.max-verifying = 1", checks::add)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            ActorRef<Request> bob = host.start(account(BOB), AccountActor.KIND);
            alice.tell(new Request.Submit(
                    new ParsedBytes<>(transfer(ALICE, BOB, "1", 1, host.hand.millis), null), host.answers.getRef()));
            host.state(alice);
            var refused = (Answer.Refused) host.submit(bob, transfer(BOB, ALICE, "1", 1, host.hand.millis));
            assertThat(refused.code()).isEqualTo("FULL");
            assertThat(refused.remedy()).isEqualTo("send it again in a second");
        }
    }

    @Test
    void host03AMessageThatComesAgainWhileItWaitsTakesNoSecondPlaceAndAllAskersAreAnswered() {
        List<Runnable> checks = new ArrayList<>();
        try (var host = new HostFixture("autonet.process.max-arrivals = 2", checks::add)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            Bytes first = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            Bytes second = transfer(ALICE, BOB, "1", 2, host.hand.millis);
            for (Bytes message : List.of(first, first, second, first)) {
                alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef()));
            }
            host.state(alice);
            assertThat(checks).hasSize(2);
            checks.forEach(Runnable::run);
            List<Long> slots = new ArrayList<>();
            for (int answer = 0; answer < 4; answer++) {
                slots.add(((Answer.Receipted) host.answers.receiveMessage()).slot());
            }
            assertThat(slots).containsExactly(0L, 0L, 0L, 1L);
        }
    }

    @Test
    void aMessageForAnotherProcessIsRefused() {
        try (var host = new HostFixture()) {
            ActorRef<Request> bob = host.start(account(BOB), AccountActor.KIND);
            var refused = (Answer.Refused) host.submit(bob, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            assertThat(refused.code()).isEqualTo("WRONG_TARGET");
        }
    }

    /** Holds back the first write until the test lets go, and notes how many events each has. */
    private static final class Writes implements ProcessingPolicy<JournalOperation> {
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        final CountDownLatch first = new CountDownLatch(1);
        volatile boolean broken;

        @Override
        public ProcessingResult tryProcess(String id, JournalOperation operation) {
            if (!(operation instanceof WriteEvents write)) {
                return ProcessingSuccess.getInstance();
            }
            try {
                first.await(30, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            sizes.add(write.batch().size());
            return broken
                    ? new StorageFailure(new IOException("no room on the disk"))
                    : ProcessingSuccess.getInstance();
        }
    }

    @Test
    void host02InputsThatComeDuringAWriteShareTheNext() {
        try (var host = new HostFixture()) {
            var writes = new Writes();
            host.journal.withPolicy(writes);
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            int messages = 60;
            for (long nonce = 1; nonce <= messages; nonce++) {
                // Every tenth is refused, and the ones after it are judged as if it had never come.
                String amount = nonce % 10 == 0 ? "5000" : "1";
                alice.tell(new Request.Submit(
                        new ParsedBytes<>(
                                transfer(ALICE, BOB, amount, nonce - (nonce - 1) / 10, host.hand.millis), null),
                        host.answers.getRef()));
            }
            writes.first.countDown();
            int slot = 0;
            for (long nonce = 1; nonce <= messages; nonce++) {
                Answer answer = host.answers.receiveMessage(Duration.ofSeconds(10));
                if (nonce % 10 == 0) {
                    assertThat(((Answer.Refused) answer).code()).isEqualTo("INSUFFICIENT_FUNDS");
                } else {
                    assertThat(((Answer.Receipted) answer).slot()).isEqualTo(slot++);
                }
            }
            assertThat(host.entries(account(ALICE))).hasSize(54);
            // The first write has what had come by then; all others wait and share the second.
            assertThat(writes.sizes).hasSizeLessThanOrEqualTo(3);
        }
    }

    @Test
    void host02AWriteThatFailsRecordsAndAnswersNoneOfItsInputs() {
        try (var host = new HostFixture()) {
            var writes = new Writes();
            writes.broken = true;
            host.journal.withPolicy(writes);
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            List<Bytes> messages = new ArrayList<>();
            for (long nonce = 1; nonce <= 20; nonce++) {
                messages.add(transfer(ALICE, BOB, "1", nonce, host.hand.millis));
            }
            messages.forEach(
                    message -> alice.tell(new Request.Submit(new ParsedBytes<>(message, null), host.answers.getRef())));
            writes.first.countDown();
            host.answers.expectNoMessage(Duration.ofMillis(300));
            assertThat(host.entries(account(ALICE))).isEmpty();
            writes.broken = false;
            for (int slot = 0; slot < messages.size(); slot++) {
                assertThat(answered(host, alice, messages.get(slot)).slot()).isEqualTo(slot);
            }
            assertThat(host.entries(account(ALICE))).hasSize(20);
        }
    }

    /** Asks until the process is back and answers; of several answers to one message all are the same. */
    private static Answer.Receipted answered(HostFixture host, ActorRef<Request> process, Bytes message) {
        TestProbe<Answer> answers = host.kit.createTestProbe();
        return answers.awaitAssert(Duration.ofSeconds(20), () -> {
            process.tell(new Request.Submit(new ParsedBytes<>(message, null), answers.getRef()));
            return (Answer.Receipted) answers.receiveMessage(Duration.ofSeconds(1));
        });
    }
}
