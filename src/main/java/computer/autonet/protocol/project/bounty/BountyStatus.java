package computer.autonet.protocol.project.bounty;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import java.util.List;
import java.util.Optional;

/** What a bounty has awarded and still offers. It is derived from the state, so withdrawing a round restores the remainder. */
public final class BountyStatus {
    private final ProjectState.Founded project;
    private final BountyTerms terms;

    private BountyStatus(ProjectState.Founded project, BountyTerms terms) {
        this.project = project;
        this.terms = terms;
    }

    /** Empty unless the project is a bounty. */
    public static Optional<BountyStatus> of(ProjectState.Founded project) {
        return project.terms().bounty().map(terms -> new BountyStatus(project, terms));
    }

    public BountyTerms terms() {
        return terms;
    }

    /** The published rounds, including pending and withdrawn ones. */
    public List<BountyRound> rounds() {
        return project.ledgerOrInitial().rounds();
    }

    /** The number of published rounds in which this holder did its work, paid or not. */
    public int roundsWorkedBy(Identity holder) {
        return (int) rounds().stream()
                .flatMap(round -> round.holders().stream())
                .filter(pay -> pay.holder().equals(holder) && pay.outcome() != HolderOutcome.MISSED)
                .count();
    }

    /** The published rounds that are not withdrawn. */
    public List<BountyRound> validRounds() {
        return rounds().stream()
                .filter(round -> !project.isWithdrawn(round.round()))
                .toList();
    }

    /** The holders' pay in those rounds. */
    public Amount awarded() {
        return validRounds().stream().map(BountyRound::awarded).reduce(Amount.ZERO, Amount::plus);
    }

    /** The share of the initial loss that those rounds have removed, from 0 to 1. */
    public double removed() {
        return 1
                - validRounds().stream()
                        .mapToDouble(round -> 1 - (double) round.removedMicros() / Law.WHOLE)
                        .reduce(1, (left, factor) -> left * factor);
    }

    /** BOUNTY-12: the share of the current loss that is left to remove before pay starts, in millionths. */
    public long nextFloorMicros() {
        long floor = terms.floor().map(BountyFloor::removedMicros).orElse(0L);
        for (BountyRound round : validRounds()) {
            floor = BountyRound.floorAfter(round.removedMicros(), floor);
        }
        return floor;
    }

    /** BOUNTY-13: whether a bounty with a floor has lowered the loss, and its latest round has not. */
    public boolean hasStalled() {
        List<BountyRound> valid = validRounds();
        return terms.floor().isPresent()
                && valid.stream().anyMatch(round -> round.removedMicros() > 0)
                && valid.get(valid.size() - 1).removedMicros() == 0;
    }

    /** BOUNTY-14: whether no round can start, because the owner does not supply test rows. */
    public boolean isOwnerAway() {
        Stage stage = project.stage();
        Member owner = project.roster().get(new MemberKey(Role.PROPOSER, project.owner()));
        return !(stage instanceof Stage.Complete)
                && (stage instanceof Stage.Paused || owner == null || owner.away() || owner.leaving());
    }

    /** What later rounds can pay, or what returns to the owner at the end. */
    public Amount remainder() {
        return terms.amount().minus(awarded());
    }
}
