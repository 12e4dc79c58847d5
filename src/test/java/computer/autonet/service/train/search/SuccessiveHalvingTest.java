package computer.autonet.service.train.search;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.service.train.search.SuccessiveHalving.Rung;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuccessiveHalvingTest {
    @Test
    void sixteenTrialsCostFiveTrainings() {
        var schedule = new SuccessiveHalving(16, 32);

        assertThat(schedule.rungs()).containsExactly(new Rung(16, 4), new Rung(8, 8), new Rung(4, 16), new Rung(2, 32));
        assertThat(schedule.totalRounds()).isEqualTo(5 * 32);
    }

    @Test
    void everyScheduleStartsAllTrialsAndReachesTheLastRoundWithoutAnEmptyRung() {
        for (int trials = 1; trials <= SearchSpace.MAX_TRIALS; trials++) {
            for (int rounds = 1; rounds <= 40; rounds++) {
                List<Rung> rungs = new SuccessiveHalving(trials, rounds).rungs();
                assertThat(rungs.get(0).trials()).isEqualTo(trials);
                assertThat(rungs.stream().map(Rung::lastRound))
                        .isSorted()
                        .doesNotHaveDuplicates()
                        .doesNotContain(0)
                        .endsWith(rounds);
            }
        }
    }

    @Test
    void theLowerNumberWinsATieAndANonFiniteLossNeverQualifies() {
        Map<Integer, Double> losses = Map.of(1, 0.5, 2, Double.NaN, 3, 0.1, 4, 0.5);

        assertThat(SuccessiveHalving.best(losses, 2)).containsExactly(3, 1);
        assertThat(SuccessiveHalving.best(losses, 4)).containsExactly(3, 1, 4);
    }
}
