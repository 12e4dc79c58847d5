package computer.autonet.service.predict;

import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.support.Notice;
import computer.autonet.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** A manifest's model that answers batches of inputs, on this machine or through a gateway. */
public record Predictor(
        ModelManifest manifest,
        Map<String, byte[]> preprocessing,
        TrainingColumns training,
        Function<EncodedExamples, float[][]> outputs) {
    /** For a model whose folder is not at hand. */
    public Predictor(
            ModelManifest manifest, Map<String, byte[]> preprocessing, Function<EncodedExamples, float[][]> outputs) {
        this(manifest, preprocessing, TrainingColumns.UNKNOWN, outputs);
    }

    /**
     * An input's origin, label and kept cells, as in {@link InputBatch}, with the model's output.
     *
     * @param warning present in all results of a file or in none; the empty text if the model read the whole row
     */
    public record Result(
            String origin,
            String truth,
            Map<String, String> kept,
            float[] output,
            Optional<Value> value,
            PredictionDetails details,
            Optional<String> error,
            Optional<String> warning) {
        public Result(String origin, String truth, Map<String, String> kept, float[] output, Optional<Value> value) {
            this(origin, truth, kept, output, value, PredictionDetails.NONE, Optional.empty(), Optional.empty());
        }

        public Result with(PredictionDetails added) {
            return new Result(origin, truth, kept, output, value, added, error, warning);
        }

        public Result withWarning(String text) {
            return new Result(origin, truth, kept, output, value, details, error, Optional.of(text));
        }

        /** With one more warning. */
        public Result andWarning(String text) {
            return withWarning(warning.filter(own -> !own.isEmpty())
                    .map(own -> own + "; " + text)
                    .orElse(text));
        }

        /** An input without a prediction. The length of the model's output decides how many empty cells its row has. */
        public static Result failed(String origin, Map<String, String> kept, int outputs, String error) {
            var none = new Value(0, Optional.empty(), OptionalDouble.empty());
            return new Result(
                    origin,
                    "",
                    kept,
                    new float[outputs],
                    Optional.of(none),
                    PredictionDetails.NONE,
                    Optional.of(error),
                    Optional.empty());
        }

        /** @param values from {@link Predictor#values} */
        public static Result of(InputBatch batch, int index, float[] output, Function<Float, Number> values) {
            String truth = batch.truths().get(index);
            return new Result(
                    batch.origins().get(index),
                    truth,
                    batch.kept().get(index),
                    output,
                    batch.inputs().schema().target() instanceof ExampleSchema.Regression
                            ? Optional.of(Value.of(output[0], truth, values))
                            : Optional.empty(),
                    PredictionDetails.NONE,
                    Optional.empty(),
                    batch.warnings().isEmpty()
                            ? Optional.empty()
                            : Optional.of(batch.warnings().get(index)));
        }
    }

    /** A regression's result and the input's label, in the label's unit. */
    public record Value(Number predicted, Optional<Number> truth, OptionalDouble residual) {
        static Value of(float output, String truth, Function<Float, Number> values) {
            return truth.isEmpty()
                    ? new Value(values.apply(output), Optional.empty(), OptionalDouble.empty())
                    : new Value(
                            values.apply(output),
                            Optional.of(values.apply(Float.valueOf(truth))),
                            OptionalDouble.of(Double.parseDouble(truth) - output));
        }
    }

    /** Refuses to keep columns of images. */
    public static void requireKeepable(List<String> keep, boolean images) {
        if (images && !keep.isEmpty()) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--keep needs a table, and the model reads images",
                    "leave it out; the result names each file");
        }
    }

    /** The class names; empty for regression. */
    public List<String> labels() {
        return ModelFiles.installed().labels(manifest, preprocessing);
    }

    /** See {@link ModelFiles#values}. */
    public Function<Float, Number> values() {
        return ModelFiles.installed().values(preprocessing);
    }

    public void predict(ModelFiles.InputFile input, Consumer<String> progress, Consumer<Result> results) {
        predictBatches(input, progress, (inputs, batch) -> batch.forEach(results));
    }

    /** Passes on each batch of encoded inputs with its results. */
    void predictBatches(
            ModelFiles.InputFile input, Consumer<String> progress, BiConsumer<EncodedExamples, List<Result>> results) {
        Function<Float, Number> values = values();
        read(input, progress, batch -> {
            float[][] predicted = outputs.apply(batch.inputs());
            List<Result> rows = new ArrayList<>();
            for (int i = 0; i < predicted.length; i++) {
                rows.add(Result.of(batch, i, predicted[i], values));
            }
            results.accept(batch.inputs(), rows);
        });
    }

    /** Encodes the inputs without predicting them. */
    public void read(ModelFiles.InputFile input, Consumer<String> progress, Consumer<InputBatch> batches) {
        try {
            ModelFiles.installed().readInputs(input, preprocessing, training, progress, batches);
        } catch (DataFileException e) {
            throw inputError(e);
        }
    }

    /** The text of a progress line that is a note or a warning about the data. */
    public static Optional<String> warning(String line) {
        return Notice.in(line).map(Notice::message);
    }

    /** Gives a reader's error the code that {@code infer} and {@code predict} use for it. */
    public static CliException inputError(DataFileException error) {
        String code = switch (error.code()) {
            case "DATASET_NOT_FOUND" -> "INPUT_MISSING";
            case "DATASET_MALFORMED", "DATASET_TOO_SMALL", "DATASET_TOO_LARGE", "DATA_MISMATCH", "COLUMN_UNKNOWN" ->
                "INPUT_INVALID";
            default -> error.code();
        };
        return CliException.users(code, error.problem(), error.remedy());
    }
}
