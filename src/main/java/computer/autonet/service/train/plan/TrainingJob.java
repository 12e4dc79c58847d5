package computer.autonet.service.train.plan;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.task.BestRound;
import java.util.List;
import java.util.Optional;

/** Everything that {@code train} asks of a network: the initial model, the data and the schedule. */
public record TrainingJob(
        SavedModel initial,
        ImportedData data,
        TrainingPlan plan,
        int rounds,
        int solvers,
        int coordinators,
        int samples,
        boolean forcedErrors,
        Aggregation aggregation,
        Mode mode,
        boolean stopsEarly,
        Optional<TaskProposers> proposers) {
    /** Which of rules version 3's terms the project has. */
    public enum Mode {
        /** None, as under earlier rules. */
        PLAIN,
        /** The family's optimiser and quorums; the committee replays. */
        REPLAYED,
        /** Also checkers, which replay instead of the committee. */
        CHECKED
    }

    private static final int MIN_PATIENCE = 3;

    /** Adaptive trees take such large steps that a long round without a gain leaves little to find. */
    private static final int MIN_ADAPTIVE_PATIENCE = 1;

    private static final int LONG_ROUND_STEPS = 50;

    boolean hasCheckers() {
        return mode == Mode.CHECKED;
    }

    public ModelFamily.Hyperparameters hyperparameters() {
        return new ModelFamily.Hyperparameters(
                rounds,
                plan.steps(),
                plan.batch(),
                plan.learningRateMicros(),
                plan.segmentSteps(),
                plan.optimization());
    }

    boolean decays() {
        return !growsTrees();
    }

    /** BEST-07. A self-supervised encoder keeps its last round, because its loss can rise while it improves. */
    Optional<BestRound> bestRound() {
        return initial.manifest().schema().learnsEmbeddings()
                ? Optional.empty()
                : Optional.of(new BestRound(stopsEarly ? patience() : 0));
    }

    /** A loss that stalls at a high rate often falls again as the rate decays, or when other shards have their turn. */
    private int patience() {
        int pass = data.shards().size() / solvers;
        int least = TreesFamily.isAdaptive(initial.manifest()) && plan.steps() >= LONG_ROUND_STEPS
                ? MIN_ADAPTIVE_PATIENCE
                : MIN_PATIENCE;
        return Math.max(Math.max(least, pass), decays() ? (rounds + 1) / 2 : 0);
    }

    public TrainingJob with(SavedModel model, TrainingPlan other) {
        return new TrainingJob(
                model,
                data,
                other,
                rounds,
                solvers,
                coordinators,
                samples,
                forcedErrors,
                aggregation,
                mode,
                stopsEarly,
                proposers);
    }

    public TrainingJob withoutEarlyStop() {
        return new TrainingJob(
                initial,
                data,
                plan,
                rounds,
                solvers,
                coordinators,
                samples,
                forcedErrors,
                aggregation,
                mode,
                false,
                proposers);
    }

    public boolean growsTrees() {
        return aggregation.appendsTrees();
    }

    List<Hash> shardHashes() {
        return data.shardIds().stream().map(BlobId::hash).toList();
    }

    /** Identifies the job by content, so that the same command finds its project again. */
    Hash fingerprint() {
        return fingerprint(shardHashes());
    }

    Hash fingerprint(List<Hash> shards) {
        Hash training = trainingFingerprint(shards);
        return proposers
                .map(terms -> Commitment.tagged("autonet/train-proposers/1")
                        .with(training)
                        .with(terms.proposers())
                        .with(terms.tasks())
                        .hash())
                .orElse(training);
    }

    private Hash trainingFingerprint(List<Hash> shards) {
        Hash plain = Commitment.tagged("autonet/train/1")
                .with(initial.manifest().id().hash())
                .with(initial.id().hash())
                .withAll(shards)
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
        return mode == Mode.PLAIN
                ? plain
                : Commitment.tagged("autonet/train/2")
                        .with(plain)
                        .with(hasCheckers() ? 1 : 0)
                        .with(plan.optimization().momentumMicros())
                        .with(plan.optimization().relativeEpsilonMicros())
                        .with(plan.optimization().eightBit() ? 1 : 0)
                        .with(bestRound().map(BestRound::patience).orElse(0))
                        .hash();
    }

    /** Such a model may compute each example's embedding once and cache it, which a timed step does not show. */
    boolean hasFrozenEncoder() {
        return DutyTimes.embeds(initial.manifest());
    }

    RoundWork work(DutyTimes times) {
        return work(times.trainingMillis(), times.validationMillis());
    }

    RoundWork work(long trainingMillis, long validationMillis) {
        int parameters = initial.manifest().parameterCount();
        long trace = samples == 0 ? 0 : OpenedTrace.size(plan.toRecipe().segments(), samples, parameters);
        return new RoundWork(
                solvers,
                trainingMillis,
                validationMillis,
                parameters,
                Recipes.updateFormat(plan).updateSize(parameters) + trace,
                initial.manifest().maxBytes(shardSize()));
    }

    public int shardSize() {
        return Math.toIntExact(data.trainingCount() / data.shards().size());
    }

    PhaseTimes deadlines(DutyTimes times, int sharing, Law law) {
        PhaseTimes phases = work(times).deadlines(sharing, law);
        return proposers
                .map(terms -> RoundWork.withHiddenTasks(phases, times.hiddenTasks(terms), law))
                .orElse(phases);
    }
}
