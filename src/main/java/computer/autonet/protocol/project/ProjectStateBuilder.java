package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.bounty.BountyLedger;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A mutable copy of a project's state, so that a change names only the fields that it sets. */
final class ProjectStateBuilder {
    private final ProjectState.Founded from;
    Escrow escrow;
    SortedMap<MemberKey, Member> roster;
    SortedMap<MemberKey, Member> frozen;
    List<Identity> turns;
    int round;
    int attempt;
    long lapsesMillis;
    Stage stage;
    List<RoundSummary> summaries;
    List<BlobId> models;
    List<BlobId> truths;
    Optional<RoundFinality> finality;
    Optional<ScalingState> scaling;
    Optional<BountyLedger> bountyLedger;
    Optional<ProcessId> bannedBy;
    Optional<JurorFees> jurorFees;

    ProjectStateBuilder(ProjectState.Founded from) {
        this.from = from;
        escrow = from.escrow();
        roster = from.roster();
        frozen = from.frozen();
        turns = from.turns();
        round = from.round();
        attempt = from.attempt();
        lapsesMillis = from.lapsesMillis();
        stage = from.stage();
        summaries = from.summaries();
        models = from.models();
        truths = from.truths();
        finality = from.finality();
        scaling = from.scaling();
        bountyLedger = from.bountyLedger();
        bannedBy = from.bannedBy();
        jurorFees = from.jurorFees();
    }

    ProjectState.Founded build() {
        return new ProjectState.Founded(
                from.owner(),
                from.terms(),
                escrow,
                roster,
                frozen,
                turns,
                round,
                attempt,
                lapsesMillis,
                stage,
                summaries,
                models,
                truths,
                finality,
                scaling,
                bountyLedger,
                from.reportable(),
                bannedBy,
                jurorFees);
    }
}
