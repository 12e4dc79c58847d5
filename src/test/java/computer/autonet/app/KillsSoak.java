package computer.autonet.app;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a cluster of three, killed one after the other and started again, eight kills a trial. */
@Tag("soak")
class KillsSoak {
    private static final int KILLS = 8;

    @TempDir
    private Path folder;

    @Test
    void nodesAreTakenOverHoweverOftenTheyAreKilled() throws Exception {
        Campaign.run(
                "kills",
                seed -> TakeoverTest.run(folder.resolve(seed + ""), "kills" + seed, KILLS)
                        .toString());
    }
}
