package computer.autonet.service.train.run;

import computer.autonet.base.ProcessId;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * Tells the owner of a training about each report and a ban, once (REPORT-10). Every report leaves an entry in the project's log, so
 * the court is not asked about a project without one.
 */
public final class ReportWatch {
    /** The trial opens a few messages after that entry, or only after an outage, so the pause doubles up to a limit. */
    private static final long FIRST_PAUSE_MILLIS = 500;

    private static final long MAX_PAUSE_MILLIS = 30_000;

    /** The trials that have opened, and those that have ended without a ban, since the last check. */
    private record Changes(List<ReportNotice> opened, List<ProcessId> survived) {}

    private final Session session;
    private final ProcessId project;
    private final ProjectHistory history;
    private final TrainingListener listener;
    private final Set<ProcessId> open = new LinkedHashSet<>();
    private boolean toldBan;
    private int reports;
    private long pauseMillis;
    private long dueMillis;

    public ReportWatch(Session session, ProcessId project, ProjectHistory history, TrainingListener listener) {
        this.session = session.live().accept(Risk.DISPLAY);
        this.project = project;
        this.history = history;
        this.listener = listener;
    }

    /** Call it whenever the history is up to date. */
    public void poll() {
        long now = session.client().timer().millis();
        if (history.reports() > reports) {
            reports = history.reports();
            pauseMillis = FIRST_PAUSE_MILLIS;
            dueMillis = now;
        }
        if (reports > 0 && (now >= dueMillis || history.state().bannedBy().isPresent())) {
            dueMillis = now + pauseMillis;
            pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * pauseMillis);
            check(history.state());
        }
    }

    /** A history ends with the training, but a finished project can still be reported and banned. */
    void finish() {
        Observed<ProjectState> seen = session.await(session.client().project(project));
        if (seen.state() instanceof ProjectState.Founded state
                && (history.reports() > 0 || seen.nextSlot() > history.nextSlot())) {
            check(state);
        }
    }

    private void check(ProjectState.Founded state) {
        if (state.bannedBy().isPresent()) {
            if (!toldBan) {
                toldBan = true;
                listener.warning("%s", ReportNotice.ban(state.bannedBy().get()));
            }
            return;
        }
        Changes changes;
        try {
            changes = changes(state);
        } catch (UnreachableException | RefusedException | CliException | CompletionException e) {
            // The training does not depend on the court, and the next check asks again.
            return;
        }
        for (ProcessId trial : changes.survived()) {
            open.remove(trial);
            listener.note("the report in %s has ended without a ban", trial.brief());
        }
        for (ReportNotice notice : changes.opened()) {
            open.add(notice.trial());
            listener.warning("%s", notice.sentence());
        }
    }

    private Changes changes(ProjectState.Founded state) {
        List<ReportNotice> current = ReportNotice.open(session, project, state);
        List<ProcessId> ended = new ArrayList<>(open);
        current.forEach(notice -> ended.remove(notice.trial()));
        return new Changes(
                current.stream()
                        .filter(notice -> !open.contains(notice.trial()))
                        .toList(),
                ended.stream().filter(this::endedWithoutBan).toList());
    }

    /** A ban reaches the project a moment after the ruling. */
    private boolean endedWithoutBan(ProcessId id) {
        return session.await(session.client().state(id, TrialState.Opened.class))
                .filter(trial -> trial.stage() == TrialState.Stage.OVER && trial.ruling() != ReportedProject.UPHELD)
                .isPresent();
    }
}
