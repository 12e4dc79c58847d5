package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.policy.RoundPolicies;

/** Tells an owner what a project needs before any money is locked. */
public final class ProjectBudget {
    private ProjectBudget() {}

    /** The rewards of all rounds and any bounty, plus any part of one rollback that a forger's bond does not cover (CHECK-10). */
    public static Amount needed(ProjectTerms terms, Law law) {
        return RoundPolicies.pay(terms)
                .budget(terms)
                .plus(RoundPolicies.settlement(terms).rollbackReserve(terms, law));
    }

    /**
     * What an escrow needs beyond that to finish after one void attempt (OWNED-09) or unverified round (CHECK-08). Unspent, it returns
     * to the owner.
     */
    public static Amount reserve(ProjectTerms terms) {
        return RoundPolicies.pay(terms).reserve();
    }
}
