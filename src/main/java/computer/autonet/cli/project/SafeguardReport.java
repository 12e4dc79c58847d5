package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.List;

/** Formats a project's safeguards and its rounds that are not final. */
final class SafeguardReport {
    private SafeguardReport() {}

    /** Adds nothing for a project without safeguards. */
    static Report add(Report report, ProjectState.Founded state) {
        state.terms()
                .safeguards()
                .ifPresent(terms -> report.with("forced errors", terms.forcedErrors())
                        .with("aggregation", terms.aggregation().label()));
        state.terms()
                .challenges()
                .ifPresent(terms -> report.with("court", terms.court())
                        .with("challenge window", Unit.TIME.write(terms.windowMillis()))
                        .with("open data", terms.openData()));
        if (state.terms().challenges().isPresent()
                || state.terms().scalingOrNone().checkers()) {
            report.with(
                            "pending",
                            state.nonFinal().pending().stream()
                                    .map(SafeguardReport::pending)
                                    .toList())
                    .with(
                            "withdrawn",
                            state.nonFinal().withdrawn().stream()
                                    .map(model -> new Report()
                                            .with("round", model.round())
                                            .with("trial", model.trial()))
                                    .toList());
        }
        return report;
    }

    private static Report pending(PendingRound round) {
        Report report = new Report().with("round", round.round()).with("task", round.task());
        if (round.checks().isPresent()) {
            List<UpdateCheck> updates = round.checks().get().updates();
            return report.with("updates", updates.size())
                    .with(
                            "checked",
                            updates.stream()
                                    .filter(check -> check.step() instanceof CheckStep.Closed)
                                    .count());
        }
        return report.with(
                        "held", round.earnings().stream().map(Earning::amount).reduce(Amount.ZERO, Amount::plus))
                .with("closes", Instant.ofEpochMilli(round.closesMillis()))
                .with("challenges", round.openChallenges());
    }
}
