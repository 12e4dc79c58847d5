package computer.autonet.service.train;

import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.ClassificationMetrics.ClassCounts;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.report.ModelEvaluation;
import computer.autonet.ml.report.ResultWarning;
import computer.autonet.terminal.Report;
import java.util.Optional;

/** An evaluation in the output of {@code train --json}. Undefined values are left out. */
record EvaluationJson(ModelEvaluation evaluation) {
    /** Adds to {@code metrics}, which holds only numbers. */
    void addMetrics(Report metrics) {
        if (evaluation.metrics() instanceof ClassificationMetrics classes) {
            metrics.with("baseline accuracy", classes.baseline())
                    .with("balanced accuracy", classes.balancedAccuracy().value())
                    .with("log loss", classes.logLoss())
                    .with("baseline log loss", classes.baselineLogLoss())
                    .with("auc", classes.auc())
                    .with("macro f1", classes.macroF1());
        } else if (evaluation.metrics() instanceof RegressionMetrics numbers) {
            metrics.with("baseline rmse", numbers.baseline())
                    .with("mae", numbers.meanAbsoluteError())
                    .with("r2", numbers.rSquared());
        }
    }

    Report details() {
        Report details = new Report()
                .with("examples", evaluation.metrics().count())
                .with("interval", bounds(evaluation.metrics().score()));
        if (evaluation.metrics() instanceof ClassificationMetrics classes) {
            details.with("class weight", evaluation.balanced() ? "balanced" : "none")
                    .with("classes", classes.classes().stream().map(this::json).toList());
        }
        return details.with(
                        "importance",
                        evaluation.importance().stream()
                                .map(each -> new Report()
                                        .with("column", each.column())
                                        .with(
                                                "loss increase",
                                                each.lossIncrease().value())
                                        .with("interval", bounds(each.lossIncrease())))
                                .toList())
                .with(
                        "warnings",
                        ResultWarning.about(evaluation).stream()
                                .map(warning -> new Report()
                                        .with("code", warning.code())
                                        .with("message", warning.message()))
                                .toList());
    }

    private Report json(ClassCounts counts) {
        return new Report()
                .with("label", evaluation.label(counts.label()))
                .with("examples", counts.examples())
                .with("predicted", counts.predicted())
                .with(
                        "recall",
                        Optional.of(counts)
                                .filter(each -> each.examples() > 0)
                                .map(each -> each.recall().value()))
                .with("precision", counts.precision());
    }

    private static Report bounds(ConfidenceInterval interval) {
        return new Report().with("low", interval.low()).with("high", interval.high());
    }
}
