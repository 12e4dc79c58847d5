package computer.autonet.service.serve;

import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.support.Notice;
import computer.autonet.terminal.CliException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A manifest's model that answers batches of inputs, on this machine or through a gateway. */
public record Predictor(
        ModelManifest manifest, Map<String, byte[]> preprocessing, Function<EncodedExamples, float[][]> outputs) {
    /** An input's origin, label and kept cells, as in {@link InputBatch}, with the model's output. */
    public record Result(String origin, String truth, Map<String, String> kept, float[] output) {
        public static Result of(InputBatch batch, int index, float[] output) {
            return new Result(
                    batch.origins().get(index),
                    batch.truths().get(index),
                    batch.kept().get(index),
                    output);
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
        read(input, progress, batch -> {
            float[][] predicted = outputs.apply(batch.inputs());
            for (int i = 0; i < predicted.length; i++) {
                results.accept(Result.of(batch, i, predicted[i]));
            }
        });
    }

    /** Encodes the inputs without predicting them. */
    public void read(ModelFiles.InputFile input, Consumer<String> progress, Consumer<InputBatch> batches) {
        try {
            ModelFiles.installed().readInputs(input, preprocessing, progress, batches);
        } catch (DataFileException e) {
            throw inputError(e);
        }
    }

    /** The text of a progress line that is a note or a warning about the data. */
    public static Optional<String> warning(String line) {
        return Notice.in(line).map(Notice::message);
    }

    /** Gives a reader's error the code that {@code infer} and {@code predict} use for it. */
    static CliException inputError(DataFileException error) {
        String code = switch (error.code()) {
            case "DATASET_NOT_FOUND" -> "INPUT_MISSING";
            case "DATASET_MALFORMED", "DATASET_TOO_SMALL", "DATASET_TOO_LARGE", "DATA_MISMATCH", "COLUMN_UNKNOWN" ->
                "INPUT_INVALID";
            default -> error.code();
        };
        return CliException.users(code, error.problem(), error.remedy());
    }
}
