package computer.autonet.cli.train;

import computer.autonet.cli.project.SafeguardOptions;
import computer.autonet.cli.project.TrainingOptions;
import computer.autonet.engine.work.training.OpenedTrace;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.ClassWeights;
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
import computer.autonet.support.UserError;
import computer.autonet.terminal.Topic;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The flags of {@code train} that choose the model and how it is trained and checked. */
@Topic("Model and training")
final class RecipeFlags {
    private static final int MAX_PARTICIPANTS = 64;
    /** The constitution forbids smaller committees. */
    static final int MIN_COORDINATORS = 3;
    /** Forward multiply-adds of a training that takes about a second. Sampling a shorter one saves nothing worth its risk. */
    private static final double MIN_SAMPLED_COST = 2e9;

    /** Solvers' updates drift apart unless they are averaged a few times. */
    private static final int MIN_EPOCH_ROUNDS = 3;

    /** The kind of terms that a job gets. */
    enum Scaling {
        /** For a network before rules version 3, or a run that began on one. */
        OFF,
        ON
    }

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    SafeguardOptions safeguards = new SafeguardOptions();

    @Mixin
    TrainingOptions training = new TrainingOptions();

    @Mixin
    EnvironmentFlags rewards = new EnvironmentFlags();

    @Option(
            names = "--name",
            paramLabel = "TEXT",
            description = "The project's public name in the console and in project list, up to 60 characters.")
    @Nullable
    String name;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description =
                    "Run exactly this many rounds of training and averaging. Default: a limit chosen for the model; training stops sooner if the validation loss no longer improves.")
    @Nullable
    Integer rounds;

    @Option(
            names = "--epochs",
            paramLabel = "N",
            description =
                    "Read every training example this many times, in at least 3 rounds. Replaces --rounds and --steps.")
    @Nullable
    Integer epochs;

    @Option(
            names = "--learning-rate",
            paramLabel = "RATE",
            description =
                    "The first round's rate, such as 0.003; it falls from round to round, except for trees. Turns the outer optimiser off. Default: chosen for the model.")
    @Nullable
    Double learningRate;

    @Option(
            names = "--samples",
            paramLabel = "N",
            description =
                    "Have coordinators replay this many segments of each training; 0 replays all. Default: a checker repeats each training while the next round runs.")
    @Nullable
    Integer samples;

    @Option(
            names = "--search",
            paramLabel = "N",
            description =
                    "Try N combinations of model and settings side by side, drop the weaker ones early, and save the best. Options that you give stay fixed.")
    int trials = 1;

    @Option(
            names = "--class-weight",
            paramLabel = "MODE",
            description =
                    "balanced gives every class the same total weight, so that rare classes are found more often; none weights every example equally. Default: none, or that of the --from model.")
    @Nullable
    ClassWeighting classWeight;

    /** Refuses numbers out of range before any data is read. */
    void check() {
        var unused = title();
        requireRange("--search", trials, 1, SearchSpace.MAX_TRIALS);
        requireRange("--rounds", rounds, 1, ProjectTerms.MAX_ROUNDS);
        requireRange("--epochs", epochs, 1, ProjectTerms.MAX_ROUNDS);
        if (epochs != null && (rounds != null || training.steps != null || trials > 1)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--epochs sets the rounds and steps of one training",
                    "leave out either --epochs, or --rounds, --steps and --search");
        }
        requireRange("--steps", training.steps, 1, Recipe.MAX_STEPS);
        requireRange("--batch", training.batch, 1, Recipe.MAX_BATCH);
        requireRange("--solvers", training.solvers, 1, MAX_PARTICIPANTS);
        requireRange("--coordinators", training.coordinators, MIN_COORDINATORS, MAX_PARTICIPANTS);
        requireRange("--samples", samples, 0, ProjectTerms.MAX_SAMPLES);
        if (learningRate != null && !(learningRate >= 1.0 / Recipe.MICROS && learningRate <= 1)) {
            throw new UserError(
                    "FLAG_INVALID", "--learning-rate " + learningRate + " is out of range", "give 0.000001 to 1");
        }
    }

    Optional<String> title() {
        return Optional.ofNullable(name).map(ProjectTitle::checked);
    }

    ModelSelection selection(Scaling scaling, Consumer<String> progress) {
        return new ModelSelection(
                training.choice(),
                FamilyOption.given(spec.commandLine().getParseResult()),
                scaling == Scaling.ON ? ModelSelection.ProjectKind.OWNER_DATA : ModelSelection.ProjectKind.OLDER_RULES,
                progress);
    }

    static void requireRange(String flag, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new UserError("FLAG_INVALID", flag + " " + value + " is out of range", "give " + min + " to " + max);
        }
    }

    /** Applies {@code --class-weight} to initial models. Without it, a balanced model from {@code --from} is balanced for the new data. */
    UnaryOperator<SavedModel> weighting(SavedModel initial, ImportedData data) {
        ClassWeighting inherited =
                ClassWeights.of(initial.manifest()).isBalanced() ? ClassWeighting.BALANCED : ClassWeighting.NONE;
        return Objects.requireNonNullElse(classWeight, inherited).forData(data);
    }

    /** Fills in the family's defaults. */
    TrainingJob job(SavedModel initial, ImportedData data, Scaling scaling) {
        ModelManifest manifest = initial.manifest();
        ModelFamily family = ModelFamily.named(manifest.family());
        if (family instanceof BoostedFamily) {
            return treeJob(initial, data, scaling, family.defaults(manifest, data.trainingCount(), training.solvers));
        }
        long examples = data.trainingCount() / roundsPerPass(data);
        ModelFamily.Hyperparameters plain = family.defaults(manifest, examples, training.solvers);

        if (scaling == Scaling.OFF) {
            return job(initial, data, scaling, plain);
        }
        ModelFamily.Hyperparameters scaled = family.scaledDefaults(manifest, examples, training.solvers);
        // A given rate is that of standard Adam, and does not suit the outer optimiser.
        var standard = new Optimization(0, 0, scaled.optimization().eightBit());
        return job(
                initial,
                data,
                scaling,
                learningRate == null ? fitted(scaled, plain, data) : plain.withOptimization(standard));
    }

    /** Another batch size keeps the examples per round, and the rounds reach every shard. */
    TrainingJob job(SavedModel initial, ImportedData data, Scaling scaling, ModelFamily.Hyperparameters defaults) {
        ModelManifest manifest = initial.manifest();
        int batchSize = Objects.requireNonNullElse(training.batch, defaults.batch());
        int stepCount = Objects.requireNonNullElse(
                training.steps,
                Math.min(Recipe.MAX_STEPS, (defaults.steps() * defaults.batch() + batchSize - 1) / batchSize));
        int roundCount = Objects.requireNonNullElse(rounds, Math.max(roundsPerPass(data), defaults.rounds()));
        if (epochs != null) {
            stepCount = stepsPerShard(data, batchSize);
            roundCount = epochs * roundsPerPass(data);
            requireRange("--epochs", epochs, 1, ProjectTerms.MAX_ROUNDS / roundsPerPass(data));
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
                training.solvers,
                training.coordinators,
                Objects.requireNonNullElse(
                        samples, replaysAll ? 0 : defaultSamples(plan.toRecipe(), manifest.parameterCount())),
                safeguards.forcedErrors(),
                safeguards.aggregation(),
                mode,
                rounds == null && epochs == null,
                rewards.taskProposers());
    }

    /** With {@code --epochs} a round reads whole shards, so few epochs need more shards. */
    int minRoundsPerPass() {
        return epochs == null ? 1 : (MIN_EPOCH_ROUNDS + epochs - 1) / epochs;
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
        int steps = Objects.requireNonNullElse(training.steps, defaults.steps());
        var schedule = new BoostingSchedule(initial, training.solvers, steps);
        int wanted = Math.max(roundsPerPass(data), defaults.rounds());
        int roundCount = Objects.requireNonNullElse(rounds, Math.max(1, Math.min(wanted, schedule.maxRounds())));
        SavedModel sized = schedule.withRoomFor(roundCount);
        var plan = new TrainingPlan(
                sized.manifest(),
                training.seed,
                steps,
                defaults.batch(),
                rateMicros(defaults),
                schedule.segmentSteps(shardRows));
        return new TrainingJob(
                sized,
                data,
                plan,
                roundCount,
                training.solvers,
                training.coordinators,
                0,
                safeguards.forcedErrors(),
                Aggregation.APPEND,
                mode(scaling),
                rounds == null,
                Optional.empty());
    }

    private int rateMicros(ModelFamily.Hyperparameters defaults) {
        return learningRate == null ? defaults.learningRateMicros() : (int) Math.round(learningRate * Recipe.MICROS);
    }

    TrainingPlan plan(ModelManifest manifest, int steps, int batch, int rateMicros) {
        int segmentSteps = Sampling.segmentSteps(steps, batch * manifest.costPerExample(), manifest.parameterCount());
        return new TrainingPlan(manifest, training.seed, steps, batch, rateMicros, segmentSteps);
    }

    /**
     * An outer optimiser divides the plain schedule's work into more rounds. If a flag fixes either rounds or steps, the other keeps
     * its plain default, so that the same command does the same work with every optimiser.
     */
    private ModelFamily.Hyperparameters fitted(
            ModelFamily.Hyperparameters scaled, ModelFamily.Hyperparameters plain, ImportedData data) {
        ModelFamily.Hyperparameters schedule = rounds != null || training.steps != null ? plain : scaled;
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
    int roundsPerPass(ImportedData data) {
        return (data.shards().size() - 1) / training.solvers + 1;
    }

    private TrainingJob.Mode mode(Scaling scaling) {
        if (scaling == Scaling.OFF) {
            return TrainingJob.Mode.PLAIN;
        }
        return samples != null || safeguards.namesCourt() ? TrainingJob.Mode.REPLAYED : TrainingJob.Mode.CHECKED;
    }

    /** Full replay if the samples of so large a model would not fit a blob. */
    private static int defaultSamples(Recipe recipe, int parameters) {
        int usual = Sampling.defaultSamples(recipe);
        return OpenedTrace.fitsBlob(recipe.segments(), usual, parameters) ? usual : 0;
    }
}
