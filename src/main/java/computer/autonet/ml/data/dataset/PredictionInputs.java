package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.dataset.encode.InputCheck;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.dataset.encode.TableSource;
import computer.autonet.ml.data.document.Documents;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.table.NumberRows;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.support.ProgressMeter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads inputs to predict. They keep their order, and need no labels. */
public final class PredictionInputs {
    private PredictionInputs() {}

    /**
     * Streams the inputs for a model with the given preprocessing files. Returns the unknown categories by column. Empty rows are left out,
     * because a market's refusal of them is fixed (MARKET-12).
     */
    public static Map<String, CellTally> read(
            Path path,
            ReadOptions options,
            Map<String, byte[]> preprocessing,
            Consumer<String> progress,
            Consumer<InputBatch> batches) {
        return read(path, options, List.of(), preprocessing, progress, batches, table -> {
            table.checkInputs();
            return Optional.empty();
        });
    }

    /** Streams the inputs with their kept cells and warnings, once the whole file has passed its check (BATCH-11). */
    public static void readChecked(
            ModelFiles.InputFile file,
            ReadOptions options,
            Map<String, byte[]> preprocessing,
            TrainingColumns training,
            Consumer<String> progress,
            Consumer<InputBatch> batches) {
        if (Documents.isMarkdown(file.path().toString()) && Files.isRegularFile(file.path())) {
            throw DataException.malformed(
                    file.path() + " is a Markdown document, and this model reads rows or images",
                    "give it a table or an image; documents need a pretrained text model, or --embed");
        }
        try (var check = new InputCheck(preprocessing, training, progress)) {
            read(
                    file.path(),
                    options.withFileOptions(options.fileOptions().usedFor(FileOptions.Use.INPUTS)),
                    file.keep(),
                    preprocessing,
                    progress,
                    batches,
                    table -> check.run(table, file.keepGoing()));
        }
    }

    /** @param check reads a table's rows, and returns their warnings if there are any */
    private static Map<String, CellTally> read(
            Path path,
            ReadOptions options,
            List<String> keep,
            Map<String, byte[]> preprocessing,
            Consumer<String> progress,
            Consumer<InputBatch> batches,
            Function<TableSource, Optional<Function<TableRow, String>>> check) {
        try (var scratch = ScratchFolder.create()) {
            DataAnalysis data = new SourceOpener(scratch, options, progress)
                    .open(path, preprocessing, SourceOpener.Purpose.PREDICTION);
            Optional<Function<TableRow, String>> warnings =
                    data.source instanceof TableSource table ? check.apply(table) : Optional.empty();
            ExampleSchema schema = data.schema();
            KeptColumns kept = data.source
                    .table()
                    .map(table -> KeptColumns.find(table, keep))
                    .orElse(KeptColumns.NONE);
            try (var meter = ProgressMeter.start("predicting", data.source.expectedCount(), "inputs")) {
                List<RawExample> pending = new ArrayList<>();
                Runnable flush = () -> {
                    if (!pending.isEmpty()) {
                        meter.run(pending.size(), () -> batches.accept(batch(schema, pending, kept, warnings)));
                        pending.clear();
                    }
                };
                BadRows.report(progress, flush, kept::cells);
                data.source.forEach(example -> {
                    if (pending.size() == InputBatch.capacity(schema.input())) {
                        flush.run();
                    }
                    pending.add(example);
                    Cancellation.check();
                });
                flush.run();
            }
            return data.source instanceof TableSource table ? table.unknownCategories() : Map.of();
        }
    }

    private static InputBatch batch(
            ExampleSchema schema,
            List<RawExample> examples,
            KeptColumns kept,
            Optional<Function<TableRow, String>> warnings) {
        var inputs = EncodedExamples.builder(schema);
        examples.forEach(example -> example.appendInput(inputs));
        return new InputBatch(
                inputs.build(),
                examples.stream().map(example -> example.name).toList(),
                examples.stream().map(example -> example.label).toList(),
                examples.stream()
                        .map(example -> example.row.map(kept::cells).orElse(Map.of()))
                        .toList(),
                warnings.map(known -> examples.stream()
                                .map(example -> known.apply(example.row.orElseThrow()))
                                .toList())
                        .orElse(List.of()));
    }

    /** Streams the inputs for a built-in network: rows of numbers, or images scaled to its size in grey. */
    public static void readPixels(
            Path path, ReadOptions options, ModelSpec model, Consumer<String> progress, Consumer<float[]> rows) {
        try (var scratch = ScratchFolder.create()) {
            DataPath data = DataPath.of(options.file(path, progress), scratch);
            if (!data.hasImages()) {
                NumberRows.read(options.file(data.file(), data.name(), progress), CellInterpreter::pixel, rows);
                return;
            }
            ImageCollection.forTesting(data.file())
                    .scaledTo(new Preprocessing.ImageInput(new PixelGrid(1, model.rows(), model.cols())), progress)
                    .forEach(image -> {
                        float[] values = new float[model.pixels()];
                        batch(model.schema(), List.of(image), KeptColumns.NONE, Optional.empty())
                                .inputs()
                                .copyImage(0, values, 0);
                        rows.accept(values);
                    });
        }
    }
}
