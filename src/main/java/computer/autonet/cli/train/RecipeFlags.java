package computer.autonet.cli.train;

import computer.autonet.cli.project.SafeguardOptions;
import computer.autonet.cli.project.TrainingOptions;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.terminal.Topic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code train} that choose the model and how it is trained and checked. */
@Topic("Model and training")
final class RecipeFlags {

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
            names = "--beta",
            paramLabel = "BETA",
            description =
                    "With preference pairs: DPO's beta, up to 1. A higher one keeps the model closer to its start. Default: 0.1.")
    @Nullable
    Double beta;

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
            names = "--refit",
            description =
                    "Afterwards train again on this machine with the validation rows included, and save that model. The scores stay those of the first model.")
    boolean refit;

    @Option(
            names = "--class-weight",
            paramLabel = "MODE",
            description =
                    "balanced gives every class the same total weight, so that rare classes are found more often; none weights every example equally. Default: none, or that of the --from model.")
    @Nullable
    ClassWeighting classWeight;
}
