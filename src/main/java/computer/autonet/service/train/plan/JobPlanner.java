package computer.autonet.service.train.plan;

import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Turns options into a job: its schedule, optimiser and checks. The model's family supplies the defaults.
 *
 * @param adaptiveTrees whether the local defaults include {@link ReaderFeature#ADAPTIVE_TREES}
 */
public record JobPlanner(TrainSettings settings, DefaultsSource source, boolean adaptiveTrees) {
    /** Forward multiply-adds of a training that takes about a second. Sampling a shorter one saves nothing worth its risk. */
    private static final double MIN_SAMPLED_COST = 2e9;

    /** Solvers' updates drift apart unless they are averaged a few times. */
    private static final int MIN_EPOCH_ROUNDS = 3;

    private static final int TASKS_PER_PROPOSER = 32;

    /** The kind of terms that a job gets. */
    public enum Scaling {
        /** For a training that began before rules version 3. */
        OFF,
        ON
    }

    /** Which of a family's defaults a job gets. */
    public enum DefaultsSource {
        NETWORK,
        /** For a training on this machine, until {@link #forFamily} has chosen one of the others. */
        UNDECIDED,
        /** The solvers and schedule of a network, on the larger sets of a local training (LEARN-17). */
        LOCAL_SPLIT,
        /** The {@link LocalDefaults} on the sets of a network. The settings then name the solvers. */
        LOCAL_SCHEDULE,
        /** The local defaults on the larger sets. */
        LOCAL
    }

    public JobPlanner(TrainSettings settings, DefaultsSource source) {
        this(settings, source, true);
    }

    public JobPlanner(TrainSettings settings) {
        this(settings, DefaultsSource.NETWORK);
    }

    /** For a training on this machine. */
    public static JobPlanner local(TrainSettings settings) {
        return new JobPlanner(settings, DefaultsSource.UNDECIDED);
    }

    /**
     * Fixes the number of solvers. Call it before the data is cut into shards.
     *
     * @param revision an earlier one prepares a run that an earlier release started
     */
    public JobPlanner forFamily(ModelFamily family, ReaderRevision revision) {
        if (source != DefaultsSource.UNDECIDED) {
            return this;
        }
        if (!revision.has(ReaderFeature.LOCAL_DEFAULTS)) {
            return new JobPlanner(settings);
        }
        // A larger validation set would include rows that the earlier model has learned.
        boolean keepsSplit = settings.find(TrainOption.FROM)
                .filter(folder -> EarlierTraining.of(folder).hasNetworkSplit())
                .isPresent();
        OptionalInt solvers = LocalDefaults.solvers(family, settings);
        if (solvers.isEmpty()) {
            return new JobPlanner(settings, keepsSplit ? DefaultsSource.NETWORK : DefaultsSource.LOCAL_SPLIT);
        }
        return new JobPlanner(
                settings.with(TrainOption.SOLVERS, solvers.getAsInt()),
                keepsSplit ? DefaultsSource.LOCAL_SCHEDULE : DefaultsSource.LOCAL,
                revision.has(ReaderFeature.ADAPTIVE_TREES));
    }

    public boolean hasLocalSplit() {
        return source == DefaultsSource.LOCAL_SPLIT || source == DefaultsSource.LOCAL;
    }

    public boolean hasLocalDefaults() {
        return source == DefaultsSource.LOCAL_SCHEDULE || source == DefaultsSource.LOCAL;
    }

    public int solvers() {
        return settings.get(TrainOption.SOLVERS);
    }

    public long seed() {
        return settings.get(TrainOption.SEED);
    }

    ModelSelection selection(Scaling scaling, Consumer<String> progress) {
        return new ModelSelection(
                settings.choice(),
                settings.familyOptions(),
                scaling == Scaling.ON ? ModelSelection.ProjectKind.OWNER_DATA : ModelSelection.ProjectKind.OLDER_RULES,
                progress);
    }

    /** Applies {@code --weight} and {@code --class-weight} to initial models. Without the latter, a balanced model from {@code --from} is balanced for the new data. */
    UnaryOperator<SavedModel> weighting(SavedModel initial, ImportedData data, ReaderRevision revision) {
        boolean weighted = settings.has(TrainOption.WEIGHT) && data.hasWeights();
        ClassWeighting inherited =
                ClassWeights.of(initial.manifest()).isBalanced() ? ClassWeighting.BALANCED : ClassWeighting.NONE;
        UnaryOperator<SavedModel> byClass = settings.find(TrainOption.CLASS_WEIGHT)
                .orElse(inherited)
                .forData(data, weighted && revision.has(ReaderFeature.WEIGHTED_ROWS));
        return weighted ? model -> withRowWeights(byClass.apply(model)) : byClass;
    }

    private static SavedModel withRowWeights(SavedModel model) {
        ModelFamily family = ModelFamily.named(model.manifest().family());
        if (!family.supportsRowWeights()) {
            throw new UserError(
                    "FLAG_INVALID", "--weight does not apply to " + family.name(), "leave it out, or use --model auto");
        }
        return new SavedModel(
                model.manifest().withRowWeights(true), model.frozen(), model.preprocessing(), model.parameters());
    }

    /** Fills in the family's defaults. */
    public TrainingJob job(SavedModel initial, ImportedData data, Scaling scaling) {
        ModelManifest manifest = initial.manifest();
        ModelFamily family = ModelFamily.named(manifest.family());
        if (family instanceof BoostedFamily) {
            long rows = data.trainingCount();
            if (!hasLocalDefaults()) {
                return treeJob(initial, data, scaling, family.defaults(manifest, rows, solvers()));
            }
            SavedModel start = withTreeSettings(initial, data);
            return treeJob(start, data, scaling, family.localDefaults(start.manifest(), rows, solvers()));
        }
        long examples = data.trainingCount() / roundsPerPass(data);
        if (hasLocalDefaults()) {
            return job(initial, data, scaling, family.localDefaults(manifest, examples, solvers()));
        }
        ModelFamily.Hyperparameters plain = family.defaults(manifest, examples, solvers());

        if (scaling == Scaling.OFF) {
            return job(initial, data, scaling, plain);
        }
        ModelFamily.Hyperparameters scaled = family.scaledDefaults(manifest, examples, solvers());
        // A given rate is that of standard Adam, and does not suit the outer optimiser.
        var standard = new Optimization(0, 0, scaled.optimization().eightBit());
        return job(
                initial,
                data,
                scaling,
                !settings.has(TrainOption.LEARNING_RATE)
                        ? fitted(scaled, plain, data)
                        : plain.withOptimization(standard));
    }

    /** New trees get the settings that suit the schedule. */
    public SavedModel withTreeSettings(SavedModel trees, ImportedData data) {
        return hasLocalDefaults() && !settings.has(TrainOption.FROM)
                ? TreesFamily.withLocalSettings(trees, data.trainingCount(), adaptiveTrees)
                : trees;
    }

    /** Another batch size keeps the examples per round, and the rounds reach every shard. */
    public TrainingJob job(
            SavedModel initial, ImportedData data, Scaling scaling, ModelFamily.Hyperparameters defaults) {
        ModelManifest manifest = initial.manifest();
        int batchSize = settings.find(TrainOption.BATCH).orElse(defaults.batch());
        settings.find(TrainOption.BATCH)
                .ifPresent(batch -> ModelFamily.named(manifest.family()).checkBatch(batch));
        int stepCount = settings.find(TrainOption.STEPS)
                .orElse(Math.min(Recipe.MAX_STEPS, (defaults.steps() * defaults.batch() + batchSize - 1) / batchSize));
        int roundCount = settings.find(TrainOption.ROUNDS).orElse(Math.max(roundsPerPass(data), defaults.rounds()));
        if (settings.has(TrainOption.EPOCHS)) {
            stepCount = stepsPerShard(data, batchSize);
            roundCount = settings.get(TrainOption.EPOCHS) * roundsPerPass(data);
            new OptionRules(settings)
                    .requireRange(TrainOption.EPOCHS, 1, ProjectTerms.MAX_ROUNDS / roundsPerPass(data));
        }

        TrainingPlan plan =
                plan(manifest, stepCount, batchSize, rateMicros(defaults)).withOptimization(defaults.optimization());
        TrainingJob.Mode mode = mode(scaling);
        boolean replaysAll = mode == TrainingJob.Mode.CHECKED
                || (double) stepCount * batchSize * manifest.costPerExample() < MIN_SAMPLED_COST;
        return new TrainingJob(
                initial,
                data,
                plan,
                roundCount,
                solvers(),
                settings.get(TrainOption.COORDINATORS),
                settings.find(TrainOption.SAMPLES)
                        .orElse(replaysAll ? 0 : defaultSamples(plan.toRecipe(), manifest.parameterCount())),
                !settings.has(TrainOption.NO_FORCED_ERRORS),
                settings.get(TrainOption.AGGREGATION),
                mode,
                !settings.has(TrainOption.ROUNDS) && !settings.has(TrainOption.EPOCHS),
                settings.find(TrainOption.PROPOSERS).map(count -> new TaskProposers(count, TASKS_PER_PROPOSER)));
    }

    /** The job with the family's rate and optimiser for its length. Runs that earlier releases started did not have this step. */
    public TrainingJob adapted(TrainingJob job) {
        if (job.mode() == TrainingJob.Mode.PLAIN || settings.has(TrainOption.LEARNING_RATE)) {
            return job;
        }
        TrainingPlan plan = job.plan();
        ModelFamily.Hyperparameters tuned =
                ModelFamily.named(job.initial().manifest().family()).forSchedule(job.hyperparameters(), solvers());
        return job.with(
                job.initial(),
                new TrainingPlan(
                        plan.model(),
                        plan.seed(),
                        plan.steps(),
                        plan.batch(),
                        tuned.learningRateMicros(),
                        plan.segmentSteps(),
                        tuned.optimization(),
                        List.of()));
    }

    /** With {@code --epochs} a round reads whole shards, so few epochs need more shards. */
    int minRoundsPerPass() {
        return settings.find(TrainOption.EPOCHS)
                .map(epochs -> (MIN_EPOCH_ROUNDS + epochs - 1) / epochs)
                .orElse(1);
    }

    private static int stepsPerShard(ImportedData data, int batch) {
        long steps = (data.trainingCount() - 1) / ((long) data.shards().size() * batch) + 1;
        if (steps > Recipe.MAX_STEPS) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--epochs needs " + steps + " steps in a round, and the limit is " + Recipe.MAX_STEPS,
                    "raise --batch or --solvers");
        }
        return (int) steps;
    }

    /** Trees are appended and replayed in full (LEARN-14), and their vector is sized for the schedule. */
    private TrainingJob treeJob(
            SavedModel initial, ImportedData data, Scaling scaling, ModelFamily.Hyperparameters defaults) {
        long shardRows = (data.trainingCount() - 1) / data.shards().size() + 1;
        BoostedFamily.requireRows(BoostedFamily.shapeOf(initial.manifest()).orElseThrow(), shardRows);
        int steps = settings.find(TrainOption.STEPS).orElse(defaults.steps());
        var schedule = new BoostingSchedule(initial, solvers(), steps);
        int wanted = Math.max(roundsPerPass(data), defaults.rounds());
        int roundCount = settings.find(TrainOption.ROUNDS).orElse(Math.max(1, Math.min(wanted, schedule.maxRounds())));
        SavedModel sized = schedule.withRoomFor(roundCount);
        var plan = new TrainingPlan(
                sized.manifest(),
                seed(),
                steps,
                defaults.batch(),
                rateMicros(defaults),
                schedule.segmentSteps(shardRows));
        return new TrainingJob(
                sized,
                data,
                plan,
                roundCount,
                solvers(),
                settings.get(TrainOption.COORDINATORS),
                0,
                !settings.has(TrainOption.NO_FORCED_ERRORS),
                Aggregation.APPEND,
                mode(scaling),
                !settings.has(TrainOption.ROUNDS),
                Optional.empty());
    }

    private int rateMicros(ModelFamily.Hyperparameters defaults) {
        return settings.find(TrainOption.LEARNING_RATE)
                .map(rate -> (int) Math.round(rate * Recipe.MICROS))
                .orElse(defaults.learningRateMicros());
    }

    public TrainingPlan plan(ModelManifest manifest, int steps, int batch, int rateMicros) {
        int segmentSteps = Sampling.segmentSteps(steps, batch * manifest.costPerExample(), manifest.parameterCount());
        return new TrainingPlan(manifest, seed(), steps, batch, rateMicros, segmentSteps);
    }

    /**
     * An outer optimiser divides the plain schedule's work into more rounds. If a flag fixes either rounds or steps, the other keeps
     * its plain default, so that the same command does the same work with every optimiser.
     */
    private ModelFamily.Hyperparameters fitted(
            ModelFamily.Hyperparameters scaled, ModelFamily.Hyperparameters plain, ImportedData data) {
        ModelFamily.Hyperparameters schedule =
                settings.has(TrainOption.ROUNDS) || settings.has(TrainOption.STEPS) ? plain : scaled;
        int covering = schedule.rounds() * Math.max(roundsPerPass(data), plain.rounds()) / plain.rounds();
        return new ModelFamily.Hyperparameters(
                Math.min(ProjectTerms.MAX_ROUNDS, covering),
                schedule.steps(),
                scaled.batch(),
                scaled.learningRateMicros(),
                schedule.segmentSteps(),
                scaled.optimization());
    }

    /** The rounds after which every shard has been trained on. */
    public int roundsPerPass(ImportedData data) {
        return (data.shards().size() - 1) / solvers() + 1;
    }

    private TrainingJob.Mode mode(Scaling scaling) {
        if (scaling == Scaling.OFF) {
            return TrainingJob.Mode.PLAIN;
        }
        return settings.has(TrainOption.SAMPLES) || settings.has(TrainOption.COURT)
                ? TrainingJob.Mode.REPLAYED
                : TrainingJob.Mode.CHECKED;
    }

    /** Full replay if the samples of so large a model would not fit a blob. */
    private static int defaultSamples(Recipe recipe, int parameters) {
        int usual = Sampling.defaultSamples(recipe);
        return OpenedTrace.fitsBlob(recipe.segments(), usual, parameters) ? usual : 0;
    }
}
