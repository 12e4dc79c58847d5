package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.train.TrainRuns;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TrainingEstimateTest {
    private final PenguinOrders penguins = new PenguinOrders();

    @AfterEach
    void close() {
        penguins.close();
    }

    /** Ten rounds in which eight solvers each train for 100 s. */
    private TrainingEstimate estimate(KnownWorkers workers, String... flags) {
        return new TrainingEstimate(
                penguins.quote(
                        "100", workers, TrainRuns.words("--rounds=10", "--solvers=8", "--steps=100", List.of(flags))),
                new MachineSpeed(Duration.ofSeconds(1), Duration.ofMillis(1), Duration.ZERO));
    }

    @Test
    void aLongJobTakesItsRoundsAndOneLastCheck() {
        TrainingEstimate estimate = estimate(KnownWorkers.NONE);

        assertThat(estimate.localMillis()).isBetween(8_000_000L, 8_100_000L);
        assertThat(estimate.networkMillis()).isBetween(1_100_000L, 1_200_000L);
        assertThat(estimate.advice()).contains("times as fast");
    }

    @Test
    void samplingAddsOnlyTheSampledSegmentsToEachRound() {
        assertThat(estimate(KnownWorkers.NONE, "--samples=2").networkMillis()).isBetween(1_600_000L, 1_900_000L);
    }

    @Test
    void aSearchAddsTimeOnlyOnOneMachine() {
        TrainingEstimate estimate = estimate(KnownWorkers.NONE, "--search=4");

        assertThat(estimate.localMillis()).isBetween(24_000_000L, 24_100_000L);
        assertThat(estimate.networkMillis()).isBetween(1_100_000L, 1_200_000L);
    }

    @Test
    void theAdviceSaysWhyALongJobDoesNotGain() {
        assertThat(estimate(PenguinOrders.workers(2, 20_000)).advice()).contains("too few solvers", "16");
        assertThat(estimate(KnownWorkers.NONE, "--samples=0").advice()).contains("without --samples");
    }
}
