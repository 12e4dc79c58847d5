package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.policy.PayPolicy;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.util.Optional;

/** Decides which projects have paid work to offer (JOIN-03), for workers and for the gateway's listing. */
public final class OpenProjects {
    private OpenProjects() {}

    /** Whether the project is unfinished and has work for a stranger without data. If not, its escrow need not be read. */
    public static boolean isCandidate(ProjectState.Founded project) {
        return !(project.stage() instanceof Stage.Complete)
                && RoundPolicies.data(project.terms()).suppliesDataToAnybody();
    }

    /** Whether a stranger's worker without a minimum pay would join. */
    public static boolean isOpen(ProjectState.Founded project, Amount escrow, Law law) {
        return isCandidate(project)
                && objection(project, escrow, law, Amount.ZERO).isEmpty();
    }

    /**
     * Why a project is not worth joining.
     *
     * @param escrow its unreserved money
     * @param minPay for one solver's update, or a seat in a round of a bounty
     */
    public static Optional<String> objection(ProjectState.Founded project, Amount escrow, Law law, Amount minPay) {
        ProjectTerms terms = project.terms();
        if (project.stage() instanceof Stage.Paused) {
            return Optional.of("it is paused");
        }
        // Its last checks may still need newcomers.
        if (project.isClosing() && !project.awaitsChecks()) {
            return Optional.of("it ends after this round");
        }
        PayPolicy pay = RoundPolicies.pay(terms);
        Amount price = pay.workerPay(terms, law);
        if (terms.reward().isZero() || !price.covers(minPay)) {
            return Optional.of("it pays " + price.toTokens(4) + " ATN per update, and --min-pay is " + minPay);
        }
        // A search funds its trials a few rounds at a time.
        boolean continues = isRunning(project) && project.countedRounds() + 1 < terms.rounds();
        return pay.nextLock(project).stream().allMatch(escrow::covers) || continues
                ? Optional.empty()
                : Optional.of("its escrow does not cover another round");
    }

    public static boolean isRunning(ProjectState.Founded project) {
        return !(project.stage() instanceof Stage.Gathering || project.stage() instanceof Stage.Paused);
    }
}
