package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.protocol.project.Recipe;

/** The committee fits a weight to each update on the owner's test rows. Holders see those rows before they disclose anything. */
public final class BountyVerification extends HoldoutVerification {
    public BountyVerification(Recipe recipe) {
        super(recipe);
    }

    @Override
    boolean fitsWeights() {
        return true;
    }

    @Override
    boolean allowsWithholding() {
        return true;
    }

    /** BOUNTY-09: otherwise an owner could void a round whose updates it has read, by repeating a set. */
    @Override
    boolean dropsSpentTruth(TaskState.Evidence evidence) {
        return evidence.solutions().isEmpty();
    }

    @Override
    boolean isAbstention(Hash commitment) {
        return commitment.equals(Commitments.NO_DATA);
    }

    @Override
    boolean isAbstention(Vote vote) {
        return vote.equals(Vote.noData());
    }

    /** BOUNTY-04: a vote that can lead to a model has a fit. */
    @Override
    boolean acceptsFindings(TaskState.Evidence evidence, Vote vote) {
        boolean voids = !vote.unreadableTruths().isEmpty()
                || (vote.replayed().isEmpty() && evidence.withheld().isEmpty());
        return super.acceptsFindings(evidence, vote)
                && vote.oddTruths().isEmpty()
                && vote.report()
                        .flatMap(RoundReport::bounty)
                        .map(fit -> fit.matches(vote))
                        .orElse(voids);
    }
}
