package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.support.Plural;
import computer.autonet.terminal.ProjectStatus;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats a project's state for display. */
public final class ProjectReport {
    private ProjectReport() {}

    /** A project as one of many; its id is whole, since a worker wants it so. */
    static Report line(ProcessId id, ProjectState.Founded state, Law law) {
        return new Report()
                .with("project", id.toString())
                .with("name", ProjectName.display(state.terms().name()))
                .with("round", position(state))
                .with("published", state.models().size())
                .with("training", training(state.terms()))
                .with("test sets", state.terms().truths())
                .with("stage", ProjectStatus.stage(state, law))
                .with("owner", state.owner());
    }

    static Report of(ProcessId id, ProjectState.Founded state, Amount escrow, Law law) {
        var terms = state.terms();
        var recipe = terms.recipe();
        List<Report> members = new ArrayList<>();
        state.roster()
                .forEach((key, member) -> members.add(new Report()
                        .with("role", key.role().label())
                        .with("identity", key.identity())
                        .with("stake", member.stake())
                        .with("earned", member.earned())
                        .with("charged", member.charged())
                        .with("leaving", member.leaving())));
        Report report = new Report()
                .with("project", id)
                .with("name", ProjectName.display(terms.name()))
                .with("owner", state.owner())
                .with("stage", ProjectStatus.stage(state, law))
                .with("round", position(state))
                .with("stopped early", state.hasStoppedEarly())
                .with("closing", state.isClosing())
                .with("banned by", state.bannedBy())
                .with("attempt", state.attempt())
                .with("published", state.models().size())
                .with("result round", Optional.of(state.ranking().best()).filter(round -> round > 0))
                .with("reward", terms.reward())
                .with("pay", pay(terms))
                .with("escrow", escrow)
                .with("model", model(recipe))
                .with("data", data(state))
                .with("truth", truth(terms))
                .with("committee", CommitteeSecurity.of(terms.coordinators()))
                .with("members", members)
                .with(
                        "rounds",
                        state.summaries().stream()
                                .map(summary -> round(summary).with("status", status(state, summary)))
                                .toList());
        BountyListing.of(id, state).ifPresent(bounty -> bounty.addTo(report));
        return SafeguardReport.add(report, state);
    }

    static String position(ProjectState.Founded state) {
        boolean ended = !state.stage().hasAttempt() && state.isClosing();
        return (state.hasRoundsLeft() && !ended ? state.round() : state.models().size()) + " of "
                + ProjectStatus.lastRound(state);
    }

    private static Optional<String> status(ProjectState.Founded state, RoundSummary summary) {
        if (summary.model().isEmpty() || state.finality().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                state.isWithdrawn(summary.round())
                        ? "withdrawn"
                        : state.isPending(summary.round()) ? "pending" : "final");
    }

    /** Anybody can create a project, so its manifest may be malformed. */
    static String model(Recipe recipe) {
        try {
            return ModelDefinition.of(recipe).toString();
        } catch (TrainingException e) {
            return recipe.model() + " (unreadable manifest)";
        }
    }

    /** REWARD-05, SCORE-09. */
    private static String pay(ProjectTerms terms) {
        if (terms.ownerData().isPresent()) {
            return "in full for each update that replays"
                    + terms.taskProposers()
                            .map(hidden -> "; up to " + Plural.count(hidden.proposers(), "proposer")
                                    + " by the reward variance of their hidden tasks")
                            .orElse("");
        }
        if (terms.isConsortium()) {
            return "a fixed share for each accepted update of "
                    + Plural.count(terms.safeguardsOrNone().consortium().size(), "member");
        }
        return (terms.privateData() ? "at most " : Unit.SHARE.write(terms.workPay()) + " for work, ")
                + Unit.SHARE.write(terms.usefulnessPay())
                + " for what an update improves; that falls as the model converges, and the rest returns to the escrow";
    }

    /** {@link #data} in a word. */
    private static String training(ProjectTerms terms) {
        if (terms.privateData()) {
            return "unchecked";
        }
        return terms.samples() == 0 ? "checked" : "spot-checked";
    }

    private static String data(ProjectState.Founded state) {
        ProjectTerms terms = state.terms();
        if (terms.ownerData().isPresent()) {
            OwnerData data = terms.ownerData().get();
            return "supplied by the owner in " + Plural.count(data.shards().size(), "shard")
                    + data.membership()
                            .map(named -> ", encrypted to "
                                    + Plural.count(named.members().size(), "member"))
                            .orElse(", public")
                    + (data.isConfidential() ? ", as are the models and updates" : "")
                    + (terms.scalingOrNone().checkers() ? "; checkers replay " : "; committees replay ")
                    + (terms.samples() == 0 ? "all" : Plural.count(terms.samples(), "segment"))
                    + " of each training";
        }
        if (terms.isConsortium()) {
            return "private, so nobody checks the training: it counts " + Unit.SHARE.write(terms.weight());
        }
        if (terms.safeguardsOrNone().openData()) {
            return "open to everyone; training is " + training(terms);
        }
        return data(terms.privateData(), terms.weight(), terms.samples());
    }

    /** Whether committees can repeat what solvers did. */
    static String data(boolean isPrivate, long weight, int samples) {
        if (isPrivate) {
            return "private, so nobody checks the training: it counts and earns " + Unit.SHARE.write(weight);
        }
        return samples == 0
                ? "public to committees, which repeat each training"
                : "public to committees, which repeat " + Plural.count(samples, "segment") + " of each training";
    }

    static String truth(ProjectTerms terms) {
        return truth(terms.truths());
    }

    /** Who says what a good model is. */
    static String truth(int truths) {
        if (truths == 0) {
            return "the owner's validation set measures each round";
        }
        return truths == 1
                ? "one party's held-out set judges each round"
                : "held-out sets of " + truths + " proposers judge each round";
    }

    static Report round(RoundSummary summary) {
        return new Report()
                .with("round", summary.round())
                .with("attempt", summary.attempt())
                .with("result", summary.voided().map(VoidReason::outcome).orElse("published"))
                .withCode("void", summary.voided())
                .with("accepted", summary.accepted().size())
                .with("not averaged", summary.unaveraged().size())
                .with("rejected", summary.rejected().size())
                .with("silent", summary.silent().size())
                .with("forged", summary.wrong().size())
                .with("earned", summary.earned())
                .with("task", summary.task())
                .with("model", summary.model())
                .with(
                        "metric",
                        summary.report()
                                .map(report -> new Report()
                                        .with("name", report.metric())
                                        .with("value", report.value())));
    }
}
