package computer.autonet.protocol.project.policy;

import computer.autonet.base.Hash;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.util.Optional;

/** Solvers commit to their data when they join, and coordinators to the key with which they receive it (PROJ-24). */
final class PledgedDataPolicy extends SolverDataPolicy {
    PledgedDataPolicy(ProjectTerms terms) {
        super(terms);
    }

    @Override
    public Optional<Refusal> exclusion(MemberKey who) {
        return Optional.empty();
    }

    @Override
    public Optional<Hash> pledge(Role role, ProjectCommand.Join command, Backing stake) {
        return switch (role) {
            case SOLVER -> command.data();
            case COORDINATOR ->
                Optional.ofNullable(stake.keys().get(KeyUse.ENCRYPTION)).map(key -> Hash.digest(key.toArray()));
            case PROPOSER, AGGREGATOR -> Optional.empty();
        };
    }

    @Override
    public Optional<Refusal> unfitPledge(ProjectState.Founded state, Role role, Optional<Hash> pledge) {
        if (role == Role.PROPOSER || role == Role.AGGREGATOR) {
            return Optional.empty();
        }
        if (pledge.isEmpty()) {
            return Optional.of(
                    role == Role.SOLVER
                            ? new Refusal(
                                    Code.INVALID_ARGUMENT,
                                    "a solver of a project with public data names the root of its data set",
                                    "start a worker or a node with that data: it joins by itself")
                            : new Refusal(
                                    Code.INVALID_ARGUMENT,
                                    "solvers could not tell this coordinator their data",
                                    "register a key for encryption first"));
        }
        boolean taken = role == Role.SOLVER
                && state.roster().entrySet().stream()
                        .anyMatch(member -> member.getKey().role() == Role.SOLVER
                                && member.getValue().pledge().equals(pledge));
        return taken
                ? Optional.of(new Refusal(
                        Code.DATA_TAKEN,
                        "another solver has joined with the data set "
                                + pledge.get().brief(),
                        "train on other images; one more or less is another set"))
                : Optional.empty();
    }
}
