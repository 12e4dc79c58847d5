package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a cluster of three, killed one after the other and started again, eight kills a trial. */
@Tag("soak")
class KillsSoak {
    private static final int KILLS = 8;

    /** From a kill until all processes answer again. */
    private static final long MEDIAN_MILLIS = 8_000;

    @TempDir
    private Path folder;

    @Test
    void nodesAreTakenOverHoweverOftenTheyAreKilled() throws Exception {
        Campaign.run("kills", seed -> {
            var measured = TakeoverTest.run(folder.resolve(seed + ""), "kills" + seed, KILLS);
            assertThat(measured.medianMillis())
                    .as("%s, on an idle machine", measured)
                    .isLessThanOrEqualTo(MEDIAN_MILLIS);
            return measured.toString();
        });
    }
}
