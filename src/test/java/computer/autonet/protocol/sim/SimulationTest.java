package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Whole projects under faults, seed by seed; a failure names the seed that repeats it. */
class SimulationTest {
    /** More by {@code ./autonet soak faults}. */
    private static final int SEEDS = 14;

    @Test
    void everyAttemptEndsAndNoMoneyIsLostWhateverFailsAndTheSameSeedGivesTheSameLogs() {
        System.out.println(run(1, SEEDS));
    }

    /** @return what happened in scenarios of so many seeds, from this one on */
    static String run(long first, int seeds) {
        int published = 0;
        int voided = 0;
        int underLaterLaws = 0;
        long certificates = 0;
        var traded = new Scenario.Trade(0, 0, 0);
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                var scenario = new Scenario(seed);
                scenario.run();
                published += scenario.published();
                voided += scenario.voided();
                underLaterLaws += scenario.underLaterLaws();
                certificates += scenario.certificates();
                traded = traded.plus(scenario.traded());
                assertThat(heads(new Scenario(seed))).isEqualTo(headsOf(scenario));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + " fails: " + e.getMessage(), e);
            }
        }
        assertThat(published).as("faults leave something to be published").isGreaterThan(seeds);
        // About one a seed, with a wide spread. Any new field of a command changes all draws, through Gibberish.
        assertThat(voided).as("faults void something").isGreaterThan(seeds / 5);
        assertThat(underLaterLaws).as("attempts after the law changed").isGreaterThan(seeds / 5);
        assertThat(certificates).as("certificates, whatever fails").isGreaterThan(seeds);
        assertThat(traded.arrived()).as("other assets arrive").isGreaterThan(seeds);
        assertThat(traded.returned()).as("other assets come back").isGreaterThan(seeds);
        assertThat(traded.swept()).as("other assets leave escrows").isPositive();
        return seeds + " seeds, " + published + " rounds published, " + voided + " attempts voided, " + certificates
                + " certificates, of other assets: "
                + traded;
    }

    private static Map<ProcessId, Hash> heads(Scenario scenario) {
        scenario.run();
        return headsOf(scenario);
    }

    private static Map<ProcessId, Hash> headsOf(Scenario scenario) {
        var heads = new TreeMap<ProcessId, Hash>();
        scenario.world().hosts.forEach((id, host) -> heads.put(id, host.state().head()));
        return heads;
    }
}
