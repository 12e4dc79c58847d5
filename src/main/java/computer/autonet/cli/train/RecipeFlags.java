package computer.autonet.cli.train;

import computer.autonet.cli.training.SafeguardOptions;
import computer.autonet.cli.training.TrainingOptions;
import computer.autonet.engine.work.training.OpenedTrace;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.service.settings.UserError;
import computer.autonet.terminal.Topic;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code train} that choose the model and how it is trained and checked. */
@Topic("Model and training")
final class RecipeFlags {
    private static final int MAX_PARTICIPANTS = 64;
    /** The constitution forbids smaller committees. */
    private static final int MIN_COORDINATORS = 3;
    /** Forward multiply-adds of a training that takes about a second. Sampling a shorter one saves nothing worth its risk. */
    private static final double MIN_SAMPLED_COST = 2e9;

    @Mixin
    SafeguardOptions safeguards = new SafeguardOptions();

    @Mixin
    TrainingOptions training = new TrainingOptions();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of training and averaging. Default: chosen for the model.")
    @Nullable
    Integer rounds;

    @Option(
            names = "--learning-rate",
            paramLabel = "RATE",
            description =
                    "The first round's rate, such as 0.003; it falls from round to round. Default: chosen for the model.")
    @Nullable
    Double learningRate;

    @Option(
            names = "--samples",
            paramLabel = "N",
            description =
                    "Segments of each training that coordinators replay; 0 replays all. Default: 2, or all of a short training.")
    @Nullable
    Integer samples;

    /** Refuses numbers out of range before any data is read. */
    void check() {
        requireRange("--rounds", rounds, 1, ProjectTerms.MAX_ROUNDS);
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

    static void requireRange(String flag, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new UserError("FLAG_INVALID", flag + " " + value + " is out of range", "give " + min + " to " + max);
        }
    }

    /** Fills in the family's defaults. Another batch size keeps the examples per round, and the rounds reach every shard. */
    TrainingJob job(SavedModel initial, ImportedData data) {
        ModelManifest manifest = initial.manifest();
        int roundsPerPass = data.shards().size() / training.solvers;
        ModelFamily.Hyperparameters defaults = ModelFamily.named(manifest.family())
                .defaults(manifest, data.trainingCount() / roundsPerPass, training.solvers);
        int batchSize = Objects.requireNonNullElse(training.batch, defaults.batch());
        int stepCount = Objects.requireNonNullElse(
                training.steps,
                Math.min(Recipe.MAX_STEPS, (defaults.steps() * defaults.batch() + batchSize - 1) / batchSize));
        int rate =
                learningRate == null ? defaults.learningRateMicros() : (int) Math.round(learningRate * Recipe.MICROS);
        long stepCost = batchSize * manifest.costPerExample();
        int segmentSteps = Sampling.segmentSteps(stepCount, stepCost, manifest.parameterCount());
        var plan = new TrainingPlan(manifest, training.seed, stepCount, batchSize, rate, segmentSteps);
        boolean isShort = (double) stepCount * stepCost < MIN_SAMPLED_COST;
        return new TrainingJob(
                initial,
                data,
                plan,
                Objects.requireNonNullElse(rounds, Math.max(roundsPerPass, defaults.rounds())),
                training.solvers,
                training.coordinators,
                Objects.requireNonNullElse(
                        samples, isShort ? 0 : defaultSamples(plan.toRecipe(), manifest.parameterCount())),
                safeguards.forcedErrors(),
                safeguards.aggregation());
    }

    /** Full replay if the samples of so large a model would not fit a blob. */
    private static int defaultSamples(Recipe recipe, int parameters) {
        int usual = Sampling.defaultSamples(recipe);
        return OpenedTrace.fitsBlob(recipe.segments(), usual, parameters) ? usual : 0;
    }
}
