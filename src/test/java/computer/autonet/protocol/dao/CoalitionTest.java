package computer.autonet.protocol.dao;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.law.Law;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Groups that agree on how they vote look for a way around the others, by the rules that count; votes themselves earn nothing. */
class CoalitionTest {
    private static final int SEEDS = 500;
    private static final int ATTEMPTS = 40;

    /** One charter, what a group weighs, and what all others do. */
    private record Assembled(Procedure.Vote rule, int alternatives, List<Long> group, List<Long> others) {
        static Assembled of(Random random) {
            long threshold = 500_001L + random.nextInt(499_999);
            return new Assembled(
                    new Procedure.Vote(0, 1, 0, 1 + random.nextInt((int) threshold), threshold, true, false),
                    1 + random.nextInt(Count.MAX_ALTERNATIVES),
                    weights(random),
                    weights(random));
        }

        private static List<Long> weights(Random random) {
            return random.longs(1 + random.nextInt(6), 1, 1_000).boxed().toList();
        }

        static long sum(List<Long> weights) {
            return weights.stream().mapToLong(Long::longValue).sum();
        }

        /** In millionths of all weight, rounded up. */
        long share(List<Long> weights) {
            long all = sum(group) + sum(others);
            return (sum(weights) * Law.WHOLE + all - 1) / all;
        }

        private List<Integer> any(Random random) {
            var ranking = new ArrayList<>(
                    IntStream.rangeClosed(0, alternatives).boxed().toList());
            Collections.shuffle(ranking, random);
            return ranking.subList(0, random.nextInt(ranking.size() + 1));
        }

        /** Whether something is adopted if each of the group votes somehow, and all others so. */
        boolean adopts(Random random, List<Integer> ranking) {
            var piles = new TreeMap<String, Amount>();
            group.forEach(weight -> piles.merge(Count.pile(any(random)), units(weight), Amount::plus));
            others.forEach(weight -> piles.merge(Count.pile(ranking), units(weight), Amount::plus));
            return rule.adopts(Count.of(piles, alternatives), units(sum(group) + sum(others)));
        }

        private static Amount units(long weight) {
            return new Amount(BigInteger.valueOf(weight));
        }
    }

    @Test
    void charter03NoGroupBelowTheThresholdChangesWhatTheOthersWant() {
        int bound = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            Assembled assembled = Assembled.of(random);
            boolean few = assembled.share(assembled.group()) < assembled.rule().threshold();
            boolean blocks = assembled.share(assembled.group())
                    > Law.WHOLE - assembled.rule().threshold();
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (few) {
                    assertThat(assembled.adopts(random, List.of(0)))
                            .as("seed %s: adopted against all others", seed)
                            .isFalse();
                }
                if (!blocks && assembled.alternatives() == 1) {
                    assertThat(assembled.adopts(random, List.of(1)))
                            .as("seed %s: stopped against all others", seed)
                            .isTrue();
                    bound++;
                }
            }
        }
        assertThat(bound).as("groups too small to stop anything").isGreaterThan(ATTEMPTS);
    }

    /** Where the others stay away, a quorum of all weight is needed still. */
    @Test
    void charter03ThoseWhoStayAwayLendNobodyTheirWeight() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            Assembled assembled = Assembled.of(random);
            if (assembled.share(assembled.group()) < assembled.rule().quorum()) {
                for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                    assertThat(assembled.adopts(random, List.of()))
                            .as("seed %s", seed)
                            .isFalse();
                }
            }
        }
    }
}
