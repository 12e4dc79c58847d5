package computer.autonet.protocol.project.policy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.Invitation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataAssignment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Solvers bring their own data, and proposers take turns to supply the held-out sets that score it. */
abstract sealed class SolverDataPolicy extends DataPolicy
        permits BountyDataPolicy, PledgedDataPolicy, PrivateDataPolicy {
    SolverDataPolicy(ProjectTerms terms) {
        super(terms);
    }

    @Override
    public List<BlobId> blobs() {
        return List.of();
    }

    @Override
    public Role openingRole() {
        return Role.PROPOSER;
    }

    /** PROJ-07, PROJ-08. */
    @Override
    public List<Role> drawnBefore(Role role) {
        return switch (role) {
            case SOLVER -> List.of(Role.PROPOSER);
            case COORDINATOR -> List.of(Role.PROPOSER, Role.SOLVER);
            case PROPOSER, AGGREGATOR -> List.of();
        };
    }

    @Override
    public void openAttempt(ProjectTransition progress, int round, int attempt, boolean drawn) {
        Law law = progress.context().law();
        if (new ProjectStaffing(progress.state()).lacksDrawableMembers(law)) {
            progress.awaitMembers();
            return;
        }
        Roster proposers = progress.state().eligible(Role.PROPOSER, law);
        List<Identity> order = progress.state().turns().stream()
                .filter(who -> proposers.places().containsKey(who))
                .toList();
        if (drawn ? order.size() < terms.leastTruths() : outdated(order.size(), attempt, proposers.owners())) {
            wantTurns(progress);
            return;
        }
        List<Identity> inTurn = IntStream.range(0, Math.min(terms.truths(), order.size()))
                .mapToObj(place -> order.get((attempt - 1 + place) % order.size()))
                .toList();
        long deadline = progress.context().timestampMillis() + terms.phases().proposeMillis();
        progress.record(new ProjectEvent.RoundOpened(round, attempt, inTurn, deadline, law));
        progress.bound();
    }

    /**
     * PROJ-30: whether too few can propose. After a void attempt all others must have a turn, too: one that spoils each would have
     * every turn if they had joined since.
     */
    private boolean outdated(int inOrder, int attempt, int owners) {
        return inOrder < Math.min(terms.truths(), owners) || (attempt > 1 ? inOrder < owners : 2 * inOrder < owners);
    }

    /** PROJ-30: nobody who joins after the beacon is asked for is drawn by it. */
    private static void wantTurns(ProjectTransition progress) {
        if (!(progress.state().stage() instanceof Stage.Gathering gathering)
                || gathering.turns().isEmpty()) {
            Hash reference = Commitment.tagged("autonet/turns/1")
                    .with(progress.context().self().hash())
                    .with(progress.state().round())
                    .with(progress.context().slot())
                    .hash();
            progress.record(new ProjectEvent.TurnsWanted(reference));
            progress.askBeacon(reference);
        }
    }

    /** PROJ-16: the first proposer in turn chooses the seed. */
    @Override
    public Proposal proposal(ProjectState.Founded state, Hash reference, Stage.Proposing proposing) {
        Identity first = proposing.proposers().stream()
                .filter(proposer -> !proposing.awaits(proposer))
                .findFirst()
                .orElseThrow();
        return new Proposal(
                state.round(),
                state.attempt(),
                reference,
                first,
                seals(proposing),
                Tables.at(proposing.bids(), first).recipe(),
                proposing.law());
    }

    /** TASK-20: in the order in which they joined. */
    @Override
    public List<Identity> orderSolvers(ProjectState.Founded state, Invitation invitation) {
        return invitation.members().stream()
                .sorted(Comparator.<Identity>comparingLong(
                                who -> Tables.at(state.roster(), new MemberKey(Role.SOLVER, who))
                                        .since())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    @Override
    public int leastSolvers() {
        return 1;
    }

    @Override
    public int leastTruths() {
        return terms.truths() / 2 + 1;
    }

    @Override
    SortedMap<Identity, Hash> trainingData(ProjectState.Founded state, int round, List<Identity> solvers) {
        return state.pledges(Role.SOLVER, solvers);
    }

    @Override
    Optional<DataAssignment> assignment(ProjectState.Founded state, Proposal proposal, Hash beacon, long nowMillis) {
        return Optional.empty();
    }
}
