package computer.autonet.protocol.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.testkit.TestData;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OverlayTest {
    private static final BigInteger RING = BigInteger.ONE.shiftLeft(128);

    private final Random random = new Random(1);

    private OverlayId any() {
        return new OverlayId(random.nextLong(), random.nextLong());
    }

    private static BigInteger number(OverlayId id) {
        return new BigInteger(id.toString(), 16);
    }

    @Test
    void over01DistancesDigitsAndOrderAreThoseOfTheNumbers() {
        assertThat(OverlayId.of(Hash.ofHex("0123456789abcdef".repeat(4)))).hasToString("0123456789abcdef".repeat(2));
        for (int i = 0; i < 2_000; i++) {
            OverlayId a = any();
            // Some are close to one another, or to the end of the ring.
            OverlayId b = i % 3 == 0 ? new OverlayId(a.high(), random.nextLong()) : any();
            BigInteger up = number(b).subtract(number(a)).mod(RING);
            assertThat(number(a.upTo(b))).isEqualTo(up);
            assertThat(number(a.distance(b))).isEqualTo(up.min(RING.subtract(up).mod(RING)));
            assertThat(Integer.signum(a.compareTo(b))).isEqualTo(number(a).compareTo(number(b)));
            int shared = a.shared(b);
            assertThat(a.toString().substring(0, shared)).isEqualTo(b.toString().substring(0, shared));
            assertThat(shared == OverlayId.DIGITS || a.digit(shared) != b.digit(shared))
                    .isTrue();
            int place = random.nextInt(OverlayId.DIGITS);
            OverlayId sibling = a.sibling(place, 7);
            assertThat(sibling.toString())
                    .isEqualTo(a.toString().substring(0, place) + "7" + "0".repeat(OverlayId.DIGITS - place - 1));
            assertThat(a.lastWith(place).toString())
                    .isEqualTo(a.toString().substring(0, place) + "f".repeat(OverlayId.DIGITS - place));
        }
        assertThat(any().shared(any())).isLessThan(OverlayId.DIGITS);
        OverlayId same = any();
        assertThat(same.shared(same)).isEqualTo(OverlayId.DIGITS);
        assertThat(same.lastWith(OverlayId.DIGITS)).isEqualTo(same);
    }

    @Test
    void over02OfTwoThatAreAsNearTheLowerIsResponsible() {
        var key = new OverlayId(0, 10);
        assertThat(new OverlayId(0, 8).isNearer(key, new OverlayId(0, 12))).isTrue();
        assertThat(new OverlayId(0, 12).isNearer(key, new OverlayId(0, 8))).isFalse();
        assertThat(new OverlayId(-1, -1).isNearer(new OverlayId(0, 0), new OverlayId(0, 2)))
                .as("over the end of the ring")
                .isTrue();
    }

    @Test
    void over03WhoHasLostALeafDoesNotTakeItselfForOneWhoKnowsEverybody() {
        KnownNodes known = KnownNodes.alone(any());
        for (int i = 0; i < 200; i++) {
            known = known.with(any(), 1);
        }
        OverlayId opposite = new OverlayId(known.self().high() + Long.MIN_VALUE, 0);
        LeafSet leaves = known.leaves();
        KnownNodes bereft = known.without(leaves.above().get(0));

        LeafSet after = bereft.with(leaves.below().get(0), 1).leaves();

        assertThat(after.above()).hasSize(LeafSet.SIDE).doesNotContainAnyElementsOf(after.below());
        assertThat(after.covers(opposite)).isFalse();
    }

    @Test
    void over03ALeafSetHasTheNextEightOnEachSideWhateverTheOrderInWhichTheyCame() {
        for (int size : List.of(0, 1, 5, 12, 17, 100)) {
            OverlayId self = any();
            List<OverlayId> others = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                others.add(any());
            }
            LeafSet at = LeafSet.of(self, others);
            LeafSet oneByOne = LeafSet.of(self, List.of());
            for (OverlayId other : others) {
                oneByOne = oneByOne.with(other);
            }
            assertThat(oneByOne).isEqualTo(at);
            assertThat(at.above()).hasSize(Math.min(size, LeafSet.SIDE));
            for (int i = 0; i < 200; i++) {
                OverlayId key = i % 2 == 0 || at.above().isEmpty()
                        ? any()
                        : at.above().get(0).sibling(2, random.nextInt(16));
                if (at.covers(key)) {
                    others.add(self);
                    assertThat(at.nearest(key))
                            .isEqualTo(others.stream()
                                    .min(Comparator.comparing((OverlayId id) -> id.distance(key))
                                            .thenComparing(Comparator.naturalOrder()))
                                    .orElseThrow());
                    others.remove(self);
                }
            }
        }
    }

    @Test
    void over03WhoHasLostLeavesDoesNotTakeItselfForTheWholeNetwork() {
        OverlayId self = any();
        LeafSet leaves = LeafSet.of(self, Stream.generate(this::any).limit(100).toList());
        OverlayId far = new OverlayId(self.high() + Long.MIN_VALUE, 0);
        assertThat(leaves.covers(far)).isFalse();
        for (OverlayId gone : List.copyOf(leaves.below())) {
            leaves = leaves.without(gone);
            assertThat(leaves.covers(far)).isFalse();
        }
        assertThat(leaves.below()).isEmpty();
        assertThat(LeafSet.of(self, List.of()).covers(far)).isTrue();
    }

    @Test
    void over04OfThoseWhoFitInOnePlaceTheFastestIsKept() {
        OverlayId self = new OverlayId(0x1230000000000000L, 0);
        OverlayId slow = self.sibling(2, 7);
        OverlayId fast = slow.lastWith(5);
        RoutingTable table = RoutingTable.of(self).with(self, 1).with(slow, 900);
        assertThat(table.entry(2, 7)).contains(slow);
        assertThat(table.with(fast, 950).entry(2, 7)).contains(slow);
        assertThat(table.with(fast, 300).entry(2, 7)).contains(fast);
        assertThat(table.with(slow, 1_200).with(fast, 950).entry(2, 7))
                .as("who has become slow is replaced")
                .contains(fast);
        assertThat(table.with(fast, 300).without(slow).entry(2, 7))
                .as("who is not in the table cannot leave it")
                .contains(fast);
        assertThat(table.without(slow).entries()).isEmpty();
        assertThat(table.without(self)).isEqualTo(table);
        assertThat(table.entry(2, 6)).isEmpty();
    }

    @Test
    void over05WithoutAnEntryAMessageGoesToWhoeverIsNearer() {
        OverlayId self = new OverlayId(0, 0);
        var key = new OverlayId(0x8000000000000000L, 0);
        List<OverlayId> near = new ArrayList<>();
        for (int i = 1; i <= LeafSet.SIDE; i++) {
            near.add(new OverlayId(i, 0));
            near.add(new OverlayId(-i, 0));
        }
        var entry = new OverlayId(0x7000000000000000L, 0);
        assertThat(Route.next(known(LeafSet.of(self, near), Optional.empty()), key))
                .as("the leaf that is nearest; another is as near, and has a higher id")
                .contains(new OverlayId(8, 0));
        assertThat(Route.next(known(LeafSet.of(self, near), Optional.of(entry)), key))
                .contains(entry);
    }

    /** Somebody with this one entry, in the row 0. */
    private static Neighbours known(LeafSet leaves, Optional<OverlayId> entry) {
        return new Neighbours() {
            @Override
            public LeafSet leaves() {
                return leaves;
            }

            @Override
            public Optional<OverlayId> entry(int row, int digit) {
                return entry.filter(id -> row == 0 && id.digit(0) == digit);
            }
        };
    }

    @Test
    void routesAreAsLongAsTheSharedFiguresSay() throws Exception {
        Path file = TestData.require("vectors/pastry_sim_results.txt");
        int compared = 0;
        for (String line : Files.readAllLines(file)) {
            // 1000 mean 2.477 log16N 2.491 ceil 3 {0: 0.0009, 1: 0.0441, 2: 0.4319, 3: 0.523, 4: 0.0} correct 1.0
            String[] words = line.split(" ", -1);
            if (words[1].equals("mean")) {
                SimulatedOverlay.Routes routes =
                        new SimulatedOverlay(1, Integer.parseInt(words[0])).send(20_000, false);
                assertThat(routes.delivered()).isEqualTo(routes.sent());
                assertThat(routes.meanHops()).as(line).isCloseTo(Double.parseDouble(words[2]), within(0.06));
                Matcher share = Pattern.compile("(\\d+): ([0-9.]+)").matcher(line);
                while (share.find()) {
                    double found = routes.hops().getOrDefault(Integer.valueOf(share.group(1)), 0);
                    assertThat(found / routes.sent())
                            .as("routes of %s hops in %s", share.group(1), line)
                            .isCloseTo(Double.parseDouble(share.group(2)), within(0.03));
                }
                compared++;
            }
        }
        assertThat(compared).isEqualTo(4);
    }

    @Test
    void afterATenthHasEndedAllMessagesArriveAndAfterRepairAsFastAsBefore() {
        var overlay = new SimulatedOverlay(2, 5_000);
        double before = overlay.send(10_000, false).meanHops();
        overlay.kill(10);
        SimulatedOverlay.Routes broken = overlay.send(10_000, false);
        assertThat(broken.delivered()).isGreaterThan(broken.sent() * 99 / 100);
        overlay.repair();
        SimulatedOverlay.Routes repaired = overlay.send(10_000, false);
        assertThat(repaired.delivered()).isEqualTo(repaired.sent());
        assertThat(repaired.meanHops()).isCloseTo(before, within(0.06));
    }

    @Test
    void redundantRoutesPassAFifthThatDropsMessages() {
        var overlay = new SimulatedOverlay(3, 5_000);
        overlay.corrupt(20);
        SimulatedOverlay.Routes single = overlay.send(10_000, false);
        assertThat(single.delivered()).as("one route is not enough").isLessThan(single.sent() * 3 / 4);
        SimulatedOverlay.Routes redundant = overlay.send(10_000, true);
        assertThat(redundant.delivered()).isGreaterThanOrEqualTo(redundant.sent() * 99 / 100);
    }

    /** Of 2,000 nodes a fifth answers nothing, or names only one another. */
    @Test
    @Tag("integration")
    @Tag("computing")
    void over08ASearchFindsTheNearestPastWhoeverIsSilentOrLies() {
        var random = new Random(4);
        List<OverlayId> nodes = Stream.generate(() -> new OverlayId(random.nextLong(), random.nextLong()))
                .limit(2_000)
                .sorted()
                .toList();
        Set<OverlayId> bad = new HashSet<>(
                nodes.stream().filter(node -> random.nextInt(5) == 0).toList());
        Map<OverlayId, KnownNodes> known = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            KnownNodes own = KnownNodes.alone(nodes.get(i));
            for (int next = 1; next <= LeafSet.SIDE; next++) {
                own = own.with(nodes.get((i + next) % nodes.size()), 1)
                        .with(nodes.get((i - next + nodes.size()) % nodes.size()), 1);
            }
            for (int some = 0; some < 100; some++) {
                own = own.with(nodes.get(random.nextInt(nodes.size())), 1 + random.nextInt(9));
            }
            known.put(nodes.get(i), own);
        }
        int found = 0;
        int asked = 0;
        int searches = 500;
        List<OverlayId> honest =
                nodes.stream().filter(node -> !bad.contains(node)).toList();
        for (int i = 0; i < searches; i++) {
            var key = new OverlayId(random.nextLong(), random.nextLong());
            OverlayId from = honest.get(random.nextInt(honest.size()));
            var search = new Search(key, 4, Tables.at(known, from).nearest(key, Search.PATHS));
            while (!search.isOver()) {
                for (OverlayId node : search.next()) {
                    asked++;
                    if (!bad.contains(node)) {
                        search.answered(node, Tables.at(known, node).nearest(key, 16));
                    } else if (random.nextBoolean()) {
                        search.silent(node);
                    } else {
                        search.answered(node, KnownNodes.nearest(key, bad, 16));
                    }
                }
            }
            found += search.found().contains(KnownNodes.nearest(key, honest, 1).get(0)) ? 1 : 0;
        }
        assertThat(found)
                .as("searches that came to the nearest honest node")
                .isGreaterThanOrEqualTo(searches * 99 / 100);
        assertThat(asked / searches).as("questions of a search").isLessThan(40);
    }
}
