package computer.autonet.protocol.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataAssignment;
import java.util.Optional;

/**
 * The training that a solver of the {@link Lineup} can expect in the next round (AHEAD-05). It is derived from the state, and binds nobody.
 *
 * @param seed of the data order in the solver's slot
 */
public record HeadStart(Lineup lineup, Identity solver, Recipe recipe, long seed, BlobId shard) {
    /** What has become of the expectation. */
    public enum Prospect {
        /** The solver has not been invited yet. */
        EXPECTED,
        /** The project has asked for this training. */
        ASSIGNED,
        /** The project has no use for it. */
        OBSOLETE
    }

    /** Present while a committee works on the current round, if the solver is in the next lineup and owes no check. */
    public static Optional<HeadStart> of(ProcessId project, ProjectState.Founded state, Identity solver) {
        return Lineup.upcoming(state)
                .filter(lineup ->
                        lineup.round() > state.round() && lineup.solvers().contains(solver) && isFree(state, solver))
                .map(lineup -> {
                    ProjectTerms terms = state.terms();
                    OwnerData data = terms.ownerData().orElseThrow();
                    int scheduled = state.scheduledRound() + 1;
                    int slot = lineup.solvers().indexOf(solver);
                    Recipe recipe = data.recipe(terms.recipe(), scheduled, terms.rounds());
                    Hash seed = data.roundSeed(
                            recipe, scheduled, lineup.beacon(), Commitments.reference(project, lineup.round(), 1));
                    return new HeadStart(
                            lineup,
                            solver,
                            recipe,
                            DataAssignment.slotSeed(seed, slot),
                            data.shard(scheduled, terms.solvers(), slot));
                });
    }

    /** Judges a training that assumes {@code base} to be the previous round's model. */
    public Prospect prospect(ProjectState.Founded state, BlobId base) {
        Optional<Lineup> own = Optional.of(lineup);
        if (Lineup.upcoming(state).equals(own)) {
            boolean possible = state.round() < lineup.round()
                    ? state.scalingOrInitial().rollback().isEmpty()
                    : state.base().equals(base);
            return possible && isFree(state, solver) ? Prospect.EXPECTED : Prospect.OBSOLETE;
        }

        return Lineup.current(state).equals(own)
                        && hasSlot(state.stage())
                        && baseOfAttempt(state).equals(base)
                ? Prospect.ASSIGNED
                : Prospect.OBSOLETE;
    }

    /** CHECK-07: a running task keeps its base if that is withdrawn, and is still paid. */
    private static BlobId baseOfAttempt(ProjectState.Founded state) {
        return state.scalingOrInitial().rollback().isPresent()
                ? state.models().get(state.models().size() - 1)
                : state.base();
    }

    private boolean hasSlot(Stage stage) {
        int slot = lineup.solvers().indexOf(solver);
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.invitation().candidates().indexOf(solver) == slot;
        }
        return stage instanceof Stage.Running running
                && running.committees() == 0
                && running.solvers().indexOf(solver) == slot;
    }

    private static boolean isFree(ProjectState.Founded state, Identity solver) {
        Member member = state.roster().get(new MemberKey(Role.SOLVER, solver));
        return member != null && !member.away() && !member.leaving() && new Workload(state).checksOf(solver) == 0;
    }
}
