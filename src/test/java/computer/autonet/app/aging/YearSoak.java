package computer.autonet.app.aging;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A year of 2,000 projects on virtual time, with real lock times and workers that come, crash and go. After every fourth project
 * comes a batch job, a bounty or a cancellation. The properties {@code autonet.soak.projects}, {@code autonet.soak.other-jobs} and {@code
 * autonet.soak.days} scale it. A seed repeats a run only up to the first batch job, whose buyer has real threads and secret randomness.
 */
@Tag("soak")
class YearSoak {
    @Test
    void everyProjectEndsNobodyIsSlashedAndTheLedgerSums(@TempDir Path folder) throws Exception {
        int projects = Integer.getInteger("autonet.soak.projects", 2_000);
        var year = new Workload(
                Integer.getInteger("autonet.soak.days", 365),
                projects,
                Workload.USUAL_INCIDENTS,
                Integer.getInteger("autonet.soak.other-jobs", projects / 4));
        Campaign.run("year", seed -> year.verify(seed, folder, Math.min(20, 4 + year.projects() / 100)));
    }
}
