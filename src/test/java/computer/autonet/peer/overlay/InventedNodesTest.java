package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.KnownNodes;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;

/** A node that names one near a key which it has made up: nothing is locked for that one, and it answers like any other. */
class InventedNodesTest {
    private static final Hash NETWORK = Hash.digest("invented nodes");

    /** More than a node has leaves, so that it has to search. */
    private static final int NODES = 20;

    private static final OverlayId WANTED = new OverlayId(1, 2);
    private static final PeerAdmission NOBODY = node -> CompletableFuture.completedFuture(
            Optional.of(new Refusal(Code.STAKE_TOO_LOW, "nothing is locked", "lock it")));

    private final MemoryWire wire = new MemoryWire(ForkJoinPool.commonPool());

    private static Self self(Ed25519Key key, int port) {
        return new Self(key, NETWORK, new HostPort("127.0.0.1", port), "", Optional.empty());
    }

    private static OverlayId place(Ed25519Key key) {
        return Card.issue(key, NETWORK, new HostPort("127.0.0.1", 1), "", Optional.empty(), List.of(), 0)
                .id();
    }

    private Overlay start(ActorTestKit kit, Ed25519Key key, int port, PeerAdmission admission) {
        Overlay node = Overlay.start(
                kit.system(),
                "node-" + port,
                self(key, port),
                wire,
                admission,
                InstantSource.system(),
                Duration.ofMillis(200));
        wire.connect(node);
        return node;
    }

    @Test
    void over16WhoIsNamedNearAKeyIsFoundOnlyIfItsNodeHasAStake() {
        SignatureScheme.hasten();
        List<Ed25519Key> keys = IntStream.range(0, 1_000)
                .mapToObj(i -> Ed25519Key.ofSeed(Hash.digest("tried " + i).toArray()))
                .sorted(Comparator.comparing(key -> place(key).distance(WANTED)))
                .toList();
        ActorTestKit kit = TestSystems.kit("invented");
        try {
            Overlay invented = start(kit, keys.get(0), 1, PeerAdmission.open());
            Overlay liar = start(kit, keys.get(1), 2, PeerAdmission.open());
            liar.contacts(Set.of(invented.card().address()));
            List<Overlay> net = new ArrayList<>(List.of(liar));
            for (int i = 0; i < NODES; i++) {
                net.add(start(kit, keys.get(keys.size() - 1 - i * 40), 3 + i, NOBODY));
            }
            Set<HostPort> members = new HashSet<>();
            net.forEach(node -> members.add(node.card().address()));
            net.subList(1, net.size()).forEach(node -> node.contacts(members));
            Overlay asker = net.get(NODES);
            kit.createTestProbe().awaitAssert(Duration.ofMinutes(1), () -> {
                assertThat(asker.surroundings().met()).hasSizeGreaterThan(2 * 8);
                assertThat(liar.surroundings().nearest(WANTED, 1))
                        .extracting(Card::id)
                        .containsExactly(invented.card().id());
                return null;
            });
            assertThat(asker.surroundings().knowsAll()).isFalse();

            List<OverlayId> found = asker.nearest(WANTED, 3).toCompletableFuture().join().stream()
                    .map(Card::id)
                    .toList();
            assertThat(found)
                    .isEqualTo(KnownNodes.nearest(
                            WANTED, net.stream().map(node -> node.card().id()).toList(), 3));
            List<Card> way = asker.route(WANTED).toCompletableFuture().join();
            assertThat(way.get(way.size() - 1).id()).isEqualTo(liar.card().id());
        } finally {
            kit.shutdownTestKit();
        }
    }
}
