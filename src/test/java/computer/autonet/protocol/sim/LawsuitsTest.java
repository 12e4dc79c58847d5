package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Courts come to rulings, and pay and charge for them once, whatever fails meanwhile. */
@Tag("faults")
@Tag("computing")
class LawsuitsTest {
    private static final int SEEDS = 3;

    @Test
    void everyTrialEndsAndNoMoneyIsLost() {
        int ruled = 0;
        int panels = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            var suits = new Lawsuits(seed);
            try {
                suits.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
            ruled += suits.ruled()[0];
            panels += suits.ruled()[1];
        }
        System.out.println(ruled + " rulings by " + panels + " panels");
        assertThat(ruled).isGreaterThan(SEEDS);
        assertThat(panels).as("some were appealed").isGreaterThan(ruled);
    }
}
