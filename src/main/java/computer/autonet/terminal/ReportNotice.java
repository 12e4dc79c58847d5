package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.TrialState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a project's owner needs to know about an open report (REPORT-10).
 *
 * @param answerBy empty once the time to answer is over
 * @param organisation the owner, if it is one; its members answer through a proposal
 */
public record ReportNotice(
        ProcessId project,
        ProcessId trial,
        Optional<Instant> answerBy,
        boolean answered,
        Optional<ProcessId> organisation) {
    /** How JSON names the way to answer; people get the whole {@link #answerCommand}. */
    public static final String ANSWER_COMMAND = "jury evidence";

    /** The open reports of these projects, oldest first. */
    public static List<ReportNotice> open(Session session, Collection<ProcessId> projects) {
        return projects.isEmpty()
                ? List.of()
                : new ProjectReports(session.client())
                        .open(projects).stream()
                                .map(found -> of(session, found))
                                .toList();
    }

    /** A banned project has none that matter. */
    public static List<ReportNotice> open(Session session, ProcessId project, ProjectState.Founded state) {
        return open(session, canBeBanned(state) ? List.of(project) : List.of());
    }

    public static boolean canBeBanned(ProjectState.Founded state) {
        return state.reportable() && state.bannedBy().isEmpty();
    }

    /** The ban or the open reports, each as a sentence. */
    public static List<String> warnings(Session session, ProcessId project) {
        Session live = session.live().accept(Risk.DISPLAY);
        ProjectState.Founded state = live.project(project);
        return state.bannedBy()
                .map(trial -> List.of(ban(trial)))
                .orElseGet(() -> open(live, project, state).stream()
                        .map(ReportNotice::sentence)
                        .toList());
    }

    public static String ban(ProcessId trial) {
        return "the constitution's court banned this project in " + trial
                + "; nodes and markets no longer offer its model";
    }

    private static ReportNotice of(Session session, JuryDuty.Case found) {
        TrialState.Opened trial = found.trial();
        return new ReportNotice(
                trial.matter().report().orElseThrow().project(),
                found.id(),
                ReportTrial.answerUntilMillis(trial)
                        .map(due -> Instant.ofEpochMilli(due).truncatedTo(ChronoUnit.SECONDS)),
                ReportTrial.isAnswered(trial),
                organisation(session, trial.matter().report().orElseThrow().owner()));
    }

    private static Optional<ProcessId> organisation(Session session, Hash owner) {
        var id = new ProcessId(Kind.DAO, owner);
        try {
            return session.await(session.client().state(id, DaoState.Founded.class))
                    .map(state -> id);
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Empty once the time to answer is over. */
    public Optional<String> answerCommand() {
        return answerBy.map(due -> Program.called()
                + organisation
                        .map(id -> " proposal create " + id.brief() + " --title Answer --answer " + trial.brief()
                                + " --text")
                        .orElse(" jury evidence " + trial.brief())
                + " \"YOUR ANSWER\"");
    }

    public String sentence() {
        String next = answerBy.map(
                        due -> (answered ? "the owner has answered, and can add more" : "the owner can answer")
                                + " until " + due + " with: " + answerCommand().orElseThrow())
                .orElse("the time to answer is over");
        return "this project was reported, and can be banned (" + Program.called() + " jury show " + trial.brief()
                + "); " + next;
    }
}
