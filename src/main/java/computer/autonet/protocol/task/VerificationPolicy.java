package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.PhaseTimes;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a round's updates are verified: which phases its task has, what solvers show, and which votes are valid. The defaults
 * describe a committee that replays each update and scores it on the proposers' held-out sets.
 */
public abstract sealed class VerificationPolicy permits HoldoutVerification, PledgedVerification, ShardVerification {
    private final ReplayScope scope;
    private final WitnessPolicy witnesses;

    VerificationPolicy(ReplayScope scope, WitnessPolicy witnesses) {
        this.scope = scope;
        this.witnesses = witnesses;
    }

    public final ReplayScope scope() {
        return scope;
    }

    public final WitnessPolicy witnesses() {
        return witnesses;
    }

    /** PROJ-29: the most steps that a seat replays for one update. */
    public long maxReplayedSteps() {
        return scope.replayedSteps();
    }

    /** PROJ-29: the steps that a coordinator must be able to replay within one phase. */
    public long replayedStepsPerRound(int solvers) {
        return solvers * maxReplayedSteps();
    }

    /** OWNED-12: the probability that one forged segment is not replayed. */
    public double escapeProbability() {
        return scope.escapeProbability();
    }

    /** OWNED-19, OWNED-20: the number of sampled segments that a solver backs with a bond. */
    public int bondedSamples() {
        return 0;
    }

    /** CHAL-03: the refusal for a challenge of an update, if jurors could not verify one. */
    public Optional<Refusal> unfitUpdateChallenge() {
        return Optional.empty();
    }

    /** CHAL-10: whether jurors need a blob of the solver's that no replay can rebuild. */
    public boolean needsSolversData() {
        return false;
    }

    /** CHAL-03: the key of a solver's data, if its share must publish it. */
    public Optional<Hash> publishedKey(Hash dataKey) {
        return Optional.empty();
    }

    /** Whether an undecided task may still need a solver that has revealed, to share its data or to appeal. */
    public boolean needsSolverAfterReveal() {
        return true;
    }

    /** Whether the round's committee verifies trainings itself, and does not leave them to checkers. */
    public boolean seatsReplay() {
        return true;
    }

    /** The value that a solver commits to and reveals as its trace, from the trace root or, with checkers, the secret of CHECK-02. */
    public Hash committedTrace(ProcessId task, Identity solver, Hash result) {
        return result;
    }

    /** OWNED-08: the number of equal parts into which the solvers' pay is divided. */
    public int paidTrainings(int slots) {
        return slots;
    }

    /** The commitments that the project needs to verify these updates later. */
    List<Hash> deferredCommitments(TaskState.Evidence evidence, List<Update> accepted) {
        return List.of();
    }

    /** TASK-14: whether the project remembers each revealed set, and drops one that it has seen. */
    boolean spendsTruths() {
        return true;
    }

    /** BOUNTY-04: whether votes carry a {@link BountyFit}. */
    boolean fitsWeights() {
        return false;
    }

    /** BOUNTY-03: whether a solver may keep its update secret once it has seen the held-out set. */
    boolean allowsWithholding() {
        return false;
    }

    /** TASK-14: whether a set is still dropped at this point, when the project reports that it is spent. */
    boolean dropsSpentTruth(TaskState.Evidence evidence) {
        return true;
    }

    /** The events that end the commit phase. */
    List<TaskEvent> closeCommits(TaskTerms terms, long deadlineMillis) {
        return List.of(new TaskEvent.CommitsClosed(deadlineMillis));
    }

    /** TASK-15: whether solvers have anything to send to these seats before they vote. */
    boolean awaitsShares(List<Seat> seats) {
        return true;
    }

    /** The length of the phase that {@link #afterSeating} begins. */
    final long millisAfterSeating(List<Seat> seats, PhaseTimes phases) {
        return awaitsShares(seats) ? phases.revealMillis() : phases.sealMillis();
    }

    /** The first phase of a seated committee. */
    final TaskState afterSeating(TaskState.Seating seated, List<Seat> seats, long deadlineMillis) {
        return awaitsShares(seats)
                ? new TaskState.Sharing(seated, seats, deadlineMillis)
                : new TaskState.Sealing(seated, seats, Tables.empty(), deadlineMillis);
    }

    /** FORCE-01, CHAL-03: whether a share has exactly the required checks and key. */
    boolean acceptsShare(List<Seat> seats, DataShare share) {
        return share.dataKey().isEmpty() && witnesses.fits(seats, share);
    }

    /** TASK-15: the updates that the committee votes on once the time for sharing is over. */
    TaskState.Evidence afterSharing(TaskState.Seating seating) {
        return seating.evidence().checkable();
    }

    /** OWNED-09: whether a solver abstains by this commitment, at no cost. */
    boolean isAbstention(Hash commitment) {
        return false;
    }

    /** OWNED-09: whether a seat abstains by this vote, at no cost. */
    boolean isAbstention(Vote vote) {
        return false;
    }

    /** Whether a vote has only findings that this kind of verification can produce. */
    boolean acceptsFindings(TaskState.Evidence evidence, Vote vote) {
        TaskTerms terms = evidence.terms();
        return vote.report().stream().allMatch(report -> terms.takesReports() && report.isWellFormed(terms, List.of()));
    }

    /** Orders accepted updates for averaging; they arrive in the order of their solvers' addresses. */
    List<Update> averagingOrder(TaskTerms terms, List<Update> accepted) {
        return accepted;
    }
}
