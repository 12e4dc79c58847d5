package computer.autonet.protocol.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules DRAW-01 to DRAW-08, each by its sentence. */
class SeededDrawTest {
    private static final Draw DRAW = new SeededDraw();

    private static Identity party(int i) {
        return new Identity(Hash.digest("party " + i));
    }

    private static Hash seed(long i) {
        return Commitment.tagged("autonet/test/1").with(i).hash();
    }

    /** Each belongs to itself. */
    private static Roster stakes(long... tokens) {
        var stakes = new TreeMap<Identity, Amount>();
        for (int i = 0; i < tokens.length; i++) {
            stakes.put(party(i), Amount.ofTokens(tokens[i]));
        }
        return roster(stakes);
    }

    private static Roster roster(SortedMap<Identity, Amount> stakes) {
        var places = new TreeMap<Identity, Roster.Place>();
        stakes.forEach((member, stake) -> places.put(member, new Roster.Place(member.address(), stake)));
        return new Roster(places);
    }

    @Test
    void draw05AnOwnerHasOnePlaceHoweverManyIdentitiesItHas() {
        var places = new TreeMap<Identity, Roster.Place>();
        Hash many = party(100).address();
        for (int i = 0; i < 12; i++) {
            places.put(party(i), new Roster.Place(i < 9 ? many : party(i).address(), Amount.ofTokens(i < 9 ? 100 : 1)));
        }
        var roster = new Roster(places);
        assertThat(roster.owners()).isEqualTo(4);
        for (int round = 0; round < 200; round++) {
            var drawn = DRAW.draw(seed(round), roster, 12);
            assertThat(drawn).as("round %d", round).hasSize(4).contains(party(9), party(10), party(11));
            assertThat(DRAW.draw(seed(round), roster.without(roster.ownersOf(List.of(party(3)))), 12))
                    .containsExactlyInAnyOrder(party(9), party(10), party(11));
        }
    }

    @Test
    void draw07WhoIsPassedOverLeavesTheOthersWhereTheyAre() {
        Roster roster = stakes(7, 1, 5, 9, 3, 8, 2, 6);
        for (int round = 0; round < 200; round++) {
            List<Identity> all = DRAW.draw(seed(round), roster, 8);
            Set<Identity> unable = Set.of(party(round % 8), party((round + 1 + round / 8 % 7) % 8));
            assertThat(DRAW.draw(seed(round), roster, who -> !unable.contains(who), 4))
                    .containsExactlyElementsOf(all.stream()
                            .filter(who -> !unable.contains(who))
                            .limit(4)
                            .toList());
        }
    }

    @Test
    void draw01WhoHasNoStakeIsNeverDrawn() {
        assertThat(DRAW.draw(seed(1), stakes(5, 0, 5), 3)).hasSize(2).doesNotContain(party(1));
        assertThat(DRAW.draw(seed(1), stakes(), 3)).isEmpty();
        assertThat(DRAW.draw(seed(1), stakes(1), 0)).isEmpty();
    }

    @Test
    void draw02AndDraw04AndDraw05ADrawIsWhatTheSpecificationsPlainLoopGives() {
        long runSeed = 5;
        var random = new SplittableRandom(runSeed);
        for (int round = 0; round < 300; round++) {
            var stakes = new TreeMap<Identity, Amount>();
            int size = 1 + random.nextInt(20);
            for (int i = 0; i < size; i++) {
                var units = BigInteger.valueOf(random.nextLong() >>> (1 + random.nextInt(62)));
                stakes.put(party(random.nextInt(1_000)), new Amount(units.shiftLeft(random.nextInt(60))));
            }
            int count = random.nextInt(size + 2);
            assertThat(DRAW.draw(seed(round), roster(stakes), count))
                    .as("seed %d, round %d", runSeed, round)
                    .isEqualTo(plainly(seed(round), stakes, count));
        }
    }

    private static List<Identity> plainly(Hash seed, SortedMap<Identity, Amount> stakes, int count) {
        var left = new TreeMap<>(stakes);
        left.values().removeIf(Amount::isZero);
        var drawn = new ArrayList<Identity>();
        BigInteger words = BigInteger.TWO.pow(256);
        long k = 0;
        while (drawn.size() < count && !left.isEmpty()) {
            BigInteger total = left.values().stream().map(Amount::units).reduce(BigInteger.ZERO, BigInteger::add);
            BigInteger x;
            do {
                byte[] counter = ByteBuffer.allocate(32).putLong(24, k++).array();
                x = new BigInteger(
                        1,
                        Hash.digest(Hash.digest("autonet/draw/1").toArray(), seed.toArray(), counter)
                                .toArray());
            } while (x.compareTo(words.subtract(words.mod(total))) >= 0);
            BigInteger point = x.mod(total);
            BigInteger sum = BigInteger.ZERO;
            for (var entry : left.entrySet()) {
                sum = sum.add(entry.getValue().units());
                if (sum.compareTo(point) > 0) {
                    drawn.add(entry.getKey());
                    break;
                }
            }
            left.remove(drawn.get(drawn.size() - 1));
        }
        return drawn;
    }

    @Test
    void draw03APlaceIsWonInProportionToStake() {
        var stakes = stakes(1, 2, 3, 4);
        int draws = 20_000;
        int[] first = new int[4];
        int[] second = new int[4];
        for (int i = 0; i < draws; i++) {
            var drawn = DRAW.draw(seed(i), stakes, 2);
            for (int p = 0; p < 4; p++) {
                first[p] += drawn.get(0).equals(party(p)) ? 1 : 0;
                second[p] += drawn.get(1).equals(party(p)) ? 1 : 0;
            }
        }
        for (int p = 0; p < 4; p++) {
            double share = (p + 1) / 10.0;
            // The chance of the second place, over who may have taken the first.
            double after = 0;
            for (int q = 0; q < 4; q++) {
                double taken = (q + 1) / 10.0;
                after += q == p ? 0 : taken * share / (1 - taken);
            }
            // Five standard deviations of a share near one half.
            double bound = 5 * 0.5 / StrictMath.sqrt(draws);
            assertThat(first[p] / (double) draws).isCloseTo(share, within(bound));
            assertThat(second[p] / (double) draws).isCloseTo(after, within(bound));
        }
    }

    @Test
    void draw03AWordInTheLastIncompleteRunOfResiduesIsRejected() {
        BigInteger bound = BigInteger.TWO.pow(255).add(BigInteger.ONE);
        var words = List.of(bound, BigInteger.TWO.pow(256).subtract(BigInteger.ONE), bound.subtract(BigInteger.ONE))
                .iterator();
        assertThat(SeededDraw.below(bound, words::next)).isEqualTo(bound.subtract(BigInteger.ONE));
        assertThat(words).isExhausted();
    }

    @Test
    void draw05AskingForAllGivesEveryPermutationEquallyOftenAtEqualStake() {
        var counts = new TreeMap<String, Integer>();
        int draws = 12_000;
        for (int i = 0; i < draws; i++) {
            var drawn = DRAW.draw(seed(i), stakes(7, 7, 7), Integer.MAX_VALUE);
            assertThat(drawn).containsExactlyInAnyOrder(party(0), party(1), party(2));
            counts.merge(drawn.toString(), 1, Integer::sum);
        }
        assertThat(counts).hasSize(6);
        // Five degrees of freedom: chi squared stays below 20.5 with probability 0.999; the seeds are fixed.
        double chi = 0;
        for (int count : counts.values()) {
            chi += (count - draws / 6.0) * (count - draws / 6.0) / (draws / 6.0);
        }
        assertThat(chi).isLessThan(20.5);
    }

    @Test
    void anotherSeedGivesAnotherDraw() {
        var stakes = stakes(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
        assertThat(DRAW.draw(seed(1), stakes, 16)).isNotEqualTo(DRAW.draw(seed(2), stakes, 16));
    }

    @Test
    void aNegativeCountIsRefused() {
        assertThatThrownBy(() -> DRAW.draw(seed(1), stakes(1), -1)).hasMessageContaining("ask for none or more");
    }

    /** The table in docs/spec/draw.md: a third of the stake beside 20 equal members, and more than half of the seats. */
    @Test
    void draw05WhatAThirdOfTheStakeDecidesAloneIsAsDocumented() throws IOException {
        String page = Files.readString(Path.of("docs/spec/draw.md"));
        int draws = 10_000;
        int[] sizes = {3, 5, 7, 11};
        for (int identities : new int[] {1, 2, 3, 9}) {
            var places = new TreeMap<Identity, Amount>();
            for (int i = 0; i < 20; i++) {
                places.put(party(i), Amount.ofTokens(500));
            }
            var hostile = new HashSet<Identity>();
            for (int i = 0; i < identities; i++) {
                hostile.add(party(100 + i));
                places.put(party(100 + i), Amount.ofTokens(5_000 / identities));
            }
            Roster roster = roster(places);
            int[] alone = new int[sizes.length];
            for (int i = 0; i < draws; i++) {
                var drawn = DRAW.draw(seed(i), roster, 11);
                for (int s = 0; s < sizes.length; s++) {
                    long seats = drawn.subList(0, sizes[s]).stream()
                            .filter(hostile::contains)
                            .count();
                    alone[s] += 2 * seats > sizes[s] ? 1 : 0;
                }
            }
            var row = new StringBuilder("| " + identities + " |");
            for (int decided : alone) {
                row.append(String.format(Locale.ROOT, " %.1f%% |", 100.0 * decided / draws));
            }
            assertThat(page).as("the measured row").contains(row);
        }
    }

    @Test
    void draw08WithinTheBoundAllHaveTheirOwnStakeWhoeverOwnsThem() {
        var places = new TreeMap<Identity, Roster.Place>();
        for (int i = 0; i < 4; i++) {
            places.put(party(i), new Roster.Place(party(100).address(), Amount.ofTokens(i)));
        }
        assertThat(DRAW.poll(seed(1), new Roster(places), 3))
                .isEqualTo(Map.of(
                        party(1), Amount.ofTokens(1), party(2), Amount.ofTokens(2), party(3), Amount.ofTokens(3)));
    }

    /** The second table in docs/spec/draw.md. The party's identities are those from 1,000 on. */
    @ParameterizedTest
    @CsvSource({"5,9", "5,40", "20,9", "20,40", "5,400", "400,9"})
    void draw08Agg07WhatAThirdOfTheStakeWeighsInADisputeIsAsDocumented(int honest, int identities) throws IOException {
        int draws = 1_000;
        var stakes = new TreeMap<Identity, Amount>();
        var hostile = new HashSet<Identity>();
        for (int i = 0; i < honest; i++) {
            stakes.put(party(i), Amount.ofTokens(720_000 / honest));
        }
        for (int i = 0; i < identities; i++) {
            hostile.add(party(1_000 + i));
            stakes.put(party(1_000 + i), Amount.ofTokens(360_000 / identities));
        }
        Roster roster = roster(stakes);
        int mostSeats = 0;
        int allSeats = 0;
        int mostPlaces = 0;
        int won = 0;
        double shares = 0;
        for (int i = 0; i < draws; i++) {
            var drawn = DRAW.draw(seed(i), roster, 11);
            long seats = drawn.subList(0, 3).stream().filter(hostile::contains).count();
            mostSeats += seats >= 2 ? 1 : 0;
            allSeats += seats == 3 ? 1 : 0;
            mostPlaces += seats >= 1 && drawn.stream().filter(hostile::contains).count() >= 6 ? 1 : 0;
            var weights = new TreeMap<>(DRAW.poll(seed(draws + i), roster, Law.FIRST.count(Parameter.RESERVES)));
            double all = tokens(weights);
            weights.keySet().retainAll(hostile);
            double share = tokens(weights) / all;
            shares += share;
            won += share > 0.5 ? 1 : 0;
        }
        var row = new StringBuilder("| " + honest + " | " + identities + " |");
        for (double count : new double[] {mostSeats, mostPlaces, shares, won, allSeats}) {
            row.append(String.format(Locale.ROOT, " %.1f%% |", 100 * count / draws));
        }
        System.out.println(row);
        assertThat(won).isZero();
        assertThat(shares / draws).isCloseTo(1 / 3.0, within(0.01));
        assertThat(Files.readString(Path.of("docs/spec/draw.md")))
                .as("the measured row")
                .contains(row);
    }

    private static double tokens(SortedMap<Identity, Amount> weights) {
        return weights.values().stream()
                        .reduce(Amount.ZERO, Amount::plus)
                        .units()
                        .doubleValue()
                / 1e18;
    }
}
