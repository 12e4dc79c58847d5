package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What bounties pay on five real data sets, with three seeds each (FIT-02, FIT-04). */
@Tag("models")
@Tag("computing")
class BountyFairnessTest {
    private static final Map<BountyStrategy, Double> MAX_SHARES = Map.of(
            BountyStrategy.ZERO,
            0.01,
            BountyStrategy.RANDOM,
            0.01,
            BountyStrategy.REPLAY,
            0.01,
            BountyStrategy.COPY,
            0.04,
            BountyStrategy.REVEALED,
            0.07,
            BountyStrategy.FEW,
            0.07);

    @Test
    void freeRidersEarnLittleAndTheOwnerPaysForTheLossThatIsRemoved(@TempDir Path scratch) throws Exception {
        List<BountyFigures> sets = BountyFigures.measure(
                BountyData.load(scratch, BountyFigures.REPORTED, List.of(1, 2, 3)), BountyStrategy.RIDERS, false);

        assertThat(MAX_SHARES)
                .allSatisfy((rider, most) -> assertThat(sets.stream()
                                .mapToDouble(set -> set.earnings(rider))
                                .average()
                                .orElseThrow())
                        .isLessThanOrEqualTo(most));
        sets.forEach(set -> assertThat(set.paid()).as(set.name()).isPositive().isCloseTo(set.removed(), within(0.1)));
        List<Double> rounds =
                sets.stream().flatMap(set -> set.improvingRounds().stream()).toList();
        assertThat(rounds).isNotEmpty().filteredOn(pay -> pay == 0).hasSizeLessThanOrEqualTo(rounds.size() / 10);
    }
}
