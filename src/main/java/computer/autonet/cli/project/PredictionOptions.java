package computer.autonet.cli.project;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.serve.Predictor;
import computer.autonet.service.serve.RemoteModel;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags and the output that {@code predict} and {@code infer} share. */
public final class PredictionOptions {
    /** Produces the predictions in the order of their inputs. */
    public interface ResultSource {
        void forEach(Consumer<String> progress, Consumer<Predictor.Result> results);
    }

    /** The properties of a model that decide the result's columns. */
    public record Shape(List<String> labels, boolean embeddings, boolean images) {
        static Shape of(Predictor model) {
            ExampleSchema schema = model.manifest().schema();
            return new Shape(model.labels(), schema.learnsEmbeddings(), schema.input() instanceof ExampleSchema.Pixels);
        }
    }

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

    public ModelFiles.InputFile file(Path input) {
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

    private void requireApplicable(Shape model) {
        if (probabilities && model.labels().isEmpty()) {
            throw CliException.users(
                    "OPTIONS_INVALID", "--probabilities needs a model that predicts classes", "leave it out");
        }
        Predictor.requireKeepable(keep, model.images());
    }

    void run(Predictor model, Path input, Report report, OutputOptions output) {
        run(
                Shape.of(model),
                (progress, results) -> model.predict(file(input), progress, results),
                input,
                report,
                output);
    }

    /** Predicts every input, adds the results to {@code report} and prints it. */
    public void run(Shape model, ResultSource source, Path input, Report report, OutputOptions output) {
        var limits = new PrintLimits(output.json(), probabilities);
        deliver(
                model,
                input,
                report,
                output,
                (progress, results) -> source.forEach(progress, result -> {
                    if (out == null) {
                        limits.add(result.kept(), result.output().length);
                    }
                    results.accept(result);
                }));
    }

    /** CLI-15: like {@link #run}, but buys the outputs, and only after the whole input has passed every check. */
    void buy(Predictor model, InferenceSource.Seller seller, Path input, Report report, OutputOptions output) {
        var limits = new PrintLimits(output.json(), probabilities);
        Shape shape = Shape.of(model);
        Function<Float, Number> values = model.values();
        int classes = shape.labels().size();
        var csv = new PredictionCsv(new PredictionTable(shape, probabilities || output.json(), note -> {}));
        try (var inputs = new InputSpool();
                var backup = new AnswerBackup(output)) {
            deliver(shape, input, report, output, (progress, results) -> {
                model.read(file(input), progress, batch -> {
                    if (out == null) {
                        batch.kept().forEach(cells -> limits.add(cells, classes));
                    }
                    inputs.add(batch);
                });
                seller.requireAffordable(inputs.count());
                inputs.forEach(batch -> buy(seller, batch, values, result -> {
                    backup.add(csv.add(result));
                    results.accept(result);
                }));
            });
            backup.delivered();
        }
    }

    private static void buy(
            InferenceSource.Seller seller,
            InputBatch batch,
            Function<Float, Number> values,
            Consumer<Predictor.Result> results) {
        var next = new AtomicInteger();
        seller.buy(
                RemoteModel.samples(batch.inputs()),
                output -> results.accept(Predictor.Result.of(batch, next.getAndIncrement(), output, values)));
    }

    private void deliver(Shape model, Path input, Report report, OutputOptions output, ResultSource source) {
        requireApplicable(model);
        var table = new PredictionTable(model, probabilities, output::progress);
        Path csv = out;
        if (csv == null) {
            List<Report> rows = new ArrayList<>();
            source.forEach(
                    table::progress, result -> rows.add(output.json() ? table.addJson(result) : table.addText(result)));
            table.summarize(report, output.json());
            output.print(report.with("predictions", rows));
            return;
        }
        try {
            if (Files.exists(csv) && Files.exists(input) && Files.isSameFile(csv, input)) {
                throw CliException.users("FILE_NOT_WRITTEN", csv + " is the input", "choose another --out");
            }
            OutputFile.write(csv, draft -> {
                write(source, table, draft);
                return draft;
            });
            table.summarize(report, output.json());
            output.print(report.with("file", csv), csv);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", csv, e);
        }
    }

    private static void write(ResultSource source, PredictionTable table, Path draft) throws IOException {
        var csv = new PredictionCsv(table);
        try (var file = new BufferedOutputStream(Files.newOutputStream(draft))) {
            source.forEach(table::progress, result -> {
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
