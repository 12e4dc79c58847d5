package computer.autonet.app.aging;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A year of 2,000 projects on virtual time, with real lock times and workers that come, crash and go. The properties {@code
 * autonet.soak.projects} and {@code autonet.soak.days} scale it.
 */
@Tag("soak")
class YearSoak {
    @Test
    void everyProjectEndsNobodyIsSlashedAndTheLedgerSums(@TempDir Path folder) throws Exception {
        var year = new Workload(
                Integer.getInteger("autonet.soak.days", 365),
                Integer.getInteger("autonet.soak.projects", 2_000),
                Workload.USUAL_INCIDENTS);
        Campaign.run("year", seed -> year.verify(seed, folder, Math.min(20, 4 + year.projects() / 100)));
    }
}
