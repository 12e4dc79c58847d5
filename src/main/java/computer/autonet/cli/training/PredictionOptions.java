package computer.autonet.cli.training;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.serve.Predictor;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags and the output that {@code predict} and {@code infer} share. */
public final class PredictionOptions {
    /** Printed results are held in memory; {@code --out} streams. */
    private static final int MAX_PRINTED_ROWS = 100_000;

    private static final int MAX_PRINTED_PROBABILITIES = 10_000_000;

    /** Limits on the columns that {@code --probabilities} and {@code --keep} add. */
    private static final int MAX_PRINTED_CELLS = 1_000_000;

    private static final int MAX_PRINTED_CHARS = 20_000_000;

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

    @Option(names = "--probabilities", description = "Add a column probability_CLASS for each class.")
    boolean probabilities;

    @Option(
            names = "--keep",
            paramLabel = "COLUMN",
            description =
                    "Copy this column of the input, such as an id, to the result. Repeat it, or separate names by commas.")
    List<String> keep = new ArrayList<>();

    boolean anyGiven() {
        return text != null || decimal != null || dateOrder != null || out != null || !keep.isEmpty();
    }

    ModelFiles.InputFile file(Path input) {
        return new ModelFiles.InputFile(
                input,
                Optional.ofNullable(text),
                Optional.ofNullable(decimal).map(Mark.COMMA::equals),
                Optional.ofNullable(dateOrder).map(Order::name),
                Optional.ofNullable(encoding),
                Optional.ofNullable(sheet),
                Optional.empty(),
                keep);
    }

    private void requireApplicable(ExampleSchema schema) {
        if (probabilities && !(schema.target() instanceof ExampleSchema.Classes)) {
            throw CliException.users(
                    "OPTIONS_INVALID", "--probabilities needs a model that predicts classes", "leave it out");
        }
        if (!keep.isEmpty() && schema.input() instanceof ExampleSchema.Pixels) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--keep needs a table, and the model reads images",
                    "leave it out; the result names each file");
        }
    }

    /** Predicts every input, adds the results to {@code report} and prints it. */
    public void run(Predictor model, Path input, Report report, OutputOptions output) {
        requireApplicable(model.manifest().schema());
        ModelFiles.InputFile file = file(input);
        var table = new PredictionTable(model, probabilities, output::progress);
        Path csv = out;
        if (csv == null) {
            List<Report> rows = collect(model, file, table, output.json());
            table.summarize(report, output.json());
            output.print(report.with("predictions", rows));
            return;
        }
        try {
            if (Files.exists(csv) && Files.exists(input) && Files.isSameFile(csv, input)) {
                throw CliException.users("FILE_NOT_WRITTEN", csv + " is the input", "choose another --out");
            }
            OutputFile.write(csv, draft -> {
                write(model, file, table, draft);
                return draft;
            });
            table.summarize(report, output.json());
            output.print(report.with("file", csv), csv);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", csv, e);
        }
    }

    private List<Report> collect(Predictor model, ModelFiles.InputFile input, PredictionTable table, boolean json) {
        List<Report> rows = new ArrayList<>();
        Map<String, Integer> widths = new HashMap<>();
        var keptChars = new AtomicLong();
        model.predict(input, table::progress, result -> {
            result.kept().forEach((column, cell) -> {
                keptChars.addAndGet((long) column.length() + cell.length());
                widths.merge(column, Math.max(column.length(), cell.length()), Math::max);
            });
            long count = rows.size();
            int outputs = result.output().length;
            // A text table pads every cell to the width of its column.
            long chars = json
                    ? keptChars.get()
                    : count * widths.values().stream().mapToLong(width -> width).sum();
            if (count == MAX_PRINTED_ROWS
                    || (json && count * outputs >= MAX_PRINTED_PROBABILITIES)
                    || count * (widths.size() + (probabilities && !json ? outputs : 0)) >= MAX_PRINTED_CELLS
                    || chars > MAX_PRINTED_CHARS) {
                throw CliException.users(
                        "INPUT_INVALID",
                        "more than " + count + " predictions cannot be printed",
                        "write them to a file with --out");
            }
            rows.add(json ? table.addJson(result) : table.addText(result));
        });
        return rows;
    }

    private static void write(Predictor model, ModelFiles.InputFile input, PredictionTable table, Path draft)
            throws IOException {
        var csv = new PredictionCsv(table);
        try (var file = new BufferedOutputStream(Files.newOutputStream(draft))) {
            model.predict(input, table::progress, result -> {
                try {
                    file.write(csv.add(result).getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    throw CliException.io("FILE_NOT_WRITTEN", draft, e);
                }
            });
        }
        csv.finish();
    }
}
