package computer.autonet.protocol.project.policy;

import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.ScalingTerms;
import java.time.Duration;
import java.util.Optional;

/** Any holder of private data may solve, and the owner supplies the test rows (BOUNTY-02). */
final class BountyDataPolicy extends SolverDataPolicy {
    private final BountyTerms bounty;

    BountyDataPolicy(ProjectTerms terms, BountyTerms bounty) {
        super(terms);
        this.bounty = bounty;
    }

    @Override
    public Optional<Refusal> exclusion(MemberKey who) {
        return Optional.empty();
    }

    /** Coordinators and aggregators need only the test rows. */
    @Override
    public boolean suppliesDataToAnybody() {
        return true;
    }

    /** The first round pays most, so holders may well leave after it. */
    @Override
    public int awaitedSolvers(ProjectState.Founded state) {
        return state.round() == 1 ? bounty.minHolders() : 1;
    }

    @Override
    public Duration joiningTime(long timeDivisor) {
        return ScalingTerms.NONE.withJoiningTime(bounty.joiningMillis()).joiningTime(timeDivisor);
    }
}
