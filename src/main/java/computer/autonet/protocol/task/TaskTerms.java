package computer.autonet.protocol.task;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.AggregationRule;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What holds for a task through all its phases.
 *
 * @param reference names this attempt at this round
 * @param truths the sealed held-out sets, by proposer
 * @param leastTruths how many of them must be revealed and readable
 * @param base parameters that training starts from
 * @param before the task that made the base, unless it is the project's first: its updates are public, and so nobody is paid for
 *     what lies in their directions (SCORE-09)
 * @param solvers the drawn solvers, in the order in which they joined (TASK-20)
 * @param data root of each solver's data set; empty where data is private
 * @param samples how many segments of each training a committee repeats (TASK-18); 0: the whole
 * @param weight millionths of its step that the average keeps (LEARN-07)
 * @param coordinators how many to seat
 * @param law that the attempt opened under; it decides the task to its end (LAW-05)
 * @param assignment present if the owner supplies the data. Then {@code solvers} is in the order of slots, and {@code data}
 *     names the blob of each solver's shard (OWNED-03)
 */
public record TaskTerms(
        ProcessId project,
        int round,
        int attempt,
        Hash reference,
        SortedMap<Identity, TruthSeal> truths,
        int leastTruths,
        Recipe recipe,
        BlobId base,
        Optional<ProcessId> before,
        List<Identity> solvers,
        SortedMap<Identity, Hash> data,
        int samples,
        long weight,
        int coordinators,
        PhaseTimes phases,
        Law law,
        Optional<DataAssignment> assignment,
        Optional<Safeguards> safeguards) {
    public TaskTerms {
        solvers = List.copyOf(solvers);
        data = Tables.copyOf(data);
        truths = Tables.copyOf(truths);
    }

    /** Whether coordinators repeat what solvers did. */
    public boolean isPublic() {
        return !data.isEmpty();
    }

    /** TASK-18: whether they repeat only some segments of each training. */
    public boolean isSampled() {
        return verification().scope().isSampled();
    }

    public boolean hasOwnerData() {
        return assignment.isPresent();
    }

    /** The shard of the owner's data that a solver trains on. */
    public BlobId shardOf(Identity solver) {
        return new BlobId(Tables.at(data, solver));
    }

    VerificationPolicy verification() {
        return RoundPolicies.verification(this);
    }

    /** OWNED-09: whether this commitment says that the solver cannot read the owner's data. */
    public boolean isAbstention(Hash commitment) {
        return verification().isAbstention(commitment);
    }

    /** OWNED-07: whether votes may report the round's metric. */
    public boolean takesReports() {
        return RulesFeature.ROUND_REPORTS.isEnacted(law);
    }

    public Safeguards safeguardsOrNone() {
        return safeguards.orElse(Safeguards.NONE);
    }

    public Optional<BountyTerms> bounty() {
        return safeguardsOrNone().bounty();
    }

    public AggregationRule aggregationRule() {
        return safeguardsOrNone().aggregation().rule(weight());
    }

    public ScalingTerms scalingOrNone() {
        return assignment.flatMap(DataAssignment::scaling).orElse(ScalingTerms.NONE);
    }

    /** PROPOSE-01: present if the truths are hidden tasks. */
    public Optional<HiddenTaskTerms> hiddenTasks() {
        return assignment.flatMap(DataAssignment::hiddenTasks);
    }

    /** PROPOSE-05: the seed of the answers to a proposer's hidden tasks. */
    public long answerSeed(Identity proposer) {
        return assignment.orElseThrow().seedOf(proposer);
    }

    /** AHEAD-04: how long its solvers may have trained before it opened. */
    long headStartMillis() {
        return assignment.map(DataAssignment::headStartMillis).orElse(0L);
    }

    /** SCALE-02: the model before the base; empty in the first round, after a rollback and without outer momentum. */
    public Optional<BlobId> previous() {
        return assignment.flatMap(DataAssignment::previous);
    }
}
