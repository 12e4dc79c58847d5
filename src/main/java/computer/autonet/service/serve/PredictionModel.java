package computer.autonet.service.serve;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.predict.Predictor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A model that answers a file of inputs, read as {@code predict} reads it.
 *
 * @param labels the class names; empty unless it classifies
 * @param textColumn the column that a text model reads
 * @param reader checks and encodes all inputs, so that nothing is computed or paid for if one is wrong; it reports notes
 */
record PredictionModel(
        ExampleSchema schema,
        List<String> labels,
        Function<Float, Number> values,
        Optional<String> textColumn,
        Reader reader) {
    interface Reader {
        List<Batch> read(ModelFiles.InputFile input, Consumer<String> notes);
    }

    static final int MAX_INPUTS = InputBatch.MAX_INPUTS;

    /** Encoded inputs whose outputs are computed on demand, with their lines if they are rows of a table, and warnings as in {@link InputBatch}. */
    record Batch(int size, List<String> lines, List<String> warnings, Supplier<float[][]> outputs) {
        Batch(int size, List<String> lines, Supplier<float[][]> outputs) {
            this(size, lines, List.of(), outputs);
        }
    }

    static PredictionModel of(Predictor model) {
        ModelFiles files = ModelFiles.installed();
        Optional<String> textColumn =
                Preprocessing.from(model.preprocessing()).input() instanceof Preprocessing.TextInput text
                        ? Optional.of(text.column())
                        : Optional.empty();
        return new PredictionModel(
                model.manifest().schema(),
                files.labels(model.manifest(), model.preprocessing()),
                model.values(),
                textColumn,
                (input, notes) -> {
                    List<Batch> batches = new ArrayList<>();
                    files.readInputs(input, model.preprocessing(), model.training(), notes, batch -> {
                        batches.add(new Batch(
                                batch.inputs().count(),
                                model.manifest().schema().input() instanceof ExampleSchema.Pixels
                                        ? List.of()
                                        : batch.origins(),
                                batch.warnings(),
                                () -> model.outputs().apply(batch.inputs())));
                        requireBounded(batches.stream().mapToInt(Batch::size).sum());
                    });
                    return batches;
                });
    }

    /** A built-in network for grey images. */
    static PredictionModel of(ModelSpec spec, UnaryOperator<float[][]> probabilities) {
        List<String> labels =
                IntStream.range(0, spec.classes()).mapToObj(Integer::toString).toList();
        return new PredictionModel(spec.schema(), labels, value -> value, Optional.empty(), (input, notes) -> {
            List<float[]> rows = new ArrayList<>();
            ModelFiles.installed().readPixels(input, spec, notes, row -> {
                if (row.length != spec.pixels()
                        || !IntStream.range(0, row.length).allMatch(i -> row[i] >= 0 && row[i] <= 1)) {
                    throw ApiError.invalid("input", "images, or rows of " + spec.pixels() + " values from 0 to 1");
                }
                rows.add(row);
                requireBounded(rows.size());
            });
            return rows.isEmpty()
                    ? List.of()
                    : List.of(
                            new Batch(rows.size(), List.of(), () -> probabilities.apply(rows.toArray(float[][]::new))));
        });
    }

    /** Compression does not raise the limit on a request's size. */
    static ModelFiles.InputFile body(Path path) {
        return ModelFiles.InputFile.of(path, Optional.of((long) ApiRoutes.MAX_BODY_BYTES));
    }

    static void requireBounded(int inputs) {
        if (inputs > MAX_INPUTS) {
            throw ApiError.invalid("input", "at most " + MAX_INPUTS + " rows");
        }
    }
}
