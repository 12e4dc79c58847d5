package computer.autonet.cli.train;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.ProgressTicker;
import computer.autonet.cli.progress.Screen;
import computer.autonet.cli.progress.Stopping;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.local.EmbeddedHost;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.ProfileOption;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
            "         autonet train data.csv --label y --profile alice --budget 500 --publish-data"
        })
public final class TrainCommand implements Callable<Integer>, LocalByDefault {
    private static final int INTERRUPTED = 130;
    private static final int MAX_THREADS = 64;
    private static final int MAX_DEFAULT_THREADS = 8;
    private static final List<String> NETWORK_ONLY = List.of(
            "--as",
            "--budget",
            "--member",
            "--confidential",
            "--detach",
            "--resume",
            "--phase-seconds",
            "--court",
            "--challenge-window",
            "--wait-for-workers");

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    ReadingFlags reading = new ReadingFlags();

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
                    "A text, CSV, TSV or JSON Lines file, a folder with one folder of images per class, or a folder of IDX files.")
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
                    "With --model jepa: labelled images on which a linear classifier tests each round's embeddings. They are never uploaded.")
    @Nullable
    Path probe;

    @Option(names = "--out", paramLabel = "DIR", description = "The model folder to write (default: ${DEFAULT-VALUE}).")
    Path out = Path.of("model");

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
    int threads = Math.min(MAX_DEFAULT_THREADS, Runtime.getRuntime().availableProcessors());

    @Option(
            names = "--estimate",
            description =
                    "Only print the expected time here and on a network, the cost and the upload. Spends and uploads nothing.")
    boolean estimate;

    @Override
    public Integer call() throws Exception {
        network.owner = keystore.identity(network.owner).orElse(null);
        check();
        System.setProperty("autonet.terminal.level", "ERROR");
        Screen screen = Screen.forCommand(output.json() ? System.err : System.out);
        PrintStream errors = System.err;
        try (var ticker = new ProgressTicker(screen, errors);
                var stopping = new Stopping(errors, () -> {
                    screen.close();
                    return "stopped; run the same command to continue"
                            + (isRemote() && !federation.isGiven() ? ". A funded project keeps running meanwhile" : "");
                })) {
            try (var importer = new DataImporter(reading.options(), splitting.options(), screen::note)) {
                var workflow = new TrainWorkflow(
                        screen,
                        importer,
                        DispatchingTrainer.withThreads(threads),
                        new TrainWorkflow.Locations(
                                out,
                                Optional.ofNullable(test),
                                Optional.ofNullable(dataDir),
                                Optional.ofNullable(probe)));
                Report result = federation.isGiven() ? federation.train(this, screen) : run(workflow);
                if (output.json()) {
                    output.print(federation.isGiven() ? result : result.with("notes", (Object) importer.notes()));
                }
                return 0;
            } catch (Exception e) { // Includes checked exceptions that Scala code throws undeclared.
                if (stopping.begun()) {
                    return INTERRUPTED;
                }
                throw e;
            } finally {
                screen.close();
            }
        }
    }

    private Report run(TrainWorkflow workflow) throws IOException, InterruptedException {
        if (network.resume != null) {
            try (Session session = gateway.open(new GrpcConnector())) {
                return workflow.resume(session, session.process(Kind.PROJECT, network.resume), this::reader);
            }
        }
        if (!isRemote() && !estimate) {
            EmbeddedHost.preload();
            return workflow.embedded(source(), recipe);
        }
        var keyFiles = new Pkcs12KeyFiles();
        List<Identity> members = network.members.stream()
                .map(member -> new Identity(keystore.owner(keyFiles, member)))
                .distinct()
                .sorted()
                .toList();
        var training = new NetworkTraining(workflow, source(), recipe, network, members);
        if (!estimate) {
            SigningKey owner = keystore.signer(keyFiles, Objects.requireNonNull(network.owner));
            try (Session session = gateway.open(new GrpcConnector())) {
                return training.run(session, owner, this::resumeCommand);
            }
        }
        if (!isRemote() || !hasGateway()) {
            return training.estimate(Optional.empty());
        }
        try (Session session = gateway.open(new GrpcConnector())) {
            return training.estimate(Optional.of(session));
        }
    }

    private Optional<SigningKey> reader() {
        return Optional.ofNullable(network.owner).map(name -> keystore.signer(new Pkcs12KeyFiles(), name));
    }

    private String resumeCommand(ProcessId project) {
        var command = new StringBuilder(Program.called() + " train --resume " + project);
        var flags = new ArrayList<>(
                List.of("--profile", "--gateway", "--ca", "--client-certificate", "--test", "--probe", "--out"));
        if (network.confidential) {
            flags.addAll(List.of("--as", "--keystore", "--password-file"));
        }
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

    private Path source() {
        return Objects.requireNonNull(recipe.rewards.source(data));
    }

    private boolean isGiven(String flag) {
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
                || NETWORK_ONLY.stream().anyMatch(this::isGiven);
    }

    private boolean hasGateway() {
        return isGiven("--gateway")
                || ProfileOption.isNamed(spec)
                || ProfileOption.variable("AUTONET_GATEWAY").isPresent();
    }

    private void check() {
        if (federation.isGiven()) {
            FederationFlags.check(
                    spec.commandLine().getParseResult(), data != null, hasGateway(), network.owner != null);
            RecipeFlags.requireRange("--threads", threads, 1, MAX_THREADS);
            ModelFolder.requireWritable(out);
            return;
        }
        if (network.detach && recipe.trials > 1) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--search needs this command to choose and fund the trials that go on",
                    "leave out --detach; after Ctrl-C the trials wait, and the same command continues");
        }
        if (recipe.rewards.source(data) == null && network.resume == null) {
            throw new UserError(
                    "DATA_MISSING",
                    "no training data is named",
                    "give a file or folder, as in train examples/penguins.csv --label species");
        }
        if (network.resume == null) {
            network.checkConfidential();
        }
        if (isRemote() && !hasGateway() && !estimate) {
            throw new UserError(
                    "FLAG_INVALID",
                    NETWORK_ONLY.stream().filter(this::isGiven).findFirst().orElseThrow() + " needs a network",
                    "add --gateway HOST:PORT or --profile NAME; a local run needs no such flag, and continues when its command is repeated");
        }
        if (network.resume != null) {
            boolean changesProject = data != null
                    || estimate
                    || network.detach
                    || network.budget != null
                    || !network.members.isEmpty()
                    || network.confidential
                    || network.phaseSeconds != null
                    || Stream.of(new RecipeFlags(), new SplitFlags())
                            .flatMap(flags -> CommandSpec.forAnnotatedObject(flags).options().stream())
                            .anyMatch(option -> isGiven(option.longestName()));
            if (changesProject) {
                throw new UserError(
                        "FLAG_INVALID",
                        "--resume follows a project whose data and options are fixed",
                        "give only --gateway, --profile, --as, --out, --test and --probe with it");
            }
        } else if (isRemote() && !estimate) {
            network.checkNewProject();
        }
        if (network.publishData && !isRemote() && !estimate) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--publish-data has no effect on a local run",
                    "add --gateway HOST:PORT or --profile NAME, or remove it");
        }
        recipe.check();
        recipe.rewards.check(spec.commandLine().getParseResult(), data != null);
        RecipeFlags.requireRange("--threads", threads, 1, MAX_THREADS);
        if (!network.detach && !estimate) {
            ModelFolder.requireWritable(out);
        }
    }
}
