package computer.autonet.engine.work.training.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.Examples;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExampleDeduplicatorTest {
    private static final Examples ALL = Town.stripes(1, 1_000);
    private static final Identity FIRST = Town.key(1).identity();
    private static final Identity SECOND = Town.key(2).identity();
    private static final Identity THIRD = Town.key(3).identity();

    private final ExampleDeduplicator seen = new ExampleDeduplicator();

    private void joins(Identity solver, int from, int to) {
        assertThat(seen.add(solver, ALL.select(IntStream.range(from, to).toArray())))
                .isTrue();
    }

    @Test
    void task21OneImageInCommonCountsForWhoJoinedFirst() {
        joins(FIRST, 0, 100);
        joins(SECOND, 99, 199);
        joins(THIRD, 199, 299);
        assertThat(seen.copied(Set.of(FIRST, SECOND, THIRD))).containsExactly(entry(SECOND, 10_000L));
    }

    @Test
    void task21ASetThatIsPiecedTogetherFromOthersHasNothingOfItsOwn() {
        joins(FIRST, 0, 100);
        joins(SECOND, 100, 200);
        joins(THIRD, 50, 150);
        assertThat(seen.copied(Set.of(FIRST, SECOND, THIRD))).containsExactly(entry(THIRD, 1_000_000L));
    }

    @Test
    void task21AnImageThatTwoOthersHaveIsTakenOffOnce() {
        joins(FIRST, 0, 100);
        joins(SECOND, 60, 160);
        joins(THIRD, 80, 480);
        assertThat(seen.copied(Set.of(FIRST, SECOND, THIRD)))
                .containsOnly(entry(SECOND, 400_000L), entry(THIRD, 200_000L));
    }

    /** Attack: somebody joins with all images of an honest solver and many more, to take its pay. */
    @Test
    void task21WhoJoinsLaterTakesNothingFromWhoWasThere() {
        joins(FIRST, 0, 100);
        joins(SECOND, 0, 1_000);
        assertThat(seen.copied(Set.of(FIRST, SECOND))).containsExactly(entry(SECOND, 100_000L));
    }

    /** Attack: somebody joins early with the images of others among harmful ones. */
    @Test
    void task21WhoIsNotAcceptedTakesNothingFromWhoJoinedLater() {
        joins(FIRST, 0, 1_000);
        joins(SECOND, 0, 100);
        assertThat(seen.copied(Set.of(SECOND))).isEmpty();
    }
}
