package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.entity.AccountActor;
import computer.autonet.testkit.Patience;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.junit.jupiter.api.Test;

/** Whoever waits for one entry is told by the process itself, once. */
class AwaitedEntryTest {
    @Test
    void host25TheNextEntryIsToldAndOneThatStandsIsToBeRead() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            TestProbe<Live> caller = host.kit.createTestProbe();
            alice.tell(new Request.Await(0, caller.getRef()));
            Bytes first = transfer(ALICE, BOB, "1", 1, host.hand.millis);
            assertThat(host.submit(alice, first)).isInstanceOf(Answer.Receipted.class);
            assertThat(caller.receiveMessage())
                    .isEqualTo(new Live.Recorded(
                            0,
                            ((JournalRecord.Entry) host.records(account(ALICE)).get(0)).stored()));

            // Nothing more comes of the first question, and what is recorded already is not told again.
            host.submit(alice, transfer(ALICE, BOB, "1", 2, host.hand.millis));
            alice.tell(new Request.Await(1, caller.getRef()));
            assertThat(caller.receiveMessage()).isEqualTo(new Live.At(2));
        }
    }

    @Test
    void host25WhoeverWaitsTooLongIsForgotten() {
        try (var host = new HostFixture("autonet.process { ask-attempt = 1ms, idle-timeout = 20ms }", Runnable::run)) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            alice.tell(new Request.Await(0, host.kit.<Live>createTestProbe().getRef()));
            // The process may leave memory.
            host.shard.expectMessage(Duration.ofSeconds(Patience.seconds(10)), new ClusterSharding.Passivate<>(alice));
        }
    }
}
