package computer.autonet.app.aging;

import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A year of 365 projects on virtual time, with real lock times, a node that restarts, and workers that sleep, crash, come and go. After every fourth project
 * comes a batch job, a bounty, a report or a cancellation. It prints each role's income and fines. The properties {@code autonet.soak.projects}, {@code autonet.soak.other-jobs} and {@code
 * autonet.soak.days} scale it. A seed repeats a run only up to the first batch job, whose buyer has real threads and secret randomness.
 */
@Tag("soak")
class YearSoak {
    @Test
    void everyProjectEndsEveryRoleGainsAndTheLedgerSums(@TempDir Path folder) throws Exception {
        int projects = Integer.getInteger("autonet.soak.projects", 365);
        var year = new Workload(
                Integer.getInteger("autonet.soak.days", 365),
                projects,
                Workload.USUAL_INCIDENTS,
                Integer.getInteger("autonet.soak.other-jobs", projects / 4),
                true);
        Campaign.run("year", seed -> year.verify(seed, folder, Math.min(20, 4 + year.projects() / 100)));
    }
}
