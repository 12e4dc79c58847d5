package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.port.storage.Neighbourhood.Acquaintance;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.testkit.TestSystems;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

/** One of two nodes that a third knows stops answering. */
class SilentNodesTest {
    private static final HostPort SILENT = new HostPort("127.0.0.1", 2);

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());

    private Overlay start(ActorTestKit kit, Wire wire, int port, Duration every) {
        var self = new Self(
                Ed25519Key.ofSeed(Hash.digest("node " + port).toArray()),
                Hash.digest("silent nodes"),
                new HostPort("127.0.0.1", port),
                "",
                Optional.empty());
        return Overlay.start(kit.system(), "node-" + port, self, wire, PeerAdmission.open(), clock, every);
    }

    private static Acquaintance known(Overlay host, HostPort address) {
        return host.neighbours().stream()
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElseThrow()
                .acquaintance();
    }

    @Test
    void over12WhoDoesNotAnswerIsSeenToBeSilentAndDoesNotHoldUpTheOthers() {
        ActorTestKit kit = TestSystems.kit("silent-nodes");
        try {
            var memory = new MemoryWire(ForkJoinPool.commonPool());
            var unheard = new AtomicInteger(-1);
            // The first question is refused, and the second one waits for ever.
            Wire wire = (address, question) -> address.equals(SILENT) && unheard.get() >= 0
                    ? unheard.getAndIncrement() == 0
                            ? CompletableFuture.failedFuture(new ConnectException())
                            : new CompletableFuture<>()
                    : memory.ask(address, question);
            Overlay host = start(kit, wire, 1, Duration.ofMillis(50));
            Overlay silent = start(kit, memory, SILENT.port(), Duration.ofDays(1));
            Overlay other = start(kit, memory, 3, Duration.ofDays(1));
            memory.connect(silent);
            memory.connect(other);
            host.contacts(Set.of(SILENT, other.card().address()));
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(host.neighbours()).hasSize(2).allSatisfy(node -> {
                    assertThat(node.acquaintance().leaf()).isTrue();
                    assertThat(node.acquaintance().entry()).isTrue();
                    assertThat(node.acquaintance().unanswered()).isZero();
                });
                return null;
            });
            unheard.set(0);
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(known(host, SILENT).unanswered()).isEqualTo(1);
                return null;
            });
            now.addAndGet(5_000);
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(known(host, other.card().address()).silentMillis()).isZero();
                return null;
            });
            assertThat(known(host, SILENT).silentMillis()).isEqualTo(5_000);
        } finally {
            kit.shutdownTestKit();
        }
    }
}
