package computer.autonet.protocol.project.policy;

import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Optional;

/** Solvers keep their data private, so their updates have a reduced weight. */
final class PrivateDataPolicy extends SolverDataPolicy {
    private final List<Identity> consortium;

    /** @param consortium the only solvers admitted (REWARD-07); empty to admit anyone */
    PrivateDataPolicy(ProjectTerms terms, List<Identity> consortium) {
        super(terms);
        this.consortium = consortium;
    }

    @Override
    public Optional<Refusal> exclusion(MemberKey who) {
        return consortium.isEmpty() || who.role() != Role.SOLVER || consortium.contains(who.identity())
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.NOT_AUTHORISED,
                        who.identity().brief() + " is not a member of the project's consortium",
                        "join in another role, or another project"));
    }

    @Override
    public long weight() {
        return terms.privateWeight();
    }
}
