package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows what judges said about a project: in the trial that banned it, and in recent trials at the constitution's court. */
public final class ProjectTrials {
    /** Anybody can file claims that name a project, so only the newest are read. */
    private static final int MAX_TRIALS = 8;

    private ProjectTrials() {}

    /** Adds the tables {@code judged} and {@code reasons}, if a judge has voted. */
    public static Report add(Report report, Session session, ProcessId id, ProjectState.Founded project) {
        List<Report> trials = new ArrayList<>();
        List<JudgeReasons.Vote> votes = new ArrayList<>();
        for (ProcessId candidate : candidates(session, id, project)) {
            Optional<TrialState.Opened> trial = session.created(candidate, TrialState.Opened.class);
            Optional<String> subject = trial.flatMap(found -> subject(session, found.matter(), id, project));
            List<JudgeReasons.Vote> own =
                    subject.isEmpty() ? List.of() : new JudgeReasons(session).of(candidate, trial.orElseThrow());
            if (!own.isEmpty()) {
                votes.addAll(own);
                trials.add(new Report()
                        .with("trial", candidate)
                        .with("subject", subject)
                        .with("stage", JuryCommands.stage(trial.get()))
                        .with(
                                "ruling",
                                JuryCommands.ruling(trial.get(), trial.get().ruling())));
            }
        }
        return votes.isEmpty() ? report : JudgeReasons.add(report.with("judged", trials), votes);
    }

    private static List<ProcessId> candidates(Session session, ProcessId id, ProjectState.Founded project) {
        List<ProcessId> named = LawCommands.constitutionOf(session).court().stream()
                .flatMap(court -> JudgeReasons.recentDockets(session, court))
                .filter(docket -> docket.question().contains(id.hash().brief()))
                .map(Docket::trial)
                .toList();
        return Stream.concat(named.stream().skip(Math.max(0, named.size() - MAX_TRIALS)), project.bannedBy().stream())
                .distinct()
                .toList();
    }

    /** Empty for a stranger's claim that only mentions the project. */
    private static Optional<String> subject(
            Session session, Matter matter, ProcessId id, ProjectState.Founded project) {
        if (matter.report().filter(report -> report.project().equals(id)).isPresent()) {
            return Optional.of("report: does the project respect the constitution?");
        }
        String question = new ProjectReviews(session.client(), matter.court())
                .claim(id, project, "")
                .question();
        boolean review = matter.question().equals(question)
                && matter.parties().indexOf(project.owner().address()) == 0;
        return review ? Optional.of("review: does its description respect the constitution?") : Optional.empty();
    }
}
