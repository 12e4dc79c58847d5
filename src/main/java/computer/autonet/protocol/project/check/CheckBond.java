package computer.autonet.protocol.project.check;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.SamplingBond;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;

/**
 * The amounts at stake in a project with checkers (CHECK-10). Like {@link SamplingBond}, the bond is limited to a coordinator's
 * minimum stake.
 */
public record CheckBond(ProjectTerms terms, Law law) {
    /** The fine for a lost appeal, plus the rewards that one conviction can withdraw. */
    public Amount amount() {
        return largestFine().plus(largestRollback()).min(limit());
    }

    /** The largest reward per round at which the bond covers the fine. */
    public Amount largestReward() {
        long solversShare = law.get(Parameter.SOLVER_PAY) + law.get(Parameter.PROPOSER_PAY);
        return limit().share(
                        Law.WHOLE * RoundPolicies.verification(terms).paidTrainings(terms.solvers()),
                        solversShare * fineInPays(2 * UpdateCheck.panelSeats(terms)));
    }

    /** The stake that still covers the bond when it has shrunk as far as PROJ-04 allows. */
    public Amount stake() {
        return amount().share(Law.WHOLE, law.get(Parameter.STAKE_LEFT));
    }

    /** The minimum fine for losing a dispute in which this many seats are paid. */
    Amount fine(int seats) {
        return terms.updatePay(law).share(fineInPays(seats), 1);
    }

    /** The part of the bond that pays for withdrawn rounds. */
    Amount damages() {
        return amount().minus(largestFine().min(amount()));
    }

    /** The part of the largest rollback that the owner would have to pay. */
    public Amount uncovered() {
        return largestRollback().minus(damages());
    }

    private static int fineInPays(int seats) {
        return 2 + Math.max(2, seats);
    }

    private Amount largestFine() {
        return fine(2 * UpdateCheck.panelSeats(terms));
    }

    private Amount largestRollback() {
        return terms.reward().share(RoundChecks.MAX_PENDING, 1);
    }

    private Amount limit() {
        return law.minimumStake(Role.COORDINATOR);
    }
}
