package computer.autonet.cli.train;

import computer.autonet.api.Model;
import computer.autonet.api.PredictOptions;
import computer.autonet.api.Prediction;
import computer.autonet.port.training.PredictionDetails;
import computer.autonet.port.training.TagSets;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.Predictor;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code predict} that add to each prediction. */
final class DetailFlags {
    @Option(
            names = "--explain",
            description = "For trees: add each column's contribution to the prediction (SHAP values).")
    boolean explain;

    @Option(
            names = "--interval",
            paramLabel = "PERCENT",
            description = "For a regression: add a range that contains this share of the true values, from 50 to 99.")
    @Nullable
    Double interval;

    @Option(
            names = "--threshold",
            paramLabel = "[CLASS=]P",
            description =
                    "For two classes or tags: predict CLASS from this probability on. Without CLASS: the class 1, true or yes, or each tag.")
    @Nullable
    String threshold;

    boolean anyGiven() {
        return explain || interval != null || threshold != null;
    }

    PredictOptions addTo(PredictOptions others) {
        PredictOptions options = (interval == null ? others : others.interval(interval)).explain(explain);
        if (threshold == null) {
            return options;
        }
        int equals = threshold.lastIndexOf('=');
        try {
            double probability = Double.parseDouble(threshold.substring(equals + 1));
            return equals < 0
                    ? options.threshold(probability)
                    : options.threshold(threshold.substring(0, equals), probability);
        } catch (NumberFormatException e) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--threshold is '" + threshold + "'",
                    "write it as 0.3, or with a class as yes=0.3",
                    e);
        }
    }

    /** The threshold with the class that it applies to. */
    Optional<String> describeThreshold(Model model) {
        boolean twoClasses =
                model.task().equals("classification") && model.classes().size() == 2;
        return Optional.ofNullable(threshold)
                .map(given ->
                        twoClasses && !given.contains("=") ? model.classes().get(1) + "=" + given : given);
    }

    /** A prediction in the form that {@code infer} also prints. */
    Predictor.Result row(PredictionOutput.Shape shape, Prediction each) {
        Predictor.Result answer = answer(shape, each);
        return each.inputHasWarnings() ? answer.withWarning(each.warning().orElse("")) : answer;
    }

    private Predictor.Result answer(PredictionOutput.Shape shape, Prediction each) {
        if (shape.embeddings()) {
            return new Predictor.Result(each.origin(), "", each.kept(), each.embedding(), Optional.empty());
        }
        var details = new PredictionDetails(
                Optional.ofNullable(threshold).map(given -> shape.tags() ? each.tags() : List.of(each.label())),
                Optional.ofNullable(interval).map(given -> new PredictionDetails.Bounds(each.low(), each.high())),
                each.explanations().stream()
                        .map(score ->
                                new PredictionDetails.Contributions(score.label(), score.base(), score.contributions()))
                        .toList());
        if (shape.labels().isEmpty()) {
            var value = new Predictor.Value(each.value(), each.trueValue(), each.residual());
            return new Predictor.Result(each.origin(), "", each.kept(), new float[0], Optional.of(value)).with(details);
        }
        Optional<String> truth = shape.tags()
                ? each.trueTags().map(tags -> tags.isEmpty() ? TagSets.NONE : String.join(TagSets.SEPARATOR, tags))
                : each.trueLabel();
        return new Predictor.Result(
                        each.origin(), truth.orElse(""), each.kept(), each.probabilities(), Optional.empty())
                .with(details);
    }
}
