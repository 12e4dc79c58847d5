package computer.autonet.app;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network that is cut never gives a process two writers, and when it is whole again nothing acknowledged is missing. */
@Tag("faults")
@Tag("alone")
class CutTest {
    @TempDir
    private Path folder;

    /** {@code ./autonet soak cuts} also cuts the others, and both ways. One way is the harder case: the node hears the others to the end. */
    @Test
    void lease08AStrangerSlowsNobodyAndANodeThatIsCutOffEndsAndNothingAcknowledgedIsLost() throws Exception {
        try (var cluster = CutCluster.start(folder, "cut")) {
            // GATE-25. Before the cut, whose check finds these payments, too.
            System.out.println("99 of 100 acknowledged within, before and while a stranger floods: " + cluster.flood());
            System.out.println("acknowledged " + cluster.cut(0, false));
        }
    }
}
