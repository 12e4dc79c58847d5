package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

/** A node that others know, and that does not renew what it says of itself. */
class EndedCardsTest {
    private static final Hash NETWORK = Hash.digest("ended cards");

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());

    private static Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    @Test
    void over10Over13WhoNeverSignsANewCardIsForgottenWhenItsOldOneEnds() {
        ActorTestKit kit = TestSystems.kit("ended-cards");
        try {
            var wire = new MemoryWire(ForkJoinPool.commonPool());
            Overlay host = start(kit, wire, "host", 1, Duration.ofMillis(50));
            Overlay stranger = start(kit, wire, "stranger", 2, Duration.ofDays(1));
            stranger.contacts(Set.of(host.card().address()));
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(host.neighbours()).hasSize(1);
                return null;
            });
            now.addAndGet(Card.LIFE_MILLIS + 1);
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(host.neighbours()).isEmpty();
                return null;
            });
        } finally {
            kit.shutdownTestKit();
        }
    }

    private Overlay start(ActorTestKit kit, MemoryWire wire, String name, int port, Duration every) {
        var self = new Self(key(name), NETWORK, new HostPort("127.0.0.1", port), "", Optional.empty());
        Overlay node = Overlay.start(kit.system(), name, self, wire, PeerAdmission.open(), clock, every);
        wire.connect(node);
        return node;
    }
}
