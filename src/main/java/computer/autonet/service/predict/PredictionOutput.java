package computer.autonet.service.predict;

import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.output.ResultFile;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.terminal.CliException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where the predictions of {@code predict} and {@code infer} go, and in which form.
 *
 * @param out a file in the format of its name; without it the rows are returned
 * @param errors whether rows may have failed, so that the table has a column for the reason
 */
public record PredictionOutput(Optional<Path> out, boolean probabilities, boolean json, boolean errors) {
    /** Produces the predictions in the order of their inputs. */
    public interface ResultSource {
        void forEach(Consumer<String> progress, Consumer<Predictor.Result> results);
    }

    /** The properties of a model that decide the result's columns. */
    public record Shape(List<String> labels, boolean embeddings, boolean images, boolean tags) {
        public static Shape of(Predictor model) {
            ExampleSchema schema = model.manifest().schema();
            return new Shape(
                    model.labels(),
                    schema.learnsEmbeddings(),
                    schema.input() instanceof ExampleSchema.Pixels,
                    schema.hasTags());
        }
    }

    /** {@code rows} is empty if they were written to a file. */
    public record Delivered(Shape model, PredictionTable.Summary summary, List<PredictionTable.Row> rows) {}

    /** Scores the predictions, and writes or collects them. */
    public Delivered deliver(Shape model, ModelFiles.InputFile input, Consumer<String> progress, ResultSource source) {
        requireApplicable(model, input.keep());
        var table = new PredictionTable(model, probabilities, errors, progress);
        if (out.isPresent()) {
            ResultFormat format = ResultFormat.of(out.get());
            ResultFile.write(input.path(), out.get(), file -> {
                if (format == ResultFormat.CSV) {
                    writeCsv(source, table, file);
                } else {
                    var rows = new PredictionRows(model, table, errors, file);
                    source.forEach(table::progress, result -> {
                        if (!file.hasBegun() && result.warning().isPresent()) {
                            ResultFormat.requireWarnings(out.get());
                        }
                        rows.add(result);
                    });
                }
            });
            return new Delivered(model, table.summarize(), List.of());
        }
        var limits = new PrintLimits(json, probabilities);
        List<PredictionTable.Row> rows = new ArrayList<>();
        source.forEach(table::progress, result -> {
            limits.addContributions(ExplanationColumns.count(result, json));
            limits.add(result.kept(), result.output().length);
            rows.add(json ? table.addJson(result) : table.addText(result));
        });
        return new Delivered(model, table.summarize(), rows);
    }

    /** Refuses flags and a file name that do not suit the model. */
    public void requireApplicable(Shape model, List<String> keep) {
        if (probabilities && model.labels().isEmpty()) {
            throw CliException.users(
                    "OPTIONS_INVALID", "--probabilities needs a model that predicts classes", "leave it out");
        }
        Predictor.requireKeepable(keep, model.images());
        out.ifPresent(
                file -> ResultFormat.check(file, List.of(PredictionRows.main(model, probabilities)), !keep.isEmpty()));
    }

    private static void writeCsv(ResultSource source, PredictionTable table, ResultFile file) {
        var csv = new PredictionCsv(table);
        source.forEach(table::progress, result -> file.addBytes(csv.add(result).getBytes(StandardCharsets.UTF_8)));
        csv.finish();
    }
}
