package computer.autonet.cli.train;

import computer.autonet.cli.training.SafeguardOptions;
import computer.autonet.engine.work.training.OpenedTrace;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.hub.PretrainedModel;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.service.settings.UserError;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    @Option(
            names = "--model",
            paramLabel = "NAME",
            description =
                    "mlp, cnn, an .onnx file, jepa (for unlabelled images), or a BERT-family encoder or Llama-family language model: its name on Hugging Face, or its folder. Default: mlp for a table, cnn for images, "
                            + PretrainedModel.DEFAULT + " for text.")
    @Nullable
    String model;

    @Option(
            names = "--lora",
            paramLabel = "RANK",
            description =
                    "Also train LoRA adapters of this rank. Default: 8 for a language model; an encoder stays frozen and only a head is trained.")
    int loraRank;

    @Option(
            names = "--from",
            paramLabel = "MODEL_DIR",
            description = "Continue from this model, with its preprocessing and labels.")
    @Nullable
    Path from;

    @Option(
            names = "--train",
            paramLabel = "PATTERN",
            split = ",",
            description = "With --model FILE.onnx: the tensors to train; * stands for any text. Default: all weights.")
    List<String> trainable = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of training and averaging. Default: chosen for the model.")
    @Nullable
    Integer rounds;

    @Option(
            names = "--steps",
            paramLabel = "N",
            description = "Steps of each solver in a round. Default: chosen for the amount of data.")
    @Nullable
    Integer steps;

    @Option(names = "--batch", paramLabel = "N", description = "Examples per step. Default: chosen for the model.")
    @Nullable
    Integer batch;

    @Option(
            names = "--learning-rate",
            paramLabel = "RATE",
            description =
                    "The first round's rate, such as 0.003; it falls from round to round. Default: chosen for the model.")
    @Nullable
    Double learningRate;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seeds the split, the initial weights and the order of examples (default: ${DEFAULT-VALUE}).")
    long seed = 1;

    @Option(
            names = "--solvers",
            paramLabel = "N",
            description = "Solvers that train in each round (default: ${DEFAULT-VALUE}).")
    int solvers = 3;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            description = "Coordinators that verify each round (default: ${DEFAULT-VALUE}).")
    int coordinators = 3;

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
        requireRange("--steps", steps, 1, Recipe.MAX_STEPS);
        requireRange("--batch", batch, 1, Recipe.MAX_BATCH);
        requireRange("--solvers", solvers, 1, MAX_PARTICIPANTS);
        requireRange("--coordinators", coordinators, MIN_COORDINATORS, MAX_PARTICIPANTS);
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

    ModelDesigner.Choice choice() {
        return new ModelDesigner.Choice(
                Optional.ofNullable(model), loraRank, Optional.ofNullable(from), seed, trainable);
    }

    /** Fills in the family's defaults. Another batch size keeps the examples per round, and the rounds reach every shard. */
    TrainingJob job(SavedModel initial, ImportedData data) {
        ModelManifest manifest = initial.manifest();
        int roundsPerPass = data.shards().size() / solvers;
        ModelFamily.Hyperparameters defaults =
                ModelFamily.named(manifest.family()).defaults(manifest, data.trainingCount() / roundsPerPass, solvers);
        int batchSize = Objects.requireNonNullElse(batch, defaults.batch());
        int stepCount = Objects.requireNonNullElse(
                steps, Math.min(Recipe.MAX_STEPS, (defaults.steps() * defaults.batch() + batchSize - 1) / batchSize));
        int rate =
                learningRate == null ? defaults.learningRateMicros() : (int) Math.round(learningRate * Recipe.MICROS);
        long stepCost = batchSize * manifest.costPerExample();
        int segmentSteps = Sampling.segmentSteps(stepCount, stepCost, manifest.parameterCount());
        var plan = new TrainingPlan(manifest, seed, stepCount, batchSize, rate, segmentSteps);
        boolean isShort = (double) stepCount * stepCost < MIN_SAMPLED_COST;
        return new TrainingJob(
                initial,
                data,
                plan,
                Objects.requireNonNullElse(rounds, Math.max(roundsPerPass, defaults.rounds())),
                solvers,
                coordinators,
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
