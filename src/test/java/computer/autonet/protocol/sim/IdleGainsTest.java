package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One seed of the strategies of silence and self-dealing in {@link GainsSoak}. */
@Tag("faults")
class IdleGainsTest {
    @Test
    void noStrategyGainsAndSilenceLoses() {
        Map<String, Double> gains = IdleGains.of(1);
        System.out.println(gains);
        assertThat(gains)
                .allSatisfy((strategy, gain) ->
                        assertThat(gain).as(strategy).isLessThan(strategy.contains("silent") ? 0 : IdleGains.ROUNDING));
    }
}
