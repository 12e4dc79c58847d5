package computer.autonet.protocol.scoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rules SCORE-01, SCORE-02, SCORE-09 and SCORE-10, each by its sentence. */
class UsefulnessTest {
    private static final List<Identity> SOLVERS = List.of("a", "b", "c", "d", "e").stream()
            .map(name -> new Identity(Hash.digest(name)))
            .sorted()
            .toList();

    /** A held-out set on which every example costs the same. */
    private static double[] all(double nats) {
        double[] losses = new double[50];
        Arrays.fill(losses, nats);
        return losses;
    }

    private static Usefulness.Shown gain(double diluted, double own) {
        return new Usefulness.Shown(List.of(all(1 - diluted)), List.of(all(1 - own)));
    }

    private static Usefulness judged(Usefulness.Shown... shown) {
        var updates = new TreeMap<Identity, Usefulness.Shown>();
        for (int j = 0; j < shown.length; j++) {
            updates.put(SOLVERS.get(j), shown[j]);
        }
        return Usefulness.of(Law.FIRST, new Gains(Law.FIRST, List.of(all(1))), updates);
    }

    @Test
    void score01OfSeveralSetsTheMedianCountsAndOfTwoTheWorse() {
        var three = new Gains(Law.FIRST, List.of(all(1), all(1.1), all(1.2)));
        assertThat(three.of(List.of(all(0.9), all(0.7), all(1.4)))).isBetween(0.0999, 0.1001);
        var two = new Gains(Law.FIRST, List.of(all(1), all(1.1)));
        assertThat(two.of(List.of(all(0.9), all(0.7)))).isBetween(0.0999, 0.1001);
    }

    @Test
    void score01ASetOnWhichTheBaseDoesFarWorseDoesNotCount() {
        var gains = new Gains(Law.FIRST, List.of(all(1), all(2.01), all(0.9)));
        assertThat(gains.odd()).containsExactly(1);
        assertThat(gains.of(List.of(all(0.9), all(0), all(0.7)))).isBetween(0.0999, 0.1001);
        assertThat(gains.error(List.of(all(0.9), all(0), all(0.8)))).isLessThan(1e-9);
    }

    /** Attack: wrong labels in the first round only, in which the base loses the same on every set. */
    @Test
    void score11TheAverageTellsASetApartThatTheBaseCannot() {
        var gains = new Gains(Law.FIRST, List.of(all(2.3), all(2.3), all(2.3)));
        assertThat(gains.odd(List.of(all(0.8), all(0.7), all(1.61)))).containsExactly(2);
        assertThat(gains.odd(List.of(all(0.8), all(0.7), all(1.59)))).isEmpty();
    }

    @Test
    void score10AnAcceptedUpdateThatIsNotAveragedEarnsNothingForUsefulness() {
        var usefulness = judged(gain(0.1, 0.1), gain(0.1, 0.1), gain(-0.1, 0));
        assertThat(usefulness.accepted(List.of(SOLVERS.get(0))))
                .isEqualTo(Map.of(SOLVERS.get(0), Law.WHOLE, SOLVERS.get(1), 0L));
    }

    @Test
    void score01OfTwoSetsNobodyCanSayWhichIsOdd() {
        var gains = new Gains(Law.FIRST, List.of(all(1), all(9)));
        assertThat(gains.odd(List.of(all(1), all(9)))).isEmpty();
        assertThat(gains.of(List.of(all(0.9), all(10)))).isLessThan(-0.9);
    }

    /** One proposer alone can neither make an update earn nor have an honest set put aside. */
    @Test
    void score01OneSetOfThreeDecidesNothingAgainstTwoThatAgree() {
        long seed = 43;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 1_000; round++) {
            double base = random.nextDouble(0.5, 3);
            double gain = random.nextDouble(-0.2, 0.2);
            double hostile = random.nextDouble(0.01, 10);
            var gains = new Gains(Law.FIRST, List.of(all(hostile), all(base), all(1.2 * base)));
            String at = "seed " + seed + ", round " + round;
            assertThat(gains.odd(List.of(all(hostile), all(base - gain), all(1.2 * base - gain))))
                    .as(at)
                    .doesNotContain(1, 2);
            assertThat(gains.of(List.of(
                            all(hostile + random.nextDouble(-5, 5)), all(base - gain), all(1.2 * base - gain - 0.01))))
                    .as(at)
                    .isBetween(gain - 1e-9, gain + 0.01 + 1e-9);
        }
    }

    @Test
    void score01EveryModelIsMeasuredOnTheSameExamples() {
        var gains = new Gains(Law.FIRST, List.of(all(1)));
        assertThatThrownBy(() -> gains.of(List.of(new double[] {1}))).hasMessageContaining("the same 50 examples");
    }

    @Test
    void score02AnUpdateThatCostsTheToleranceIsRejectedAndEarnsNothing() {
        var usefulness = judged(gain(-0.0099, 0.1), gain(-0.0101, 0.1), gain(0, 0));
        assertThat(usefulness.harmless()).containsExactly(SOLVERS.get(0), SOLVERS.get(2));
        assertThat(usefulness.shares()).containsEntry(SOLVERS.get(0), Law.WHOLE).containsEntry(SOLVERS.get(1), 0L);
    }

    @Test
    void score09AShareIsThatOfTheUpperMedianOrOfTheFullScoreAndNeverOfTheSum() {
        var early = judged(gain(0.1, 0.1), gain(0.1, 0.2), gain(0.1, 0.05), gain(0.1, 0));
        assertThat(early.shares().values()).containsExactly(Law.WHOLE, Law.WHOLE, Law.WHOLE / 2, 0L);
        var late = judged(gain(0, 0.0015), gain(0, 0), gain(0, 0));
        assertThat(late.shares().get(SOLVERS.get(0))).isBetween(499_999L, 500_000L);
        assertThat(judged().shares()).isEmpty();
    }

    @Test
    void score09OnlyWhatIsSureCounts() {
        double[] noisy = all(0);
        for (int i = 0; i < noisy.length; i++) {
            // A gain of 0.1 on average, with a standard error of 1 / 7.
            noisy[i] = 0.9 + (i % 2 == 0 ? 1 : -1);
        }
        var shown = new Usefulness.Shown(List.of(all(1)), List.of(noisy));
        assertThat(judged(shown).shares()).containsEntry(SOLVERS.get(0), 0L);
        var bold = Law.FIRST.with(Parameter.SCORE_ERRORS, 0);
        var updates = new TreeMap<Identity, Usefulness.Shown>();
        updates.put(SOLVERS.get(0), shown);
        assertThat(Usefulness.of(bold, new Gains(bold, List.of(all(1))), updates)
                        .shares())
                .containsEntry(SOLVERS.get(0), Law.WHOLE);
        assertThat(new Gains(Law.FIRST, List.of(new double[] {1})).error(List.of(new double[] {0})))
                .as("one example tells nothing")
                .isInfinite();
    }

    @Test
    void score09TheSizeOfOneOfThreeSetsChangesNothingOfTheError() {
        double[] noisy = new double[50];
        Arrays.setAll(noisy, i -> 1 + (i % 2 == 0 ? 1 : -1));
        for (int copies : List.of(1, 50, 50_000)) {
            double[] alike = new double[copies];
            Arrays.fill(alike, 1);
            var gains = new Gains(Law.FIRST, List.of(all(1), all(1), alike));
            assertThat(gains.error(List.of(noisy, noisy, alike)))
                    .as("100 of 150 differences are 1 or -1, beside %s copies", copies)
                    .isCloseTo(Math.sqrt(100.0 / 149 / 50), within(1e-12));
        }
    }

    @Test
    void score09WhetherAnUpdateEarnsDependsOnNoOther() {
        long seed = 41;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 1_000; round++) {
            var shown = new ArrayList<Usefulness.Shown>();
            for (int j = 0; j < SOLVERS.size(); j++) {
                shown.add(gain(random.nextDouble(-0.02, 0.2), random.nextDouble(-0.2, 0.2)));
            }
            var before = judged(shown.toArray(Usefulness.Shown[]::new));
            shown.set(4, gain(random.nextDouble(-0.02, 0.2), random.nextDouble(-0.2, 0.2)));
            var after = judged(shown.toArray(Usefulness.Shown[]::new));
            String at = "seed " + seed + ", round " + round;
            assertThat(after.shares().values()).as(at).allMatch(share -> share >= 0 && share <= Law.WHOLE);
            for (Identity solver : SOLVERS.subList(0, 4)) {
                assertThat(Tables.at(after.shares(), solver) > 0)
                        .as(at)
                        .isEqualTo(Tables.at(before.shares(), solver) > 0);
            }
        }
    }

    @Test
    void score10TheAverageOfAllHarmlessIsTriedBeforeThatOfThoseWhoEarn() {
        assertThat(judged(gain(0, 0.1), gain(0, 0), gain(-1, 0.1)).candidates())
                .containsExactly(SOLVERS.subList(0, 2), SOLVERS.subList(0, 1));
        assertThat(judged(gain(0, 0.1)).candidates()).containsExactly(SOLVERS.subList(0, 1));
        assertThat(judged(gain(-1, 0.1)).candidates()).isEmpty();
    }
}
