package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Kind;
import computer.autonet.entity.AccountActor;
import computer.autonet.process.access.LogAgreement;
import computer.autonet.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.ProcessingSuccess;
import org.apache.pekko.persistence.testkit.ReadEvents;
import org.apache.pekko.persistence.testkit.StorageFailure;
import org.junit.jupiter.api.Test;

/** What an operator learns of logs that cannot be read, or that do not fit together. */
class DamagedLogsTest {
    @Test
    void host31AProcessThatCannotRecoverIsCountedAndNamedUntilItDoes() {
        try (var host = new HostFixture()) {
            ActorRef<Request> earlier = host.start(account(ALICE), AccountActor.KIND);
            host.submit(earlier, transfer(ALICE, BOB, "1", 1, host.hand.millis));
            host.kill(earlier);
            List<Kind> failures = new CopyOnWriteArrayList<>();
            var writes = new AtomicInteger();
            host.monitor.observe(failures::add, nanos -> writes.incrementAndGet());
            host.journal.withPolicy((id, operation) -> operation instanceof ReadEvents
                    ? StorageFailure.create(new IllegalStateException("row 2 is missing"))
                    : ProcessingSuccess.getInstance());
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            Patience.await("two failed recoveries", 10, () -> failures.size() > 1);
            assertThat(failures).containsOnly(Kind.ACCOUNT);
            assertThat(host.monitor.unrecovered()).containsExactly(Map.entry(account(ALICE), "row 2 is missing"));

            host.journal.resetPolicy();
            host.submit(alice, transfer(ALICE, BOB, "1", 2, host.hand.millis));
            assertThat(host.monitor.unrecovered()).isEmpty();
            assertThat(writes).hasValue(1);

            host.monitor.recoveryFailed(account(BOB), new IllegalStateException("of a shard that then moves away"));
            long failed = host.hand.millis;
            host.hand.millis = failed + HostMonitor.REMEMBERED_MILLIS + 1;
            assertThat(host.monitor.unrecovered()).isEmpty();
        }
    }

    private static Optional<String> contradiction(List<JournalRecord> payer, List<JournalRecord> payee) {
        var agreement = new LogAgreement();
        payee.forEach(record -> agreement.add(account(BOB), record));
        payer.forEach(record -> agreement.add(account(ALICE), record));
        return agreement.contradiction();
    }

    @Test
    void jrn29LogsAgreeUnlessACreditLacksItsDebitOrADeliveredDebitItsCredit() {
        try (var host = new HostFixture(HostFixture.NO_RESENDING, Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            ActorRef<Request> bob = host.start(account(BOB), AccountActor.KIND);
            TestProbe<Request> acknowledgements = host.kit.createTestProbe();
            for (int nonce = 1; nonce <= 2; nonce++) {
                host.submit(alice, transfer(ALICE, BOB, "1", nonce, host.hand.millis));
                bob.tell(new Request.Deliver(
                        ((Request.Deliver) host.nextDelivery().request()).message(), acknowledgements.getRef()));
                acknowledgements.expectMessageClass(Request.Acknowledged.class);
            }
            List<JournalRecord> debits = host.records(account(ALICE));
            List<JournalRecord> credits = host.records(account(BOB));
            List<JournalRecord> delivered = new ArrayList<>(debits);
            delivered.add(new JournalRecord.Delivered(new TreeMap<>(Map.of(account(BOB), 2L))));

            assertThat(contradiction(delivered, credits)).isEmpty();
            assertThat(contradiction(debits, credits.subList(0, 1)))
                    .as("on its way")
                    .isEmpty();
            assertThat(contradiction(debits.subList(0, 1), credits))
                    .get()
                    .asString()
                    .contains("received 2", "sent 1");
            assertThat(contradiction(delivered, credits.subList(0, 1)))
                    .get()
                    .asString()
                    .contains("delivered 2", "has 1");
            assertThat(contradiction(debits.subList(1, 2), credits))
                    .get()
                    .asString()
                    .contains("does not follow");
        }
    }
}
