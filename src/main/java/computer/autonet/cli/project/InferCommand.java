package computer.autonet.cli.project;

import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.serve.PredictionTable;
import computer.autonet.service.serve.RemoteModel;
import computer.autonet.service.serve.Samples;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import computer.autonet.v1.Prediction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code autonet infer}: runs a published model on the user's inputs. */
@Command(
        name = "infer",
        mixinStandardHelpOptions = true,
        description = "Run inputs through a project's published model, free of charge or at a market.",
        footer = {
            "Example: autonet infer --project HEX --input digits:0-9",
            "         autonet infer --project HEX --input images.csv",
            "         autonet infer --market HEX --input new.csv --budget 1 --check 10%% --as alice",
            "Inputs are those of predict. The built-in networks take images, or rows of pixel values from 0 to 1."
        })
public final class InferCommand implements Callable<Integer> {
    private final CliContext equipment;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    PredictionOptions options = new PredictionOptions();

    @Mixin
    InferenceSource source;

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
                    "A table, an image or a folder of images; for a built-in network also images of digits, fashion or an IDX folder by index.")
    String input = "";

    public InferCommand(CliContext equipment) {
        this(equipment, new InferenceSource.FreeOnly());
    }

    public InferCommand(CliContext equipment, InferenceSource source) {
        this.source = source;
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        new GivenFlags(output.command).onlyWith("--input", "--keep", "--probabilities");
        Samples.requireExists(input, equipment.images());
        OptionalInt status = source.run(new InferenceSource.Invocation(
                gateway, output, round, input.isEmpty() ? Optional.empty() : Optional.of(this::buy)));
        if (status.isPresent()) {
            return status.getAsInt();
        }
        if (project.isEmpty() || input.isEmpty()) {
            throw new ParameterException(output.command.commandLine(), "give --input with --project or --market");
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
        if (definition instanceof ModelManifest manifest) {
            options.run(remote.predictor(manifest), Path.of(input), report, output);
        } else {
            Samples samples = samples((ModelSpec) definition);
            output.print(withPredictions(report, samples, remote.predict(samples)));
        }
    }

    private void buy(RemoteModel remote, InferenceSource.Seller seller, Report report) {
        ModelDefinition definition = RemoteModel.definition(remote.model());
        if (definition instanceof ModelManifest manifest) {
            options.buy(remote.predictor(manifest), seller, Path.of(input), report, output);
            return;
        }
        Samples samples = samples((ModelSpec) definition);
        seller.requireAffordable(samples.values().size());
        List<Prediction> predictions = new ArrayList<>();
        try (var backup = new AnswerBackup(output)) {
            seller.buy(samples.values().stream().map(RemoteModel::sample).toList(), values -> {
                int label = TrainableModel.mostProbable(values);
                String header = predictions.isEmpty() ? "input,class,probability\n" : "";
                backup.add(header + predictions.size() + "," + label + "," + values[label] + "\n");
                predictions.add(Prediction.newBuilder()
                        .setLabel(label)
                        .addAllProbabilities(RemoteModel.sample(values).getValuesList())
                        .build());
            });
            output.print(withPredictions(report, samples, predictions));
            backup.delivered();
        }
    }

    /** The inputs of a built-in network. */
    private Samples samples(ModelSpec model) {
        if (options.anyGiven()) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--out, --keep, --text, --decimal and --date-order do not apply to a built-in network",
                    "leave them out; --json gives a result for programs");
        }
        return Samples.read(input, options::file, equipment.images(), model, output::progress);
    }

    private Report withPredictions(Report report, Samples samples, List<Prediction> predictions) {
        List<Report> rows = new ArrayList<>();
        int right = 0;
        for (int i = 0; i < predictions.size(); i++) {
            Prediction prediction = predictions.get(i);
            Report row = new Report()
                    .with("input", i)
                    .with("class", prediction.getLabel())
                    .with("probability", PredictionTable.rounded(prediction.getProbabilities(prediction.getLabel())));
            if (!samples.labels().isEmpty()) {
                row.with("truth", samples.labels().get(i));
                right += samples.labels().get(i) == prediction.getLabel() ? 1 : 0;
            }
            if (options.probabilities && !output.json) {
                for (int label = 0; label < prediction.getProbabilitiesCount(); label++) {
                    row.with(
                            PredictionTable.PROBABILITY_PREFIX + label,
                            PredictionTable.rounded(prediction.getProbabilities(label)));
                }
            }
            rows.add(output.json ? row.with("probabilities", (Object) prediction.getProbabilitiesList()) : row);
        }

        if (!samples.labels().isEmpty()) {
            report.with("right", right + " of " + rows.size());
        }
        return report.with("predictions", rows);
    }
}
