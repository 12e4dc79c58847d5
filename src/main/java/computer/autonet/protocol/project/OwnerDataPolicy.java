package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.TaskRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The owner supplies the data: there are no proposers, and each solver is assigned a shard. */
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
    public Role openingRole() {
        return Role.SOLVER;
    }

    /** OWNED-02, OWNED-11. */
    @Override
    Optional<Refusal> exclusion(MemberKey who) {
        boolean admitted = who.role() != Role.PROPOSER
                && data.membership().stream().allMatch(named -> named.members().contains(who.identity()));
        return admitted ? Optional.empty() : Optional.of(OwnerData.notAdmitted(who));
    }

    /** OWNED-02: the owner's terms are the proposal. */
    @Override
    void openAttempt(ProjectTransition progress, int round, int attempt, boolean drawn) {
        Law law = progress.context().law();
        if (!canStaff(progress.state(), law)) {
            progress.awaitMembers();
            return;
        }
        progress.record(new ProjectEvent.RoundOpened(
                round, attempt, List.of(), progress.context().timestampMillis(), law));
        progress.bound();
        progress.record(new ProjectEvent.ProposalsClosed(new Proposal(
                round,
                attempt,
                Commitments.reference(progress.context().self(), round, attempt),
                progress.state().owner(),
                Tables.empty(),
                data.recipe(terms.recipe(), progress.state().scheduledRound(), terms.rounds()),
                law)));
        progress.askReward();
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
    List<Identity> orderSolvers(ProjectState.Founded state, Invitation invitation) {
        return invitation.candidates().stream()
                .filter(invitation.members()::contains)
                .toList();
    }

    @Override
    int leastSolvers() {
        return data.reproducible() ? terms.solvers() : 1;
    }

    @Override
    int leastTruths() {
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
    Optional<DataAssignment> assignment(ProjectState.Founded state, Proposal proposal, Hash beacon) {
        return Optional.of(data.assignment(state, proposal, beacon));
    }
}
