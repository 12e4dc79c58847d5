package computer.autonet.engine.work.training.timing;

import computer.autonet.engine.work.training.evaluation.AverageSelector;
import computer.autonet.engine.work.training.evaluation.UpdateEvaluator;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.StepTimer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.VerificationPolicy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * How long a machine computes for each duty of a round. Owners derive deadlines from these times, and workers compare their own with
 * those deadlines (WORK-25).
 *
 * @param slowdown multiplies every time; 1 for the machine that was timed
 */
public record DutyTimes(TrainingPlan plan, DatasetSize size, ModelTiming timing, double slowdown) {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final MathContext SHOWN_DIGITS = new MathContext(3);

    /** The base and the average. */
    private static final int USUAL_VALIDATIONS = 2;

    public DutyTimes(TrainingPlan plan, DatasetSize size, ModelTiming timing) {
        this(plan, size, timing, 1);
    }

    /** Times what a training or its replay needs. The result says nothing about validation. */
    public static CompletionStage<DutyTimes> ofReplay(StepTimer timer, TrainingPlan plan, DatasetSize size) {
        CompletionStage<ModelTiming> timed = embeds(plan.model())
                ? ModelTiming.measure(timer, plan)
                : timer.stepTime(plan).thenApply(step -> new ModelTiming(step, Duration.ZERO));
        return timed.thenApply(timing -> new DutyTimes(plan, size, timing));
    }

    /** Whether a training may begin by embedding its examples, which timed steps find in a cache. */
    public static boolean embeds(ModelDefinition model) {
        return model instanceof ModelManifest manifest
                && !manifest.frozen().isEmpty()
                && !manifest.schema().hasRewards()
                && !(manifest.schema().target() instanceof ExampleSchema.NextToken);
    }

    /** Examples per second over a whole training. */
    public double speed() {
        return 1e3 * plan.steps() * plan.batch() / (slowdown * timedMillis(plan.steps()));
    }

    /** A speed with three significant digits and its unit. */
    public static String describe(double speed) {
        return BigDecimal.valueOf(speed)
                        .round(SHOWN_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString() + " examples/s";
    }

    /** The times of a machine with that speed, assuming that all duties scale alike. */
    public DutyTimes at(double speed) {
        return new DutyTimes(plan, size, timing, slowdown * speed() / speed);
    }

    public Duration step() {
        return Duration.ofNanos(Math.round(slowdown * timing.step().toNanos()));
    }

    public long trainingMillis() {
        return replayMillis(plan.steps());
    }

    /** The time for some steps of a training, with its passes over the shard. */
    public long replayMillis(long steps) {
        return Math.round(slowdown * timedMillis(steps));
    }

    /** At least 1, because a coarse clock can time a small step as 0. */
    private double timedMillis(long steps) {
        return Math.max(
                1,
                millis(timing.step()) * steps * size.stepFactor()
                        + embeddedExamples(steps) * millis(timing.example())
                        + BoostingTime.millis(plan.model(), (long) size.shard(), (int) steps));
    }

    /** The passes through frozen layers that timed steps leave out. If the data exceeds the cache, every draw may miss. */
    private double embeddedExamples(long steps) {
        if (cacheCapacity().isEmpty()) {
            return 0;
        }
        double drawn = size.stepFactor() * steps * plan.batch();
        return fitsCache() ? Math.min(size.shard(), drawn) : drawn;
    }

    private OptionalLong cacheCapacity() {
        return plan.model() instanceof ModelManifest manifest && embeds(manifest)
                ? ModelFamily.named(manifest.family()).cacheCapacity(manifest)
                : OptionalLong.empty();
    }

    private boolean fitsCache() {
        return cacheCapacity().stream().anyMatch(capacity -> size.total() <= capacity);
    }

    /** The time for a further model on the validation set. On cached embeddings, that is at most the time to train the head. */
    public long repeatedValidationMillis() {
        boolean cached = fitsCache()
                && plan.model() instanceof ModelManifest manifest
                && ModelFamily.named(manifest.family()).cachesEmbeddings(manifest);
        long head = Math.round(size.validation() * millis(step()) / plan.batch());
        return cached ? Math.min(head, validationMillis()) : validationMillis();
    }

    /** The time for one model on the validation set. */
    public long validationMillis() {
        return Math.round(slowdown
                * (size.validation() * millis(timing.example())
                        + BoostingTime.scoringMillis(plan.model(), size.validation())));
    }

    public HiddenTaskTime hiddenTasks(TaskProposers proposers) {
        return new HiddenTaskTime(proposers, step(), plan.batch());
    }

    /** A vote if every update is readable and the average does no harm. */
    public long usualVoteMillis(ProjectTerms terms) {
        return voteMillis(terms, RoundPolicies.verification(terms).scope().replayedSteps(), 0);
    }

    /** A vote with every possible replay, which also validates each group of updates and a second average (OWNED-15). */
    long longestVoteMillis(ProjectTerms terms) {
        VerificationPolicy verification = RoundPolicies.verification(terms);
        return voteMillis(
                terms, verification.maxReplayedSteps(), AverageSelector.groups(verification, terms.solvers()) + 1);
    }

    /** Scoring solvers' updates on proposers' sets of the largest size (PROJ-29). Each set is new, so none is cached at first. */
    long heldOutMillis(ProjectTerms terms, Law law) {
        int examples = terms.truths() * terms.phases().examples(law, terms.recipe(), terms.solvers(), terms.truths());
        var sets = new DutyTimes(plan, size.withValidation(examples, false), timing, slowdown);
        return sets.validationMillis()
                + (UpdateEvaluator.maxModels(terms.solvers()) - 1) * sets.repeatedValidationMillis();
    }

    private long voteMillis(ProjectTerms terms, long stepsPerUpdate, int furtherValidations) {
        boolean replays =
                stepsPerUpdate > 0 && RoundPolicies.verification(terms).seatsReplay();
        return (replays ? terms.solvers() * replayMillis(stepsPerUpdate) : 0)
                + USUAL_VALIDATIONS * validationMillis()
                + furtherValidations * repeatedValidationMillis()
                + terms.taskProposers()
                        .map(proposers -> hiddenTasks(proposers).seatMillis())
                        .orElse(0L);
    }

    private static double millis(Duration time) {
        return time.toNanos() / NANOS_PER_MILLI;
    }
}
