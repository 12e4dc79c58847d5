package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.OWNER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.ReportedWorkshop.REPORTER;
import static computer.autonet.protocol.trial.ReportedProject.UPHELD;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.http.Browser;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.testkit.Local;
import computer.autonet.v1.GetProjectStatusRequest;
import computer.autonet.v1.ListProjectsRequest;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.OpenReport;
import computer.autonet.v1.ProjectSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a gateway and its console show of a reported project. */
class ReportedConsoleTest {
    private final ReportedWorkshop workshop = new ReportedWorkshop(1, World.Faults.NONE);

    @TempDir
    Path folder;

    private ProcessId trial;

    @BeforeEach
    void report() {
        workshop.workers = List.of();
        workshop.start();
        trial = workshop.report(REPORTER);
        workshop.until(() -> workshop.world.read(trial, TrialState.Opened.class).isPresent());
    }

    private TrialState.Opened trial() {
        return workshop.world.read(trial, TrialState.Opened.class).orElseThrow();
    }

    private static ListProjectsResponse list(ServedWorld served) {
        return Local.await(served.endpoint.listProjects(ListProjectsRequest.getDefaultInstance()), 60);
    }

    /** The list and the project's page must agree. */
    private ProjectSummary summary(ServedWorld served) {
        var request = GetProjectStatusRequest.newBuilder().setProject(Ids.toProto(workshop.project()));
        ProjectSummary page = Local.await(served.endpoint.console().getProjectStatus(request.build()), 60)
                .getSummary();
        ProjectSummary row = list(served).getProjects(0);
        assertThat(row.getOpenReportsList()).isEqualTo(page.getOpenReportsList());
        assertThat(row.getBanned()).isEqualTo(page.getBanned());
        return row;
    }

    @Test
    @Tag("integration")
    void report10SummariesFollowTheTrialAlthoughTheProjectDoesNotChange() throws IOException {
        var open = OpenReport.newBuilder().setTrial(Ids.toProto(trial)).setAnswerUntilMillis(trial().dueMillis());
        try (var served = new ServedWorld(workshop.world, folder)) {
            assertThat(summary(served).getOpenReportsList()).containsExactly(open.build());

            workshop.await(workshop.lock(OWNER, new CourtCommand.Answer(1, "It sorts stripes.")));
            workshop.until(() -> trial().stage() == TrialState.Stage.SEALING);
            assertThat(summary(served).getOpenReportsList())
                    .containsExactly(
                            open.setAnswered(true).clearAnswerUntilMillis().build());

            served.unreachable.add(workshop.court);
            assertThat(list(served)).matches(page -> page.getPartial() && page.getProjectsCount() == 1);
            served.unreachable.clear();

            workshop.rule(trial, UPHELD);
            assertThat(summary(served)).matches(row -> row.getBanned() && row.getOpenReportsCount() == 0);
        }
    }

    @Test
    @Tag("faults")
    void report10ThePagesShowTheReportWithItsCommandAndThenTheBan() throws IOException {
        Browser.assumeInstalled();
        String project = "#/process/" + workshop.project();
        String owner = "#/identity/" + identity(OWNER).address().toHex();
        try (var served = new ServedWorld(workshop.world, folder)) {
            String address = served.http();
            assertThat(Browser.views(
                            "reported",
                            address,
                            project,
                            "The owner can answer until|autonet jury evidence " + trial.brief(),
                            owner,
                            "reported"))
                    .startsWith("passed: ");
            workshop.rule(trial, UPHELD);
            workshop.until(workshop.world::isQuiet);
            assertThat(Browser.views(
                            "banned",
                            address,
                            project,
                            "Jurors ruled|stagebanned|1 ATNincluding the jurors' fees",
                            owner,
                            "banned|1 ATNpaid to"))
                    .startsWith("passed: ");
        }
    }
}
