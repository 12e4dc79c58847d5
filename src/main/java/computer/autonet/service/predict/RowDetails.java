package computer.autonet.service.predict;

import computer.autonet.ml.folder.EarlierRefit;
import computer.autonet.ml.prediction.PredictionAnnotator;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Adds the explanations, intervals and thresholds that a user asked for to one input's predictions. */
public final class RowDetails {
    public static final RowDetails NONE = new RowDetails(Optional.empty(), false);

    private final Optional<PredictionAnnotator.Pass> pass;

    /** Whether the intervals are those of an {@link EarlierRefit}. */
    private final boolean narrow;

    RowDetails(Optional<PredictionAnnotator.Pass> pass, boolean narrow) {
        this.pass = pass;
        this.narrow = narrow;
    }

    public boolean isEmpty() {
        return pass.isEmpty();
    }

    /** Call it before the first row. */
    public void warn(Consumer<String> progress) {
        if (narrow) {
            progress.accept(EarlierRefit.WARNING);
        }
    }

    /** Passes on the results of {@code inputs}, in order, each with its details. */
    public void add(EncodedExamples inputs, List<Predictor.Result> plain, Consumer<Predictor.Result> results) {
        if (pass.isEmpty()) {
            plain.forEach(results);
            return;
        }
        float[][] outputs = plain.stream().map(Predictor.Result::output).toArray(float[][]::new);
        pass.get().add(inputs, outputs, (details, row) -> {
            Predictor.Result result = plain.get(row).with(details);
            results.accept(narrow ? result.andWarning(EarlierRefit.ROW_WARNING) : result);
        });
    }

    /** Predicts each batch as it is read. */
    public void predict(
            Predictor model,
            ModelFiles.InputFile input,
            Consumer<String> progress,
            Consumer<Predictor.Result> results) {
        warn(progress);
        model.predictBatches(input, progress, (inputs, plain) -> add(inputs, plain, results));
    }
}
