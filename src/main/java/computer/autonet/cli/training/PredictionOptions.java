package computer.autonet.cli.training;

import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.serve.Predictor;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags and the output that {@code predict} and {@code infer} share. */
public final class PredictionOptions {
    /** Printed results are held in memory; {@code --out} streams. */
    private static final int MAX_PRINTED_ROWS = 100_000;

    private static final int MAX_PRINTED_PROBABILITIES = 10_000_000;

    enum Mark {
        POINT,
        COMMA
    }

    enum Order {
        DMY,
        MDY,
        YMD
    }

    @Option(
            names = "--text",
            paramLabel = "COLUMN",
            description = "The text column, if its name differs from that in the training data.")
    @Nullable
    String text;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description = "The decimal mark: point or comma. Default: the model's, unless the numbers prove another.")
    @Nullable
    Mark decimal;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description =
                    "How to read 01/02/03: dmy, mdy or ymd. Default: the model's, unless the dates prove another.")
    @Nullable
    Order dateOrder;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "The encoding of a text file, such as windows-1251. Default: Unicode, or else the training data's.")
    @Nullable
    String encoding;

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description =
                    "The sheet of an xlsx workbook, by name or number. Default: the first with the model's columns.")
    @Nullable
    String sheet;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the predictions to this CSV file instead of printing them.")
    @Nullable
    Path out;

    boolean anyGiven() {
        return text != null || decimal != null || dateOrder != null || out != null;
    }

    ModelFiles.InputFile file(Path input) {
        return new ModelFiles.InputFile(
                input,
                Optional.ofNullable(text),
                Optional.ofNullable(decimal).map(Mark.COMMA::equals),
                Optional.ofNullable(dateOrder).map(Order::name),
                Optional.ofNullable(encoding),
                Optional.ofNullable(sheet),
                Optional.empty());
    }

    private static Consumer<String> notes(PredictionTable table, OutputOptions output) {
        return line -> {
            output.progress(line);
            Predictor.warning(line).ifPresent(table::warn);
        };
    }

    /** Predicts every input, adds the results to {@code report} and prints it. */
    public void run(Predictor model, Path input, Report report, OutputOptions output) {
        ModelFiles.InputFile file = file(input);
        var table = new PredictionTable(model.manifest().schema(), model.labels(), model.values());
        Path csv = out;
        if (csv == null) {
            List<Report> rows = collect(model, file, table, output);
            table.summarize(report, output.json());
            output.print(report.with("predictions", rows));
            return;
        }
        try {
            if (Files.exists(csv) && Files.exists(input) && Files.isSameFile(csv, input)) {
                throw CliException.users("FILE_NOT_WRITTEN", csv + " is the input", "choose another --out");
            }
            OutputFile.write(csv, draft -> {
                write(model, file, table, output, draft);
                return draft;
            });
            table.summarize(report, output.json());
            output.print(report.with("file", csv), csv);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", csv, e);
        }
    }

    private static List<Report> collect(
            Predictor model, ModelFiles.InputFile input, PredictionTable table, OutputOptions output) {
        List<Report> rows = new ArrayList<>();
        boolean embeddings = model.manifest().schema().learnsEmbeddings();
        model.predict(input, notes(table, output), (origin, truth, values) -> {
            if (rows.size() == MAX_PRINTED_ROWS
                    || (output.json() && rows.size() * values.length >= MAX_PRINTED_PROBABILITIES)) {
                throw CliException.users(
                        "INPUT_INVALID",
                        "more than " + rows.size() + " predictions cannot be printed",
                        "write them to a file with --out");
            }
            var row = new Report();
            // JSON has an embedding as one array, not as columns.
            table.add(origin, truth, embeddings && output.json() ? new float[0] : values)
                    .forEach(
                            (column, cell) -> row.with(column, Optional.of(cell).filter(each -> !each.equals(""))));
            if (output.json() && values.length > 1) {
                row.with(embeddings ? "embedding" : "probabilities", (Object) IntStream.range(0, values.length)
                        .mapToObj(i -> values[i])
                        .toList());
            }
            rows.add(row);
        });
        return rows;
    }

    private static void write(
            Predictor model, ModelFiles.InputFile input, PredictionTable table, OutputOptions output, Path draft)
            throws IOException {
        try (BufferedWriter csv = Files.newBufferedWriter(draft)) {
            model.predict(input, notes(table, output), (origin, truth, values) -> {
                Map<String, Object> row = table.add(origin, truth, values);
                try {
                    csv.write((table.count() == 1 ? PredictionTable.csvLine(row.keySet()) : "")
                            + PredictionTable.csvLine(row.values()));
                } catch (IOException e) {
                    throw CliException.io("FILE_NOT_WRITTEN", draft, e);
                }
            });
        }
    }
}
