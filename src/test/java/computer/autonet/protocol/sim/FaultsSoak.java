package computer.autonet.protocol.sim;

import computer.autonet.testkit.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole projects under faults in the simulated network, fifty seeds a trial. */
@Tag("soak")
class FaultsSoak {
    @Test
    void everyAttemptEndsAndNoMoneyIsLost() throws Exception {
        Campaign.run("faults", seed -> SimulationTest.run(50 * seed + 1, 50));
    }
}
