package computer.autonet.cli.project;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.terminal.BountyText;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ListProjectsRequest;
import java.util.List;
import java.util.Optional;

/** An open bounty in {@code project list}. Its name and columns are a stranger's text, which the output escapes. */
record BountyListing(ProcessId id, ProjectState.Founded state, BountyStatus status) {
    /** The newest open bounties, however many other projects are newer. The index only names them; the figures come from their states. */
    static List<BountyListing> open(Session session, int limit) {
        var request = ListProjectsRequest.newBuilder()
                .setOpenBounties(true)
                .setMaxRows(limit)
                .build();
        return ProjectPage.ask(session, request).getProjectsList().stream()
                .limit(limit)
                .map(summary -> Ids.fromProto(summary.getProject()))
                .flatMap(id -> of(id, session.project(id)).stream())
                .toList();
    }

    static Optional<BountyListing> of(ProcessId id, ProjectState.Founded state) {
        return BountyStatus.of(state).map(status -> new BountyListing(id, state, status));
    }

    Report offer() {
        return addOffer(new Report()
                .with("project", id)
                .with("name", ProjectName.displayOrKind(state.terms()))
                .with("round", ProjectReport.position(state)));
    }

    private Report addOffer(Report report) {
        boolean ended = state.stage() instanceof Stage.Complete;
        return report.with("bounty", status.terms().amount())
                .with("remainder", status.remainder())
                .with("pay", ended ? "ended; the remainder returns to the owner" : BountyText.price(status))
                .with("floor", status.terms().floor().map(BountyText::floor))
                .with("owner away", Optional.of(BountyText.OWNER_AWAY).filter(text -> status.isOwnerAway()))
                .with("label", status.terms().label())
                .with("columns", (Object) status.terms().columns())
                .with("join", Optional.of(BountyText.holderCommand(id)).filter(command -> !ended));
    }

    /** Adds the offer and every holder's pay to the output of {@code project show}. */
    void addTo(Report report) {
        addOffer(report)
                .with("data", "private to its holders; each round publishes some of the owner's test rows")
                .with(
                        "holders",
                        status.validRounds().stream()
                                .flatMap(round -> round.holders().stream()
                                        .map(pay -> new Report()
                                                .with("round", round.round())
                                                .with("holder", pay.holder())
                                                .with("earned", pay.amount())
                                                .with("why", BountyText.reason(round, pay))
                                                .withCode("outcome", Optional.of(pay.outcome()))))
                                .toList());
    }
}
