package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.SilenceFine;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.policy.PayPolicy;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.stream.Stream;

/** What a member of a project pays for a missed deadline. */
public final class MissedWork {
    private MissedWork() {}

    /** PROJ-12, STAKE-10. */
    public static Amount fine(ProjectTerms terms, Role role, Amount stake, Law law) {
        return RulesFeature.PROPORTIONAL_FINES.isEnacted(law)
                ? SilenceFine.of(law, stake, price(terms, role, law))
                : law.share(Parameter.SILENCE_CHARGE, stake);
    }

    /**
     * STAKE-12: whether a member may still run a release that cannot read the project's log under this law. Only a project from before
     * version 6 lacks the jurors' fees.
     */
    static boolean mayBeOutdated(ProjectState.Founded project, MemberKey key, Law law) {
        Member member = project.roster().get(key);
        return RulesFeature.OUTAGE_RELIEF.isEnacted(law)
                && project.jurorFees().isEmpty()
                && member != null
                && !member.upgraded();
    }

    /** One member's part of a round in which all do their work. */
    static Amount price(ProjectTerms terms, Role role, Law law) {
        PayPolicy pay = RoundPolicies.pay(terms);
        return switch (role) {
            case SOLVER -> pay.workerPay(terms, law);
            case COORDINATOR -> pay.committeePay(terms.reward(), law).share(1, terms.coordinators());
            case AGGREGATOR -> law.share(Parameter.AGGREGATOR_PAY, terms.reward());
            case PROPOSER -> law.share(Parameter.PROPOSER_PAY, terms.reward()).share(1, Math.max(1, terms.truths()));
        };
    }

    /**
     * STAKE-11: the silent members that an outage explains. If several were drawn for a role and none answered, the likely cause is that
     * they could not reach the network. Proposers are not excused, because their fines pay for the solvers' wasted work.
     */
    static List<MemberKey> excused(ProjectTerms terms, Stage.Running attempt, List<MemberKey> silent) {
        if (!RulesFeature.OUTAGE_RELIEF.isEnacted(attempt.proposal().law())) {
            return List.of();
        }
        // The attempt no longer names a first committee that was replaced.
        List<Identity> seats = MemberKey.in(Role.COORDINATOR, silent);
        return Stream.of(
                        MemberKey.all(Role.SOLVER, attempt.solvers()),
                        MemberKey.all(Role.COORDINATOR, seats.size() >= terms.coordinators() ? seats : List.of()),
                        MemberKey.all(Role.AGGREGATOR, attempt.aggregators()))
                .filter(drawn -> drawn.size() > 1 && silent.containsAll(drawn))
                .flatMap(List::stream)
                .toList();
    }
}
