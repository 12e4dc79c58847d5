package computer.autonet.ml.selection;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.testkit.TinyBounty;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BountyBaselineTest {
    private static final EncodedExamples ROWS = TinyBounty.rows(1, 200);
    private static final int JUDGED = 150;

    private static BountyBaseline baseline(EncodedExamples rows) {
        return baseline(TinyBounty.recipe("trees", rows).initial());
    }

    private static BountyBaseline baseline(SavedModel initial) {
        return new BountyBaseline(new TinyBounty.DirectTrainer(), initial, () -> true);
    }

    @Test
    void fit12CrossValidationTellsASignalFromNoise() {
        EncodedExamples noise = RandomExamples.of(ROWS.schema(), 200, 1);

        assertThat(baseline(ROWS).crossValidate(ROWS, JUDGED).removed()).isBetween(0.25, 0.7);
        assertThat(baseline(noise).crossValidate(noise, JUDGED).isWeak()).isTrue();
    }

    @Test
    void fit12FewRowsAddLittleToAModelOfMany() {
        SavedModel earlier = baseline(ROWS).train(TinyBounty.rows(2, 2_000), 4);

        assertThat(baseline(earlier).crossValidate(ROWS, JUDGED).removed()).isLessThan(0.1);
    }

    @Test
    void fit13AHolderAdmitsAnHonestFloorAndNoneAboveTheBound() {
        EncodedExamples revealed = ROWS.select(IntStream.range(0, JUDGED).toArray());
        BountyBaseline.Bound owners = baseline(ROWS).bound(revealed, ROWS.count());
        BountyBaseline.Bound holders = baseline(ROWS).bound(EncodedExamples.parse(revealed.toBytes()), ROWS.count());
        BountyFloor highest = owners.floor(1, ROWS.count());

        assertThat(holders).isEqualTo(owners);
        assertThat(holders.highest()).isBetween(holders.removed(), holders.removed() + 0.15);
        assertThat(holders.admits(highest)).isTrue();
        assertThat(holders.admits(new BountyFloor(highest.removedMicros() + 1, ROWS.count())))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trees", "mlp"})
    void fit12TheFewestRowsThatABountyTakesGiveAFloorAndAModel(String family) {
        EncodedExamples rows = TinyBounty.rows(1, SlicedHoldout.minBountyRows(1));
        var first = (EncodedExamples) SlicedHoldout.forBounty(rows, 1, true).truth(1, 1, List.of());
        BountyBaseline baseline = baseline(TinyBounty.recipe(family, rows).initial());
        BountyBaseline.Score alone = baseline.crossValidate(rows, first.count());

        assertThat(baseline.bound(first, rows.count())
                        .floor(alone.removed(), rows.count())
                        .removed())
                .isBetween(0.0, alone.removed());
        assertThat(baseline.train(rows, 1).id()).isNotEqualTo(baseline.initial().id());
    }

    @ParameterizedTest
    @CsvSource({"80,1,60,20", "300,1,225,75", "400,2,300,50", "700,4,500,50", "2000,4,1000,250", "50000,4,2000,2000"})
    void fit09FewRowsGetFewRoundsAndMostOfThemJudgeTheFirst(int rows, int rounds, int first, int later) {
        assertThat(SlicedHoldout.usefulRounds(rows)).isEqualTo(rounds);
        assertThat(SlicedHoldout.forBounty(TinyBounty.rows(1, rows), rounds, true)
                        .sizes())
                .hasSize(rounds + 1)
                .startsWith(first, later);
    }

    @Test
    void fit09RoundsThatTheOwnerAsksForKeepHalfOfFewRows() {
        assertThat(SlicedHoldout.forBounty(ROWS, 4, true).sizes()).containsExactly(100, 25, 25, 25, 25);
    }
}
