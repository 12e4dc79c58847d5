package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.HostPort;
import computer.autonet.peer.overlay.PastryActor.Introduce;
import computer.autonet.peer.overlay.PastryActor.Introduced;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** How nodes of one cluster hear where the others' gateways are. */
class BootstrapTest {
    private static final Duration PATIENCE = Duration.ofMillis(200);

    @Test
    void over11ANodeThatIsTooBusyToSayWhereItIsIsAskedAgain() throws InterruptedException {
        ActorTestKit kit = TestSystems.kit("overlay");
        try {
            TestProbe<PastryActor.Message> one = kit.createTestProbe(PastryActor.Message.class);
            // It misses the first question, and does not know its address at the second.
            var asked = new AtomicInteger();
            ActorRef<PastryActor.Message> other = kit.spawn(Behaviors.receiveMessage(message -> {
                int times = asked.incrementAndGet();
                if (times > 1) {
                    ((Introduce) message).replyTo().tell(new Introduced(times == 2 ? "" : "127.0.0.1:9090"));
                }
                return Behaviors.same();
            }));
            BlockingQueue<Set<HostPort>> heard = new LinkedBlockingQueue<>();
            kit.spawn(Bootstrap.create(one.ref(), contacts -> heard.add(Set.copyOf(contacts)), PATIENCE));
            kit.spawn(Bootstrap.create(other, contacts -> {}, PATIENCE));

            assertThat(heard.poll(Patience.seconds(10), TimeUnit.SECONDS))
                    .containsExactly(HostPort.parse("127.0.0.1:9090"));
        } finally {
            kit.shutdownTestKit();
        }
    }
}
