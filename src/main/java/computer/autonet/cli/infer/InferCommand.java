package computer.autonet.cli.infer;

import computer.autonet.api.report.PredictionReports;
import computer.autonet.cli.project.ModelCommands;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.RowDetails;
import computer.autonet.service.predict.Samples;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code autonet infer}: runs a published model on the user's inputs. */
@Command(
        name = "infer",
        mixinStandardHelpOptions = true,
        description = "Run a model over a file: on many providers at once, or on a gateway for free.",
        footer = {
            "Example: autonet infer --project HEX --input digits:0-9",
            "         autonet infer --model OWNER/NAME --input texts.csv --out vectors.csv --budget 5",
            "         autonet infer --model OWNER/NAME --prompt 'Capital of France?' --budget 1",
            "         autonet infer --market HEX --input new.csv --budget 1 --check 10%% --as alice",
            "Inputs are those of predict. The built-in networks take images, or rows of pixel values from 0 to 1."
        })
public final class InferCommand implements Callable<Integer> {
    /** A program that runs the command with its own files, and gets its progress. */
    public interface Caller {
        Path path(String input);

        void progress(String line);
    }

    private final CliContext equipment;
    private final boolean hasCaller;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    PredictionOptions options = new PredictionOptions();

    @Mixin
    PurchaseFlags purchase;

    @Option(names = "--project", paramLabel = "ID", description = "The project whose model the gateway runs for free.")
    String project = "";

    @Option(
            names = "--round",
            paramLabel = "N",
            defaultValue = "0",
            description = "The model's round; 0, the default, is the project's result.")
    int round;

    @Option(
            names = "--input",
            paramLabel = "FILE|-|SET:INDEX",
            description =
                    "A table, OpenAI batch lines, an image, a Markdown file, or a folder of images or documents; for a built-in network also images of digits, fashion or an IDX folder by index.")
    String input = "";

    public InferCommand(CliContext equipment) {
        this(equipment, Optional.empty());
    }

    public InferCommand(CliContext equipment, Optional<Caller> caller) {
        this.equipment = equipment;
        hasCaller = caller.isPresent();
        purchase = new PurchaseFlags(equipment, caller);
    }

    @Override
    public Integer call() {
        var flags = new GivenFlags(output.command);
        flags.onlyWith("--input", "--keep", "--probabilities");
        if (!hasCaller) {
            Samples.requireExists(input, equipment.images());
        }
        if (purchase.buys(flags)) {
            purchase.run(new PurchaseFlags.Invocation(gateway, output, round, input, options, this::readBuiltIn));
            return 0;
        }
        if (project.isEmpty() || input.isEmpty()) {
            throw new ParameterException(
                    output.command.commandLine(), "give --input with --project, --model or --market");
        }
        try (Session session = gateway.open(equipment.connector())) {
            RemoteModel remote = RemoteModel.find(session, project, round);
            ModelCommands.warnUnlessFinal(remote.model(), output);
            predict(remote, ModelCommands.report(remote.model()));
        }
        return 0;
    }

    private void predict(RemoteModel remote, Report report) {
        ModelDefinition definition = RemoteModel.definition(remote.model());
        PredictionOutput destination = options.output(output.json());
        if (definition instanceof ModelManifest manifest) {
            PredictionOutput.Delivered delivered = FileInference.stream(
                    remote.predictor(manifest),
                    RowDetails.NONE,
                    options.file(Path.of(input)),
                    destination,
                    output::progress);
            output.print(PredictionReports.add(report, delivered, destination), destination.out());
        } else {
            Samples samples = readBuiltIn((ModelSpec) definition);
            output.print(PredictionReports.add(report, samples, remote.predict(samples), destination));
        }
    }

    private Samples readBuiltIn(ModelSpec model) {
        if (options.anyGiven()) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--out, --keep, --text, --decimal and --date-order do not apply to a built-in network",
                    "leave them out; --json gives a result for programs");
        }
        return Samples.read(input, options::file, equipment.images(), model, output::progress);
    }
}
