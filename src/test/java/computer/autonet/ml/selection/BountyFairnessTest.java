package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What bounties pay on five real data sets, with three seeds each (FIT-02, FIT-04, BOUNTY-12). */
@Tag("models")
@Tag("computing")
class BountyFairnessTest {
    @Test
    void freeRidersEarnLittleOfTheBounty(@TempDir Path scratch) throws Exception {
        BountyFigures runs = BountyFigures.measure(
                BountyData.load(scratch, BountyFigures.REPORTED, List.of(1, 2, 3)), BountyStrategy.RIDERS, false);

        assertThat(runs.paid()).isPositive();
        assertThat(BountyStrategy.RIDERS)
                .allSatisfy(rider ->
                        assertThat(runs.pay(rider)).isLessThan(rider == BountyStrategy.REVEALED ? 0.04 : 0.01));
    }

    @Test
    void anOwnerWithFewRowsPaysForTheLossRemovedBeyondItsOwnModel(@TempDir Path scratch) throws Exception {
        BountyFigures runs = BountyFigures.measure(
                BountyData.load(scratch, BountyFigures.FEW_ROWS, List.of(1, 2, 3)), List.of(), false);

        assertThat(runs.paid()).isGreaterThan(0.15);
        assertThat(runs.gap()).isLessThan(0.1);
        assertThat(runs.paidIfOverstated()).isBetween(runs.paid() / 2, runs.paid());
    }
}
