package computer.autonet.protocol.draw;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;

/** The seed of each draw (DRAW-06). Several projects may get the same beacon, so each binds its own reference to it. */
public final class Seeds {
    private Seeds() {}

    /**
     * PROJ-30: of the order in which a round's proposers take turns; the same for all its attempts.
     *
     * @param beacon of the last committee of the round before; of the first round, asked for when enough had joined
     */
    public static Hash proposers(Hash beacon, ProcessId project, int round) {
        return Commitment.tagged("autonet/proposers/1")
                .with(beacon)
                .with(project.hash())
                .with(round)
                .hash();
    }

    /**
     * PROJ-07: of an attempt's solvers.
     *
     * @param beacon asked for when the proposal was sealed and the reward set aside
     */
    public static Hash solvers(Hash beacon, Hash reference) {
        return Commitment.tagged("autonet/solvers/1")
                .with(beacon)
                .with(reference)
                .hash();
    }

    /**
     * PROJ-08: of a committee.
     *
     * @param beacon asked for when nothing more was revealed
     * @param reference of its seats
     */
    public static Hash committee(Hash beacon, Hash reference) {
        return Commitment.tagged("autonet/committee/1")
                .with(beacon)
                .with(reference)
                .hash();
    }

    /** AGG-05: of the order in which aggregators take turns; the beacon is that of the committee. */
    public static Hash aggregators(Hash beacon, Hash reference) {
        return Commitment.tagged("autonet/aggregators/1")
                .with(beacon)
                .with(reference)
                .hash();
    }

    /** AGG-07: of the coordinators that settle a dispute about the average; the beacon is that of the committee. */
    public static Hash reserves(Hash beacon, Hash reference) {
        return Commitment.tagged("autonet/reserves/1")
                .with(beacon)
                .with(reference)
                .hash();
    }

    /**
     * TASK-18: of the segments of one solver's training that a committee repeats.
     *
     * @param beacon that drew the committee
     * @param reference of the attempt
     */
    public static Hash segments(Hash beacon, Hash reference, Hash solver) {
        return Commitment.tagged("autonet/segments/1")
                .with(beacon)
                .with(reference)
                .with(solver)
                .hash();
    }

    /** CHECK-03: of the checker or panel for the update with this commitment. */
    public static Hash checkers(Hash beacon, Hash commitment) {
        return Commitment.tagged("autonet/checkers/1")
                .with(beacon)
                .with(commitment)
                .hash();
    }

    /** CHECK-06: of the update that is checked a second time. */
    public static Hash recheck(Hash beacon, ProcessId task) {
        return Commitment.tagged("autonet/recheck/1")
                .with(beacon)
                .with(task.hash())
                .hash();
    }

    /** COURT-04: of a panel of jurors. */
    public static Hash jurors(Hash beacon, Hash trial, int round) {
        return Commitment.tagged("autonet/jurors/1")
                .with(beacon)
                .with(trial)
                .with(round)
                .hash();
    }

    /** PROBLEM-03: of the teams for a piece. */
    public static Hash teams(Hash beacon, Hash problem, long piece, int attempt) {
        return Commitment.tagged("autonet/teams/1")
                .with(beacon)
                .with(problem)
                .with(piece)
                .with(attempt)
                .hash();
    }
}
