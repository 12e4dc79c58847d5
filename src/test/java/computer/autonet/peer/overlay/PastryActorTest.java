package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.KnownNodes;
import computer.autonet.protocol.overlay.LeafSet;
import computer.autonet.protocol.overlay.Letter;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hundred real nodes in one JVM. */
@Tag("faults")
class PastryActorTest {
    private static final Hash NETWORK = Hash.digest("overlay test");
    private static final int NODES = 100;
    private static final List<Announcement> OFFERS =
            List.of(new Announcement(Announcement.STORAGE, 1_000_000, Amount.ofTokens(1)));

    private static final Optional<Hash> BEACON = Optional.of(Hash.digest("beacon"));

    private static ActorTestKit kit;
    private static MemoryWire wire;
    private static final List<Overlay> NET = new ArrayList<>();

    @BeforeAll
    static void start() {
        // As a node does: a hundred of them sign and check all the time.
        SignatureScheme.hasten();
        kit = TestSystems.kit("pastry-test");
        wire = new MemoryWire(ForkJoinPool.commonPool());
        for (int i = 0; i < NODES; i++) {
            HostPort address = new HostPort("127.0.0.1", 10_000 + i);
            var self = new Self(
                    Ed25519Key.ofSeed(Hash.digest("node " + i).toArray()), NETWORK, address, "", Optional.empty());
            Overlay node = Overlay.start(
                    kit.system(),
                    "node-" + i,
                    self,
                    wire,
                    PeerAdmission.open(),
                    InstantSource.system(),
                    Duration.ofMillis(500));
            wire.connect(node);
            if (!NET.isEmpty()) {
                node.contacts(Set.of(NET.get(0).card().address()));
            }
            NET.add(node);
        }
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    private static OverlayId nearest(OverlayId key, List<Overlay> nodes) {
        return KnownNodes.nearest(
                        key, nodes.stream().map(node -> node.card().id()).toList(), 1)
                .get(0);
    }

    /** Each node knows those who are next to it on both sides. */
    private static boolean leavesStand(List<Overlay> nodes) {
        List<OverlayId> ids =
                nodes.stream().map(node -> node.card().id()).sorted().toList();
        return nodes.stream().allMatch(node -> {
            int at = ids.indexOf(node.card().id());
            var leaves = node.surroundings().known().leaves();
            return leaves.above().stream().findFirst().equals(Optional.of(ids.get((at + 1) % ids.size())))
                    && leaves.below().stream()
                            .findFirst()
                            .equals(Optional.of(ids.get((at + ids.size() - 1) % ids.size())))
                    && leaves.leaves().size() == Math.min(2 * LeafSet.SIDE, ids.size() - 1)
                    && ids.containsAll(leaves.leaves());
        });
    }

    private static void awaitLeaves(List<Overlay> nodes) {
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(Patience.seconds(120)), () -> {
            assertThat(leavesStand(nodes)).isTrue();
            return null;
        });
    }

    private static void everyLookupArrives(List<Overlay> nodes, long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 200; i++) {
            var key = new OverlayId(random.nextLong(), random.nextLong());
            Overlay from = nodes.get(random.nextInt(nodes.size()));
            List<Card> found = from.nearest(key, 3).toCompletableFuture().join();
            assertThat(found.get(0).id())
                    .as("nearest to %s, asked by %s", key, from.card().id())
                    .isEqualTo(nearest(key, nodes));
            List<Card> way = from.route(key).toCompletableFuture().join();
            assertThat(way.get(way.size() - 1).id())
                    .as("end of the way to %s", key)
                    .isEqualTo(nearest(key, nodes));
            assertThat(way).hasSizeLessThan(6);
        }
    }

    @Test
    void over11Over12EveryLookupReachesTheNearestLiveNodeAlsoAfterATenthHasEnded() {
        awaitLeaves(NET);
        everyLookupArrives(NET, 1);
        List<Overlay> left = new ArrayList<>(NET);
        for (int i = 0; i < NODES / 10; i++) {
            wire.cut(left.remove(7 * i).card().address());
        }
        awaitLeaves(left);
        everyLookupArrives(left, 2);
    }

    /** Of two strangers one has locked something; what it offers is heard with its card. */
    @Test
    void over13Over14OnlyWhoHasSomethingAtStakeIsKnown() {
        List<Overlay> three = new ArrayList<>();
        for (String name : List.of("host", "staked", "stranger")) {
            var self = new Self(
                    Ed25519Key.ofSeed(Hash.digest(name).toArray()),
                    NETWORK,
                    new HostPort("127.0.0.1", 20_000 + three.size()),
                    "",
                    Optional.empty());
            PeerAdmission admission = three.isEmpty()
                    ? node -> CompletableFuture.completedFuture(
                            node.key()
                                            .equals(Ed25519Key.ofSeed(Hash.digest("staked")
                                                            .toArray())
                                                    .owner())
                                    ? Optional.empty()
                                    : Optional.of(new Refusal(Code.STAKE_TOO_LOW, "nothing is locked", "lock it")))
                    : PeerAdmission.open();
            Overlay node = Overlay.start(
                    kit.system(), name, self, wire, admission, InstantSource.system(), Duration.ofMillis(100));
            wire.connect(node);
            node.offer(OFFERS);
            three.add(node);
        }
        Overlay host = three.get(0);
        // The stranger is first, and the other one comes when it was judged.
        for (Overlay newcomer : List.of(three.get(2), three.get(1))) {
            newcomer.contacts(Set.of(host.card().address()));
            kit.createTestProbe().awaitAssert(Duration.ofSeconds(Patience.seconds(30)), () -> {
                assertThat(newcomer.surroundings().met()).isNotEmpty();
                return null;
            });
        }
        kit.createTestProbe().awaitAssert(Duration.ofSeconds(Patience.seconds(30)), () -> {
            assertThat(host.neighbours()).singleElement().satisfies(known -> {
                assertThat(known.address()).isEqualTo(three.get(1).card().address());
                assertThat(known.offers()).isEqualTo(OFFERS);
            });
            return null;
        });
    }

    @Test
    void over09ALetterHoldsForItsReceiverItsNetworkAndItsTime() {
        Ed25519Key ada = Ed25519Key.ofSeed(Hash.digest("ada").toArray());
        Bytes bob = Ed25519Key.ofSeed(Hash.digest("bob").toArray()).owner();
        Letter letter = Letter.write(ada, NETWORK, bob, 1_000, Bytes.EMPTY, Bytes.ofHex("0102"));
        assertThat(letter.isSigned(NETWORK)).isTrue();
        assertThat(letter.isSigned(Hash.digest("another"))).isFalse();
        assertThat(new Letter(ada.owner(), ada.owner(), 1_000, Bytes.EMPTY, letter.content(), letter.signature())
                        .isSigned(NETWORK))
                .isFalse();
        assertThat(new Letter(ada.owner(), bob, 1_001, Bytes.EMPTY, letter.content(), letter.signature())
                        .isSigned(NETWORK))
                .isFalse();
        assertThat(letter.isFresh(1_000 + Letter.PATIENCE_MILLIS)).isTrue();
        assertThat(letter.isFresh(1_001 + Letter.PATIENCE_MILLIS)).isFalse();
    }

    @Test
    void over10ACardIsItsNodesOwnAndEnds() {
        Ed25519Key ada = Ed25519Key.ofSeed(Hash.digest("ada").toArray());
        Card card = Card.issue(ada, NETWORK, new HostPort("127.0.0.1", 9_090), "cellar", BEACON, OFFERS, 1_000);
        assertThat(card.holds(NETWORK, 2_000)).isTrue();
        assertThat(card.holds(Hash.digest("another"), 2_000)).isFalse();
        assertThat(card.holds(NETWORK, 1_001 + Card.LIFE_MILLIS)).isFalse();
        assertThat(new Card(
                                card.key(),
                                new HostPort("127.0.0.1", 9_091),
                                "cellar",
                                BEACON,
                                OFFERS,
                                1_000,
                                card.signature())
                        .holds(NETWORK, 2_000))
                .isFalse();
        assertThat(new Card(card.key(), card.address(), "cellar", Optional.empty(), OFFERS, 1_000, card.signature())
                        .holds(NETWORK, 2_000))
                .as("OVER-15: it has signed where it is")
                .isFalse();
        assertThat(new Card(card.key(), card.address(), "cellar", BEACON, List.of(), 1_000, card.signature())
                        .holds(NETWORK, 2_000))
                .as("OVER-14: it has signed what it offers")
                .isFalse();
    }
}
