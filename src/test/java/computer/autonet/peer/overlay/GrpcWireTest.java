package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.base.HostPort;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.AskRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

class GrpcWireTest {
    private static final AskRequest QUESTION = AskRequest.getDefaultInstance();

    /** An actor that asks while its system ends would otherwise fail, with a trace that users see. */
    @Test
    void over09AQuestionWhileTheNodeEndsFailsAsOneThatNobodyAnswers() throws Exception {
        var nobody = new HostPort("127.0.0.1", Local.freePort());
        ActorTestKit node = TestSystems.kit("overlay", ConfigFactory.load());
        var wire = new GrpcWire(node.system(), Optional.empty());
        assertThat(wire.ask(nobody, QUESTION)).isNotNull();

        node.shutdownTestKit();

        // gRPC ends its threads a second after its last connection, and only then refuses by an exception.
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
        var never = new CountDownLatch(1);
        while (System.nanoTime() < end) {
            assertThat(wire.ask(nobody, QUESTION).toCompletableFuture())
                    .failsWithin(Duration.ofSeconds(Patience.seconds(30)));
            never.await(100, TimeUnit.MILLISECONDS);
        }
    }
}
