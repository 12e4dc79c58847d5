package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.math.BigInteger;

/** Tells an owner what a project needs, and what fits, before any money is locked. */
public final class ProjectBudget {
    private ProjectBudget() {}

    /** The rewards of all rounds, plus any part of one rollback that a forger's bond does not cover (CHECK-10). */
    public static Amount needed(ProjectTerms terms, Law law) {
        return terms.reward().share(terms.rounds(), 1).plus(reserve(terms, law));
    }

    /** The most rounds that a budget funds at the terms' reward. */
    public static int roundsThatFit(ProjectTerms terms, Law law, Amount budget) {
        Amount available = budget.minus(reserve(terms, law).min(budget));
        return available
                .units()
                .divide(terms.reward().units().max(BigInteger.ONE))
                .min(BigInteger.valueOf(ProjectTerms.MAX_ROUNDS))
                .intValueExact();
    }

    /** The most slots that solvers of this many owners can fill. Checks keep pace only with half as many. */
    public static int solversThatFit(Law law, int solverOwners) {
        return Math.min(solverOwners, law.count(Parameter.SOLVERS));
    }

    private static Amount reserve(ProjectTerms terms, Law law) {
        return RoundPolicies.settlement(terms).rollbackReserve(terms, law);
    }
}
