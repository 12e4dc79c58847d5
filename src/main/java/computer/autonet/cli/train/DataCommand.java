package computer.autonet.cli.train;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataSummary;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet data}: looks at training data without training on it. */
@Command(name = "data", mixinStandardHelpOptions = true, description = "Inspect training data.")
public final class DataCommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: inspect");
    }

    @Command(
            name = "inspect",
            mixinStandardHelpOptions = true,
            description = "Check a table or an image folder, and show how train will read it.",
            footer = "Example: autonet data inspect examples/penguins.csv --label species")
    int inspect(
            @Mixin OutputOptions output,
            @Mixin ReadingFlags reading,
            @Parameters(
                            paramLabel = "PATH",
                            description = "A CSV, TSV or JSON Lines file, or a folder of images or IDX files.")
                    Path path) {
        try (var importer = new DataImporter(reading.options(), output::progress)) {
            DataSummary summary = importer.inspect(path);
            List<Report> columns = summary.columns().stream()
                    .map(column -> new Report()
                            .with("name", column.name())
                            .with("role", column.role())
                            .with("detail", column.detail()))
                    .toList();
            output.print(new Report().with("data", summary.overview()).with("columns", columns));
        }
        return 0;
    }
}
