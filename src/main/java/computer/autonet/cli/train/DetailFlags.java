package computer.autonet.cli.train;

import computer.autonet.ml.prediction.DecisionThreshold;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.support.UserError;
import computer.autonet.terminal.output.Report;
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

    DetailRequest request() {
        return new DetailRequest(
                explain,
                Optional.ofNullable(interval),
                Optional.ofNullable(threshold).map(DetailFlags::parse));
    }

    private static DecisionThreshold parse(String threshold) {
        int equals = threshold.lastIndexOf('=');
        try {
            return new DecisionThreshold(
                    equals < 0 ? Optional.empty() : Optional.of(threshold.substring(0, equals)),
                    Double.parseDouble(threshold.substring(equals + 1)));
        } catch (NumberFormatException e) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--threshold is '" + threshold + "'",
                    "write it as 0.3, or with a class as yes=0.3",
                    e);
        }
    }

    /** Adds the interval, and the threshold with the class that it applies to. */
    Report addTo(Report report, PredictionOutput.Shape model) {
        boolean twoClasses = !model.tags() && model.labels().size() == 2;
        return report.with("interval", Optional.ofNullable(interval))
                .with(
                        "threshold",
                        Optional.ofNullable(threshold)
                                .map(given -> twoClasses && !given.contains("=")
                                        ? model.labels().get(1) + "=" + given
                                        : given));
    }
}
