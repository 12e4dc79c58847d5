package computer.autonet.ml.prediction;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds the requested details to one model's predictions. Threads can share it. */
public final class PredictionAnnotator {
    private final SavedModel model;
    private final Preprocessing preprocessing;
    private final Optional<ModelStatistics> statistics;
    private final int threads;
    private @Nullable TreeExplainer prepared;

    public PredictionAnnotator(SavedModel model, Optional<ModelStatistics> statistics, int threads) {
        this.model = model;
        this.preprocessing = Preprocessing.from(model.preprocessing());
        this.statistics = statistics;
        this.threads = threads;
    }

    /** Throws if the model cannot answer the request. */
    public Pass start(DetailRequest request) {
        return new Pass(request);
    }

    /** The predictions of one input. */
    public final class Pass {
        private final Optional<Function<float[], List<String>>> decision;
        private final Optional<IntervalCalibration.Margins> margins;
        private final Optional<TreeExplainer> explainer;

        private Pass(DetailRequest request) {
            decision = request.threshold().map(threshold -> threshold.rule(preprocessing));
            margins = request.interval()
                    .map(percent ->
                            calibration().margins(percent, model.manifest().schema()));
            explainer = request.explain() ? Optional.of(explainer()) : Optional.empty();
        }

        /** Passes on each row's details with its index in the batch, in order. */
        public void add(EncodedExamples inputs, float[][] outputs, ObjIntConsumer<PredictionDetails> results) {
            ObjIntConsumer<List<PredictionDetails.Contributions>> complete = (explanations, row) -> results.accept(
                    new PredictionDetails(
                            decision.map(rule -> rule.apply(outputs[row])),
                            margins.map(
                                    level -> calibration().bounds(level, inputs, row, outputs[row][0], preprocessing)),
                            explanations),
                    row);
            if (explainer.isPresent()) {
                explainer.get().explain(inputs, complete);
            } else {
                IntStream.range(0, outputs.length).forEach(row -> complete.accept(List.of(), row));
            }
        }
    }

    private IntervalCalibration calibration() {
        if (!preprocessing.task().isRegression()) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--interval needs a model that predicts a number",
                    "leave it out; for classes, --probabilities shows how sure the model is");
        }
        return require("--interval").intervals();
    }

    private synchronized TreeExplainer explainer() {
        if (!TreeExplainer.supports(model)) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--explain needs trees, and this model's family is "
                            + model.manifest().family(),
                    "train on a table with --model trees");
        }
        if (prepared == null) {
            prepared =
                    new TreeExplainer(model, preprocessing, require("--explain").covers(), threads);
        }
        return prepared;
    }

    private ModelStatistics require(String flag) {
        return statistics.orElseThrow(() -> new UserError(
                "MODEL_UNSUPPORTED",
                flag + " needs this model's " + ModelStatistics.FILE
                        + ", which is missing: earlier releases, federations and downloads from the console do not write it",
                "run train on the data with this release, or leave out " + flag));
    }
}
