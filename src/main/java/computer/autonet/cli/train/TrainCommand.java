package computer.autonet.cli.train;

import computer.autonet.api.Autonet;
import computer.autonet.api.Progress;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.progress.TrainingScreen;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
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
    "--task",
    "--rounds",
    "--epochs",
    "--search",
    "--from",
    "--seed",
    "--threads",
    "--estimate",
    "--resume"
})
public final class TrainCommand implements Callable<Integer>, LocalByDefault {

    private CommandSpec spec = CommandSpec.create();

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @CommandLine.Parameters(
            arity = "0..1",
            paramLabel = "DATA",
            description =
                    "A table (CSV, TSV, JSON Lines, xlsx or Parquet), a text file, a folder of images by class or of IDX files, or an archive of these.")
    @Nullable
    Path data;

    @Spec
    void declareFlags(CommandSpec command) {
        spec = command;
        TrainFlags.addTo(command, TrainOption.flags());
    }

    private TrainSettings given() {
        return TrainFlags.given(spec, TrainOption.flags());
    }

    @Override
    public Integer call() {
        String meanwhile = isGiven("--bounty")
                ? ". A funded bounty waits for your test rows meanwhile"
                : ". A funded project keeps running meanwhile, until project close cancels it";
        String advice = isRemote() && !isGiven("--federation") ? meanwhile : "";
        return TrainingScreen.show(output, advice, this::run);
    }

    /** The options that the parsed flags stand for. A flag that was not typed stays unset. */
    public TrainOptions options() {
        TrainSettings given = given();
        TrainOptions options = data == null ? TrainOptions.withoutData() : TrainOptions.of(data);
        for (TrainOption<?> option : given.given()) {
            if (!TrainOption.CALLS.contains(option)) {
                options = options.option(option.flag(), given.get(option));
            }
        }
        options = options.keystore(new FlagKeyring(keystore));
        if (!usesNetwork() || !hasGateway()) {
            return options;
        }
        TrainOptions remote = keystore.identity(given.find(TrainOption.AS).orElse(null))
                .map(options::as)
                .orElse(options)
                .gateway(network(gateway));
        return gateway.gateway
                .court()
                .filter(court -> given.has(TrainOption.BUY_FEATURES) && !given.has(TrainOption.COURT))
                .map(court -> remote.court(court.toString()))
                .orElse(remote);
    }

    /** The network that these flags name. */
    public static RemoteNetwork network(GatewayOptions flags) {
        return new FlagNetwork(flags);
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
        TrainSettings given = given();
        boolean estimate = given.has(TrainOption.ESTIMATE);
        if (given.has(TrainOption.DRY_RUN)) {
            return Autonet.dryRun(options(), withHint).json();
        }
        // A detached search is refused, so there is nothing to estimate.
        if (given.has(TrainOption.DETACH) && (!estimate || given.isSearch())) {
            return Autonet.submit(options(), withHint).json();
        }
        return estimate
                ? Autonet.estimate(options(), withHint).json()
                : Autonet.train(options(), withHint).json();
    }

    private String resumeCommand(String project) {

        var flags = new ArrayList<>(List.of(
                "--profile", "--gateway", "--ca", "--client-certificate", "--test", "--probe", "--out", "--data-dir"));
        if (isGiven("--confidential") || isGiven("--bounty")) {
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

    private boolean isGiven(String flag) {
        return spec.commandLine().getParseResult().hasMatchedOption(flag);
    }

    @Override
    public boolean usesNetwork() {
        return isRemote() || isGiven("--federation");
    }

    /** Neither AUTONET_GATEWAY alone nor a profile that is not typed sends data to a network (INVITE-12). */
    private boolean isRemote() {
        return isGiven("--gateway")
                || ProfileOption.isNamed(spec)
                || TrainSettings.NETWORK_ONLY.stream()
                        .map(TrainOption::flag)
                        .filter(flag -> !flag.equals("--resume"))
                        .anyMatch(this::isGiven)
                || (isGiven("--resume")
                        && !TrainSettings.namesFolder(
                                spec.findOption("--resume").getValue()));
    }

    private boolean hasGateway() {
        return isGiven("--gateway")
                || ProfileOption.isNamed(spec)
                || ProfileOption.variable("AUTONET_GATEWAY").isPresent();
    }
}
