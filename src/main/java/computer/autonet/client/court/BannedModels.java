package computer.autonet.client.court;

import computer.autonet.client.RefusedException;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.project.ProjectState;

/** The refusal with which clients and providers stop offering a banned project's models (REPORT-07). */
public final class BannedModels {
    private BannedModels() {}

    /** @throws RefusedException PROJECT_BANNED */
    public static void requireAllowed(ProjectState.Founded project) {
        project.bannedBy().map(ReportTrial::banned).ifPresent(refusal -> {
            throw new RefusedException(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
    }
}
