package computer.autonet.terminal;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.support.Plural;
import java.util.List;

/** Describes how far a project has come. */
public final class ProjectStatus {
    private ProjectStatus() {}

    /** The number of the project's last round. Each round that a check withdraws adds one. */
    public static int lastRound(ProjectState.Founded state) {
        if (state.isClosing()) {
            return state.stage().hasAttempt() ? state.round() : state.models().size();
        }
        return state.terms().rounds() + state.models().size() - state.countedRounds();
    }

    /** Why a round was withdrawn, given the court's trial or the task that failed its check. */
    public static String withdrawal(ProcessId cause) {
        return cause.kind() == Kind.TASK
                ? "withdrawn and repeated: " + cause.brief() + " failed its check"
                : "withdrawn by " + cause.brief();
    }

    /** What the project is doing or waiting for. */
    public static String stage(ProjectState.Founded state, Law law) {
        return state.bannedBy().map(trial -> "banned by " + trial + "; ").orElse("")
                + (state.isClosing() ? "closing: " : "")
                + activity(state, law);
    }

    private static String activity(ProjectState.Founded state, Law law) {
        Stage stage = state.stage();
        if (stage instanceof Stage.Proposing proposing) {
            return "waiting for proposer "
                    + String.join(
                            ", ",
                            proposing.proposers().stream()
                                    .filter(proposing::awaits)
                                    .map(Identity::brief)
                                    .toList());
        }
        if (stage instanceof Stage.Seeding) {
            return "waiting for the beacon that draws solvers";
        }
        if (stage instanceof Stage.Drawing drawing) {
            var invitation = drawing.invitation();
            return "drawing solvers, " + invitation.accepted().size() + " of " + invitation.wanted() + " accepted";
        }
        if (stage instanceof Stage.Running running) {
            if (running.vacancy().isPresent()) {
                return "waiting for the beacon that draws coordinators";
            }
            return "task " + running.task() + " under way";
        }
        if (stage instanceof Stage.Averaging averaging) {
            return "averaging the updates of " + averaging.task().task();
        }
        if (stage instanceof Stage.Paused paused) {
            return "paused: " + RefusalWording.plain(paused.reason())
                    + "; once that is fixed, the owner continues it with project resume, or ends it with "
                    + "project close";
        }
        int pending = state.nonFinal().pending().size();
        if (stage instanceof Stage.Gathering && state.awaitsChecks()) {
            return (state.terms().challenges().isPresent()
                            ? "waiting for challenges of "
                            : "waiting for the checks of ")
                    + Plural.count(pending, "pending round");
        }
        if (stage instanceof Stage.Gathering && pending >= ChallengeTerms.MAX_PENDING_ROUNDS) {
            return "waiting for the oldest of " + pending + " pending rounds to be settled";
        }
        String court = state.terms()
                .challenges()
                .map(terms -> "; their operators must accept " + terms.court().brief())
                .orElse("");
        if (stage.isJoiningTime()) {
            return "giving workers time to join" + court;
        }
        if (stage instanceof Stage.Gathering gathering) {
            return gathering.turns().isPresent()
                    ? "waiting for the beacon that says who proposes when"
                    : "waiting for " + missing(state, law) + court;
        }
        if (stage instanceof Stage.Funding) {
            return "setting the reward aside";
        }
        String closed = state.bannedBy().isPresent() ? "closed" : "closed by its owner";
        return (state.hasRoundsLeft() ? closed : "complete")
                + (pending == 0 ? "" : "; waiting for challenges of " + Plural.count(pending, "round"));
    }

    /** Whom an attempt needs and the project does not have. */
    private static String missing(ProjectState.Founded state, Law law) {
        List<String> missing = new ProjectStaffing(state).missing(law);
        return missing.isEmpty() ? "participants" : String.join(", ", missing);
    }
}
