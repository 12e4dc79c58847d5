package computer.autonet.cli.project;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.terminal.ProjectStatus;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The projects on a page of {@code project list}, in their order, and their open reports. */
record ProjectListing(Map<ProcessId, ProjectState.Founded> states, List<ReportNotice> reports) {
    static ProjectListing read(Session session, List<ProcessId> projects) {
        Map<ProcessId, ProjectState.Founded> states = new LinkedHashMap<>();
        projects.forEach(id -> states.put(id, session.project(id)));
        List<ProcessId> reportable = states.entrySet().stream()
                .filter(row -> ReportNotice.canBeBanned(row.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return new ProjectListing(states, ReportNotice.open(session, reportable));
    }

    List<Report> rows(Law law) {
        return states.entrySet().stream()
                .map(row -> row(row.getKey(), row.getValue(), law))
                .toList();
    }

    private Report row(ProcessId id, ProjectState.Founded state, Law law) {
        Report row = ProjectReport.line(id, state, law);
        String stage = ProjectStatus.stage(state, law);
        return reports.stream().anyMatch(report -> report.project().equals(id))
                ? row.with("stage", Report.reworded(stage, "reported; " + stage))
                : row;
    }
}
