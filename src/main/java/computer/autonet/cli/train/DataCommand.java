package computer.autonet.cli.train;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataInspection;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet data}: looks at training data without training on it. */
@Command(name = "data", mixinStandardHelpOptions = true, description = "Inspect training data.")
public final class DataCommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    /** Gives {@code inspect} the flags with which {@code train} reads and splits data. */
    static final class WithReadingFlags implements IModelTransformer {
        static List<TrainOption<?>> options() {
            return TrainOption.flags().stream()
                    .filter(option -> option.help().topic() == TrainOption.Topic.READING
                            || option.help().topic() == TrainOption.Topic.VALIDATION)
                    .toList();
        }

        @Override
        public CommandSpec transform(CommandSpec command) {
            TrainFlags.addTo(command, options());
            return command;
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: inspect");
    }

    @Command(
            name = "inspect",
            modelTransformer = WithReadingFlags.class,
            mixinStandardHelpOptions = true,
            description = "Check a table, a corpus or an image folder, and show how train will read and split it.",
            footer = "Example: autonet data inspect examples/penguins.csv --label species")
    int inspect(
            @Mixin OutputOptions output,
            @Option(
                            names = "--test",
                            paramLabel = "DATA",
                            description = "Also check this test data, and look for its rows in PATH.")
                    @Nullable
                    Path test,
            @Option(
                            names = "--model",
                            paramLabel = "NAME",
                            description =
                                    "Read the data for this model, as train does. Default: count words in place of tokens.")
                    @Nullable
                    String model,
            @Option(
                            names = "--seed",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Seeds the split (default: ${DEFAULT-VALUE}).")
                    long seed,
            @Parameters(
                            paramLabel = "PATH",
                            description = "A table, a text file, a folder of images or IDX files, or a zip of these.")
                    Path path) {
        TrainSettings given = TrainFlags.given(output.command, WithReadingFlags.options());
        try (var importer = new DataImporter(given.reading(), given.splitting(), output::progress)) {
            var choice = new ModelDesigner.Choice(Optional.ofNullable(model), 0, Optional.empty(), seed, List.of());
            DataInspection inspection = importer.withSplit(
                    importer.splitting(),
                    given.get(TrainOption.SPLIT),
                    reader -> model == null
                            ? reader.inspect(path, Optional.ofNullable(test), seed)
                            : reader.inspect(
                                    new ModelSelection(
                                                    choice,
                                                    Set.of(),
                                                    ModelSelection.ProjectKind.OWNER_DATA,
                                                    output::progress)
                                            .analyze(reader, path),
                                    Optional.ofNullable(test),
                                    seed));
            Report report = report(inspection);
            output.print(output.json() ? report.with("notes", importer.notes()) : report);
        }
        return 0;
    }

    private static Report report(DataInspection inspection) {
        List<Report> columns = inspection.summary().columns().stream()
                .map(column -> new Report()
                        .with("name", column.name())
                        .with("role", column.role())
                        .with("detail", column.detail()))
                .toList();
        Optional<ImportedData> split = inspection.split();
        return new Report()
                .with("data", inspection.summary().overview())
                .with("training examples", split.map(ImportedData::trainingCount))
                .with("validation examples", split.map(data -> data.validation().count()))
                .with("test examples", split.map(ImportedData::testCount).filter(count -> count > 0))
                .with("columns", columns);
    }
}
