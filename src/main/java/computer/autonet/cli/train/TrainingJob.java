package computer.autonet.cli.train;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.PhaseTimes;
import java.time.Duration;

/** Everything that {@code train} asks of a network: the initial model, the data and the schedule. */
record TrainingJob(
        SavedModel initial,
        ImportedData data,
        TrainingPlan plan,
        int rounds,
        int solvers,
        int coordinators,
        int samples,
        boolean forcedErrors,
        Aggregation aggregation) {
    private static final long MIN_PHASE_MILLIS = 60_000;
    /** Participants stake only if they need at most half of a phase, so this admits machines three times slower than the owner's. */
    private static final int MARGIN = 6;
    /** Multiply-adds per millisecond of a slow machine. */
    private static final long EVALUATION_SPEED = 5_000_000;

    /** Identifies the job by content, so that the same command finds its project again. */
    Hash fingerprint() {
        return Commitment.tagged("autonet/train/1")
                .with(initial.manifest().id().hash())
                .with(initial.id().hash())
                .withAll(data.shards().stream().map(shard -> shard.id().hash()).toList())
                .with(data.validation().id().hash())
                .with(Long.toString(plan.seed()))
                .with(plan.steps())
                .with(plan.batch())
                .with(plan.learningRateMicros())
                .with(rounds)
                .with(solvers)
                .with(coordinators)
                .with(samples)
                .with(forcedErrors ? 1 : 0)
                .with(aggregation.label())
                .hash();
    }

    /**
     * Deadlines that one machine meets even if it hosts all solvers. A training also includes one pass over its shard, in which a
     * frozen encoder computes its features.
     */
    PhaseTimes deadlines(Duration step) {
        long training = step.multipliedBy(plan.steps()).toMillis()
                + evaluationMillis(data.trainingCount() / data.shards().size());
        long commit = Math.max(MIN_PHASE_MILLIS, MARGIN * training * solvers);
        long vote = commit
                + MARGIN * (solvers + 3L) * evaluationMillis(data.validation().count());
        return new PhaseTimes(MIN_PHASE_MILLIS, commit, commit, vote, MIN_PHASE_MILLIS, MIN_PHASE_MILLIS);
    }

    private long evaluationMillis(long examples) {
        return examples * initial.manifest().costPerExample() / EVALUATION_SPEED;
    }
}
