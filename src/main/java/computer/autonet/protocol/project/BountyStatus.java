package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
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

    /** The holders' pay in the rounds that are not withdrawn. */
    public Amount awarded() {
        return rounds().stream()
                .filter(round -> !project.isWithdrawn(round.round()))
                .map(BountyRound::awarded)
                .reduce(Amount.ZERO, Amount::plus);
    }

    /** What later rounds can pay, or what returns to the owner at the end. */
    public Amount remainder() {
        return terms.amount().minus(awarded());
    }
}
