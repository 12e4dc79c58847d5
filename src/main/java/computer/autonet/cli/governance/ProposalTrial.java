package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Optional;

/** The trial in which judges review or decide a proposal, with their votes. */
record ProposalTrial(ProcessId id, TrialState.Opened state, List<JudgeReasons.Vote> votes) {
    /** A proposal names its trial only after the final ruling, so until then the court is asked. */
    static Optional<ProposalTrial> find(Session session, ProcessId proposal, Motion motion) {
        Charter charter = motion.charter();
        Optional<ProcessId> court =
                charter.procedure() instanceof Procedure.Jury jury ? Optional.of(jury.court()) : charter.judges();
        // The court may be busy, and a display need not wait for its next checkpoint.
        Session recent = session.at(Freshness.RECENT);
        return motion.review()
                .map(ProposalReview::trial)
                .or(() -> court.stream()
                        .flatMap(id -> JudgeReasons.recentDockets(recent, id))
                        .filter(docket -> docket.proposal().equals(Optional.of(proposal)))
                        .map(Docket::trial)
                        .reduce((earlier, later) -> later))
                .flatMap(id -> recent.created(id, TrialState.Opened.class)
                        .map(state -> new ProposalTrial(id, state, new JudgeReasons(recent).of(id, state))));
    }

    /** What the review found, or what it has found so far. */
    static Optional<String> finding(Motion motion, Optional<ProposalTrial> trial) {
        boolean byJurors =
                trial.filter(found -> Appeals.decidedByJurors(found.state)).isPresent();
        String who = byJurors ? "on appeal, jurors" : "judges";
        return motion.review()
                .map(review -> switch (review.finding()) {
                    case CONSISTENT -> who + " found it consistent with the constitution";
                    case VIOLATES -> who + " found that it violates the constitution";
                    case UNDECIDED -> "too few judges, or no clear verdict; the decision is left to the members";
                })
                .or(() -> trial.filter(found -> motion.awaitsReview()).map(ProposalTrial::interim));
    }

    /** The note of a closed proposal. Its own names the judges for any ruling against it, even that of jurors on appeal. */
    static String note(ProposalState.Closed closed, Optional<ProposalTrial> trial) {
        return isRuledAgainst(closed.motion()) ? finding(closed.motion(), trial).orElseThrow() : closed.note();
    }

    static boolean isRuledAgainst(Motion motion) {
        return motion.review()
                .filter(review -> review.finding() == ProposalReview.Finding.VIOLATES)
                .isPresent();
    }

    private String interim() {
        String stage = JuryCommands.stage(state);
        if (state.ruling() == 0) {
            return "no ruling so far; " + stage;
        }
        return "judges found " + (state.ruling() == 1 ? "it consistent with" : "that it violates")
                + " the constitution, which is not final; " + stage;
    }

    /** Adds the trial, the way to appeal, and the judges' reasons. Scripts take the keys of a review to mean that it is over. */
    Report addTo(Report report) {
        return JudgeReasons.add(
                (report.has("review") ? report : report.with("trial", id)).with("appeal", Appeals.command(id, state)),
                votes);
    }
}
