package computer.autonet.app;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each of three nodes in turn cut off from the others, one way on three seeds of four and both ways on the fourth. */
@Tag("soak")
class CutsSoak {
    @TempDir
    private Path folder;

    @Test
    void nothingAcknowledgedIsLostHoweverOftenTheNetworkIsCut() throws Exception {
        try (var cluster = CutCluster.start(folder, "cuts")) {
            Campaign.run("cuts", seed -> "acknowledged " + cluster.cut((int) (seed % 3), seed % 4 == 0));
        }
    }
}
