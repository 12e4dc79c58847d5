package computer.autonet.protocol.project.policy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.Invitation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.ProjectTransition;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.TruthSeal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides what follows from the source of a project's data: who may join, how an attempt opens, and what each solver trains on. */
public abstract sealed class DataPolicy permits OwnerDataPolicy, SolverDataPolicy {
    final ProjectTerms terms;

    DataPolicy(ProjectTerms terms) {
        this.terms = terms;
    }

    /** The data blobs that the terms name, for exports and backups. */
    public abstract List<BlobId> blobs();

    /** The number of training shards that the terms name; 0 if solvers bring their own data. */
    public int shardCount() {
        return 0;
    }

    /** PROPOSE-01: present if proposers set hidden tasks. They then need no data, and anybody may be one. */
    public Optional<TaskProposers> taskProposers() {
        return Optional.empty();
    }

    /** CERT-13, OWNED-16: no round begins without this role, but the running one can finish. */
    public abstract Role openingRole();

    /** JOIN-03: whether a worker needs neither data of its own nor an invitation. */
    public boolean suppliesDataToAnybody() {
        return false;
    }

    /** The refusal for a participant that the terms exclude. */
    public abstract Optional<Refusal> exclusion(MemberKey who);

    /** JOIN-06: the roles whose owners this role's draw leaves out, where {@link ProjectStaffing} has to allow for that. */
    public List<Role> drawnBefore(Role role) {
        return List.of();
    }

    /** PROJ-24: the data set or encryption key that a joining member commits to. */
    public Optional<Hash> pledge(Role role, ProjectCommand.Join command, Backing stake) {
        return Optional.empty();
    }

    /** PROJ-24: the refusal for a missing or duplicate pledge. */
    public Optional<Refusal> unfitPledge(ProjectState.Founded state, Role role, Optional<Hash> pledge) {
        return Optional.empty();
    }

    /**
     * Opens the next attempt, or records what it waits for. The roster already meets PROJ-05.
     *
     * @param drawn whether the order of proposers was drawn just now
     */
    public abstract void openAttempt(ProjectTransition progress, int round, int attempt, boolean drawn);

    /** What the attempt is to do, once its proposers have answered or their time is over. */
    public abstract Proposal proposal(ProjectState.Founded state, Hash reference, Stage.Proposing proposing);

    static SortedMap<Identity, TruthSeal> seals(Stage.Proposing proposing) {
        var seals = new TreeMap<Identity, TruthSeal>();
        proposing.bids().forEach((proposer, bid) -> seals.put(proposer, bid.truth()));
        return seals;
    }

    /** The solvers that accepted, in the task's order. */
    public abstract List<Identity> orderSolvers(ProjectState.Founded state, Invitation invitation);

    /** PROJ-05: how many solvers the next attempt waits for. */
    public int awaitedSolvers(ProjectState.Founded state) {
        return terms.solvers();
    }

    public Duration joiningTime(long timeDivisor) {
        return terms.scalingOrNone().joiningTime(timeDivisor);
    }

    /** The fewest solvers with which a task can start. */
    public abstract int leastSolvers();

    /** The fewest held-out sets with which a round can be scored. */
    public abstract int leastTruths();

    /** LEARN-07: millionths of its step that the average keeps. */
    public long weight() {
        return Law.WHOLE;
    }

    /** The hash of each solver's training data, where the committee may know it. */
    abstract SortedMap<Identity, Hash> trainingData(ProjectState.Founded state, int round, List<Identity> solvers);

    abstract Optional<DataAssignment> assignment(
            ProjectState.Founded state, Proposal proposal, Hash beacon, long nowMillis);

    /** The terms of an attempt's task, from which it derives the same policies as its project. */
    public final TaskTerms taskTerms(
            ProcessId project,
            ProjectState.Founded state,
            Stage.Drawing drawing,
            List<Identity> solvers,
            long nowMillis) {
        Proposal proposal = drawing.proposal();
        return new TaskTerms(
                project,
                proposal.round(),
                proposal.attempt(),
                proposal.reference(),
                proposal.truths(),
                leastTruths(),
                proposal.recipe(),
                state.base(),
                state.madeBase(),
                solvers,
                trainingData(state, state.scheduledRound(), solvers),
                terms.samples(),
                weight(),
                terms.coordinators(),
                terms.phases(),
                proposal.law(),
                assignment(state, proposal, drawing.beacon(), nowMillis),
                terms.safeguards().map(Safeguards::forTask));
    }
}
