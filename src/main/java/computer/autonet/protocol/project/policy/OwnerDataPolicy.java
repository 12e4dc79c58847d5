package computer.autonet.protocol.project.policy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.Invitation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.ProposerSelection;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.TaskRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The owner supplies the data, and each solver is assigned a shard. Proposers are optional, and only set hidden tasks. */
final class OwnerDataPolicy extends DataPolicy {
    private final OwnerData data;

    OwnerDataPolicy(ProjectTerms terms, OwnerData data) {
        super(terms);
        this.data = data;
    }

    @Override
    public List<BlobId> blobs() {
        return data.blobs();
    }

    @Override
    public int shardCount() {
        return data.shards().size();
    }

    @Override
    public boolean suppliesDataToAnybody() {
        return data.membership().isEmpty();
    }

    @Override
    public Optional<TaskProposers> taskProposers() {
        return data.taskProposers();
    }

    @Override
    public Role openingRole() {
        return Role.SOLVER;
    }

    /** OWNED-02, OWNED-11. */
    @Override
    public Optional<Refusal> exclusion(MemberKey who) {
        if (who.role() == Role.PROPOSER && taskProposers().isEmpty()) {
            return Optional.of(OwnerData.notAdmitted(who));
        }
        return data.membership()
                .filter(named -> !named.members().contains(who.identity()))
                .map(named -> OwnerData.notNamed(who.identity()));
    }

    /** OWNED-02, PROPOSE-02: only a reproducible project waits for proposers, because its models depend on them. */
    @Override
    public void openAttempt(ProjectTransition progress, int round, int attempt, boolean drawn) {
        Law law = progress.context().law();
        int places = taskProposers().map(TaskProposers::proposers).orElse(0);
        List<Identity> proposers = new ProposerSelection(progress.state(), law).choose(places);
        if (!canStaff(progress.state(), law) || (data.reproducible() && proposers.size() < places)) {
            progress.awaitMembers();
            return;
        }
        long wait = proposers.isEmpty() ? 0 : terms.phases().proposeMillis();
        progress.record(new ProjectEvent.RoundOpened(
                round, attempt, proposers, progress.context().timestampMillis() + wait, law));
        progress.bound();
        if (proposers.isEmpty()) {
            progress.closeProposals((Stage.Proposing) progress.state().stage());
        }
    }

    /** OWNED-02: the recipe is the owner's, whatever seed a proposer names. */
    @Override
    public Proposal proposal(ProjectState.Founded state, Hash reference, Stage.Proposing proposing) {
        return new Proposal(
                state.round(),
                state.attempt(),
                reference,
                state.owner(),
                seals(proposing),
                data.recipe(terms.recipe(), state.scheduledRound(), terms.rounds()),
                proposing.law());
    }

    /** OWNED-02, OWNED-04: a committee must remain whichever solvers are drawn, or their updates would be revealed and not paid. */
    private boolean canStaff(ProjectState.Founded state, Law law) {

        Roster solvers = state.eligible(Role.SOLVER, law);
        Roster coordinators = state.eligible(Role.COORDINATOR, law);
        Set<Hash> solving = solvers.places().values().stream()
                .map(Roster.Place::owner)
                .collect(Collectors.toCollection(TreeSet::new));
        long inBothRoles = coordinators.places().values().stream()
                .map(Roster.Place::owner)
                .distinct()
                .filter(solving::contains)
                .count();
        return coordinators.owners() - Math.min(inBothRoles, terms.solvers())
                        >= TaskRules.leastSeats(terms.coordinators())
                && (!data.reproducible() || solvers.owners() >= terms.solvers());
    }

    /** OWNED-03: a solver's slot is its place in the draw. */
    @Override
    public List<Identity> orderSolvers(ProjectState.Founded state, Invitation invitation) {
        return invitation.candidates().stream()
                .filter(invitation.members()::contains)
                .toList();
    }

    @Override
    public int leastSolvers() {
        return data.reproducible() ? terms.solvers() : 1;
    }

    @Override
    public int leastTruths() {
        return 0;
    }

    @Override
    SortedMap<Identity, Hash> trainingData(ProjectState.Founded state, int round, List<Identity> solvers) {
        var shards = new TreeMap<Identity, Hash>();
        for (int slot = 0; slot < solvers.size(); slot++) {
            shards.put(
                    solvers.get(slot), data.shard(round, terms.solvers(), slot).hash());
        }
        return shards;
    }

    @Override
    Optional<DataAssignment> assignment(ProjectState.Founded state, Proposal proposal, Hash beacon, long nowMillis) {
        return Optional.of(data.assignment(state, proposal, beacon, nowMillis));
    }
}
