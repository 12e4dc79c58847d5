package computer.autonet.gateway.http;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Answers.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.gateway.PartialMessages;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** How much of others' requests a node holds, and for how long. */
class BodiesTest {
    private static ActorSystem<Void> system;

    @BeforeAll
    static void start() {
        system = TestSystems.typed(Behaviors.empty(), "bodies", ConfigFactory.load());
    }

    @AfterAll
    static void stop() {
        system.terminate();
        await(system.getWhenTerminated());
    }

    private static Bodies bodies(long most, Duration patience) {
        return new Bodies(new PartialMessages(most, patience), Materializer.createMaterializer(system));
    }

    private static RequestEntity body(int bytes, boolean whole) {
        Source<ByteString, ?> part = Source.single(ByteString.fromArray(new byte[bytes]));
        return HttpEntities.createChunked(ContentTypes.APPLICATION_JSON, whole ? part : part.concat(Source.maybe()));
    }

    @Test
    void http04ABodyThatNeverEndsIsTooSlow() {
        assertThat(refusal(bodies(100, Duration.ofMillis(200)).whole(body(10, false), 50))
                        .reason())
                .isEqualTo("TOO_SLOW");
    }

    @Test
    void http04HalfBodiesShareARoomThatWholeOnesLeave() {
        Bodies bodies = bodies(100, Duration.ofSeconds(20));
        var taken = new CompletableFuture<Boolean>();
        Source<ByteString, ?> never = Source.lazySource(() -> {
            taken.complete(true);
            return Source.<ByteString>maybe();
        });
        bodies.whole(
                HttpEntities.createChunked(
                        ContentTypes.APPLICATION_JSON,
                        Source.single(ByteString.fromArray(new byte[60])).concatLazy(never)),
                100);
        await(taken);
        for (int i = 0; i < 5; i++) {
            assertThat(await(bodies.whole(body(40, true), 100)).size()).isEqualTo(40);
        }
        assertThat(refusal(bodies.whole(body(41, true), 100)).reason()).isEqualTo("FULL");
        assertThat(refusal(bodies.whole(body(41, true), 40)).reason()).isEqualTo("TOO_LARGE");
    }
}
