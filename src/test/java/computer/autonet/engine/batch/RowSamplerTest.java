package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowSamplerTest {
    private static final int SEEDS = 400;

    @ParameterizedTest
    @ValueSource(ints = {20, 200, 20_000})
    void batch05AJobOfAnySizeChecksAboutTheSameNumberOfRows(int pieces) {
        assertThat(BuyerSample.draws(pieces, 100, pieces)).hasSizeBetween(RowSampler.FULL, 390);
    }

    @Test
    void batch05EveryPartOfAJobIsSampledAlsoItsLastRows() {
        int[] drawn = new int[10];
        for (int seed = 0; seed < SEEDS; seed++) {
            BuyerSample.draws(100, 50, seed).forEach(draw -> drawn[draw.piece() / 10]++);
        }

        assertThat(IntStream.of(drawn)).allMatch(count -> count > 0.95 * SEEDS * 30 && count < 1.8 * SEEDS * 30);
    }

    /** A conviction needs a draw within the challenge window, which is a hundredth of this job. */
    @ParameterizedTest
    @EnumSource(BuyerSample.Cheat.class)
    void batch05AProviderThatFalsifiesOneRowInAHundredIsFoundInTimeInNineJobsOfTen(BuyerSample.Cheat cheat) {
        int pieces = 200;
        long found = IntStream.range(0, SEEDS)
                .filter(seed -> {
                    BitSet falsified = cheat.rows(pieces, seed);
                    return BuyerSample.draws(pieces, BuyerSample.Cheat.ROWS, seed).stream()
                            .filter(draw -> falsified.get(draw.piece() * BuyerSample.Cheat.ROWS + draw.row()))
                            .findFirst()
                            .filter(draw -> draw.answered() - draw.piece() <= pieces / 100)
                            .isPresent();
                })
                .count();
        System.out.printf(Locale.ROOT, "%s: found in time in %d of %d jobs%n", cheat, found, SEEDS);

        assertThat(found).isGreaterThanOrEqualTo(SEEDS * 9L / 10);
    }

    @Test
    void market22EachRowIsDrawnWithItsOwnProbability() {
        var sampler = new RowSampler(Hash.digest("secret"));
        int[] drawn = new int[3];
        double[] probability = {0.01, 0.3, 1};
        for (int request = 0; request < 20_000; request++) {
            sampler.add(request, 3, row -> probability[row], new BitSet()).stream()
                    .forEach(row -> drawn[row]++);
        }

        for (int row = 0; row < 3; row++) {
            assertThat(drawn[row] / 20_000.0).isCloseTo(probability[row], within(0.01 * Math.sqrt(probability[row])));
        }
    }

    @Test
    void batch05WithoutAKnownEndLaterRequestsStillEnterTheSample() {
        var sampler = new RowSampler(Hash.digest("secret"));
        int[] drawn = new int[2];
        for (int request = 0; request < 20_000; request++) {
            sampler.add(request, 1, row -> 0, new BitSet());
            drawn[request / 10_000] += sampler.fill(RowSampler.LEAST, 1).size();
        }

        assertThat(drawn[0]).as("30 (1 + ln 333)").isBetween(160, 250);
        assertThat(drawn[1]).as("30 ln 2").isBetween(8, 36);
    }

    @Test
    void batch07TheSameSecretDrawsOnlyTheRowsThatAreNotCheckedYet() {
        var first = new RowSampler(Hash.digest("secret"));
        first.add(7, 1_000, row -> 0, new BitSet());
        List<RowSampler.Row> sample = first.fill(30, 30);
        var checked = new BitSet();
        sample.subList(0, 10).forEach(row -> checked.set(row.index()));

        var second = new RowSampler(Hash.digest("secret"));
        second.add(7, 1_000, row -> 0, checked);
        var stranger = new RowSampler(Hash.digest("another"));
        stranger.add(7, 1_000, row -> 0, new BitSet());

        assertThat(second.fill(30, 30)).isEqualTo(sample.subList(10, 30));
        assertThat(stranger.fill(30, 30)).isNotEqualTo(sample);
    }

    @ParameterizedTest
    @CsvSource({
        "1000000,300,300,9936",
        "1000000,30,30,95033",
        "1000000,50000,50000,58",
        "300,300,300,0",
        "301,300,300,0",
        "100,3,0,97"
    })
    void batch19TheBoundIsTheMostFalseRowsThatASampleMissesOnceInTwenty(
            long rows, long checked, long sampled, long maxFalse) {
        assertThat(new SampleBound(rows, checked, sampled).maxFalseRows()).isEqualTo(maxFalse);
    }
}
