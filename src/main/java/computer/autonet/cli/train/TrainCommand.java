package computer.autonet.cli.train;

import computer.autonet.api.Autonet;
import computer.autonet.api.Progress;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.progress.TrainingScreen;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingEngine;
import computer.autonet.terminal.CommonOptions;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.profile.ProfileOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code autonet train}: trains a model on the user's data, on an embedded network or through a gateway. */
@Command(
        name = "train",
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        description = {
            "Train a model on your own table, text or images.",
            "Without --gateway or --profile it runs every role itself, and no data leaves the machine.",
            "After an interruption, the same command continues."
        },
        footer = {
            "Example: autonet train examples/penguins.csv --label species --model auto --out model",
            "         autonet train train.csv --text text --label category --model auto --out intents",
            "         autonet train corpus.txt --model HuggingFaceTB/SmolLM2-135M-Instruct --out tuned",
            "         autonet train --environment examples/minimum.lua --model OWNER/NAME --out tuned",
            "         autonet train photos/ --model auto --out photos-model",
            "         autonet train data.csv --label y --search 16 --estimate",
            "         autonet train rows.csv --federation study.conf --gateway HOST:PORT --as clinic",
            "         autonet train data.csv --label y --profile alice --budget 500 --publish-data",
            "         autonet train test.csv --label y --profile alice --bounty 1000 --publish-data"
        })
@CommonOptions({
    "--label",
    "--model",
    "--out",
    "--test",
    "--text",
    "--ignore",
    "--rounds",
    "--search",
    "--from",
    "--estimate"
})
public final class TrainCommand implements Callable<Integer>, LocalByDefault {

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    ReadingFlags reading = new ReadingFlags();

    @Mixin
    WeightFlags weight = new WeightFlags();

    @Mixin
    SplitFlags splitting = new SplitFlags();

    @Mixin
    RecipeFlags recipe = new RecipeFlags();

    @Mixin
    NetworkFlags network = new NetworkFlags();

    @Mixin
    FederationFlags federation = new FederationFlags();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @CommandLine.Parameters(
            arity = "0..1",
            paramLabel = "DATA",
            description =
                    "A table (CSV, TSV, JSON Lines, xlsx or Parquet), a text file, a folder with one folder of images per class, a folder of IDX files, or an archive of these.")
    @Nullable
    Path data;

    @Option(
            names = "--test",
            paramLabel = "DATA",
            description =
                    "Measure the final model on this data, which is never uploaded. Default: the validation split.")
    @Nullable
    Path test;

    @Option(
            names = "--probe",
            paramLabel = "DATA",
            description =
                    "With --model conv-jepa or jepa: labelled images on which a linear classifier tests each round's embeddings. They are never uploaded.")
    @Nullable
    Path probe;

    @Option(names = "--out", paramLabel = "DIR", description = "The model folder to write (default: ${DEFAULT-VALUE}).")
    Path out = TrainSettings.DEFAULTS.get(TrainOption.OUT);

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Holds the embedded network's journal and the exported logs. Default: a folder in .autonet.")
    @Nullable
    Path dataDir;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads for training; the model does not depend on them. Default: one per core, at most 8.")
    int threads = TrainSettings.DEFAULTS.get(TrainOption.THREADS);

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, or opencl for LoRA on a GPU (experimental); both give the same model (default: ${DEFAULT-VALUE}).")
    TrainingEngine engine = TrainSettings.DEFAULTS.get(TrainOption.ENGINE);

    @Option(
            names = "--device",
            paramLabel = "N",
            description = "With --engine opencl: a number from device check. Default: the fastest exact device.")
    @Nullable
    Integer device;

    @Option(
            names = "--estimate",
            description =
                    "Only print the expected time here and on a network, the cost and the upload. Spends and uploads nothing.")
    boolean estimate;

    @Override
    public Integer call() {
        String meanwhile = network.bounty == null
                ? ". A funded project keeps running meanwhile, until project close cancels it"
                : ". A funded bounty waits for your test rows meanwhile";
        String advice = isRemote() && !federation.isGiven() ? meanwhile : "";
        return TrainingScreen.show(output, advice, this::run);
    }

    /** The options that the parsed flags stand for. */
    public TrainOptions options() {
        return FlagBinding.of(this);
    }

    /** The network that these flags name. */
    public static RemoteNetwork network(GatewayOptions flags) {
        return new FlagBinding.FlagNetwork(flags);
    }

    /** Runs the parsed command without printing, and returns its JSON result. An interrupt cancels it. */
    public String run(Consumer<Progress> listener) {
        Consumer<Progress> withHint = event -> {
            listener.accept(event);
            if (event instanceof Progress.Funded funded) {
                listener.accept(new Progress.Info("resume     " + resumeCommand(funded.project())));
                listener.accept(new Progress.Info("cancel     " + cancelCommand(funded.project())));
            }
        };
        if (federation.dryRun) {
            return Autonet.dryRun(options(), withHint).json();
        }
        // A detached search is refused, so there is nothing to estimate.
        if (network.detach && (!estimate || recipe.trials > 1)) {
            return Autonet.submit(options(), withHint).json();
        }
        return estimate
                ? Autonet.estimate(options(), withHint).json()
                : Autonet.train(options(), withHint).json();
    }

    private String resumeCommand(String project) {

        var flags = new ArrayList<>(List.of(
                "--profile", "--gateway", "--ca", "--client-certificate", "--test", "--probe", "--out", "--data-dir"));
        if (network.confidential || network.bounty != null) {
            flags.addAll(List.of("--as", "--keystore", "--password-file"));
        }
        return withGivenFlags("train --resume " + project, flags);
    }

    private String cancelCommand(String project) {
        return withGivenFlags(
                "project close " + project,
                List.of(
                        "--profile",
                        "--gateway",
                        "--ca",
                        "--client-certificate",
                        "--as",
                        "--keystore",
                        "--password-file"));
    }

    private String withGivenFlags(String words, List<String> flags) {
        var command = new StringBuilder(Program.called() + " " + words);
        for (String flag : flags) {
            if (isGiven(flag)) {
                command.append(' ')
                        .append(flag)
                        .append(' ')
                        .append(Program.word(
                                spec.findOption(flag).stringValues().get(0)));
            }
        }
        return command.toString();
    }

    boolean isGiven(String flag) {
        return spec.commandLine().getParseResult().hasMatchedOption(flag);
    }

    @Override
    public boolean usesNetwork() {
        return isRemote() || federation.isGiven();
    }

    /** Neither AUTONET_GATEWAY alone nor a profile that is not typed sends data to a network (INVITE-12). */
    private boolean isRemote() {
        return isGiven("--gateway")
                || ProfileOption.isNamed(spec)
                || TrainSettings.NETWORK_ONLY.stream().map(TrainOption::flag).filter(flag -> !flag.equals("--resume")).anyMatch(this::isGiven)
                || (network.resume != null && !TrainSettings.namesFolder(network.resume));
    }

    boolean hasGateway() {
        return isGiven("--gateway")
                || ProfileOption.isNamed(spec)
                || ProfileOption.variable("AUTONET_GATEWAY").isPresent();
    }
}
