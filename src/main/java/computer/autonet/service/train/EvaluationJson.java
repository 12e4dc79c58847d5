package computer.autonet.service.train;

import computer.autonet.ml.evaluation.ClassCounts;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.evaluation.TagMetrics;
import computer.autonet.ml.evaluation.ThresholdCost;
import computer.autonet.ml.report.ModelEvaluation;
import java.util.Optional;

/** An evaluation in the output of {@code train --json}. Undefined values are left out. */
public record EvaluationJson(ModelEvaluation evaluation) {
    /** Adds to {@code metrics}, which holds only numbers. */
    public void addMetrics(Figures metrics, String score) {
        add(metrics, "", score, evaluation.measured().unweighted());
        evaluation
                .measured()
                .weighted()
                .ifPresent(weighted ->
                        add(metrics.with("weighted " + score, weighted.score().value()), "weighted ", score, weighted));
    }

    private static void add(Figures metrics, String prefix, String score, HeldOutMetrics measured) {
        metrics.with(prefix + "baseline " + score, measured.baseline());
        if (measured instanceof ClassificationMetrics classes) {
            metrics.with(
                            prefix + "balanced accuracy",
                            classes.balancedAccuracy().value())
                    .with(prefix + "log loss", classes.logLoss())
                    .with(prefix + "baseline log loss", classes.baselineLogLoss())
                    .with(prefix + "auc", classes.auc())
                    .with(prefix + "macro f1", classes.macroF1());
        } else if (measured instanceof RegressionMetrics numbers) {
            metrics.with(prefix + "mae", numbers.meanAbsoluteError())
                    .with(prefix + "r2", numbers.rSquared())
                    .with(prefix + "deviance", numbers.deviance().map(RegressionMetrics.Deviance::value))
                    .with(prefix + "baseline deviance", numbers.deviance().map(RegressionMetrics.Deviance::baseline));
        } else if (measured instanceof TagMetrics tags) {
            metrics.with(prefix + "micro f1", tags.microF1());
        }
    }

    /** The part of {@link #details} that a record binds. */
    public Figures figures() {
        HeldOutMetrics.Measured measured = evaluation.measured();
        Figures figures = new Figures()
                .with("examples", measured.unweighted().count())
                .with("groups", Optional.of(measured.groups()).filter(count -> count > 0));
        return addFigures(figures, measured.unweighted())
                .with("weighted", measured.weighted().map(weighted -> addFigures(new Figures(), weighted)));
    }

    private Figures addFigures(Figures figures, HeldOutMetrics metrics) {
        figures.with("interval", bounds(metrics.score()));
        if (!metrics.classes().isEmpty()) {
            figures.with(
                    metrics instanceof TagMetrics ? "tags" : "classes",
                    metrics.classes().stream().map(this::json).toList());
        }
        if (metrics instanceof ClassificationMetrics classes
                && !classes.thresholds().isEmpty()) {
            figures.with(
                    "thresholds", classes.thresholds().stream().map(this::json).toList());
        }
        return figures;
    }

    public Figures details() {
        Figures details = figures();
        if (evaluation.metrics() instanceof ClassificationMetrics) {
            details.with("class weight", evaluation.balanced() ? "balanced" : "none");
        }
        return details.with(
                        "importance",
                        evaluation.importance().stream()
                                .map(each -> new Figures()
                                        .with("column", each.column())
                                        .with(
                                                "loss increase",
                                                each.lossIncrease().value())
                                        .with("interval", bounds(each.lossIncrease())))
                                .toList())
                .with(
                        "warnings",
                        evaluation.warnings().stream()
                                .map(warning -> new Figures()
                                        .with("code", warning.code())
                                        .with("message", warning.message()))
                                .toList());
    }

    private Figures json(ThresholdCost cost) {
        return new Figures()
                .with("label", evaluation.label(cost.counts().label()))
                .with("threshold", cost.threshold())
                .with("recall", cost.counts().recall().value())
                .with("precision", cost.counts().precision())
                .with("missed", cost.missed())
                .with("false alarms", cost.falseAlarms());
    }

    private Figures json(ClassCounts counts) {
        return new Figures()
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

    private static Figures bounds(ConfidenceInterval interval) {
        return new Figures().with("low", interval.low()).with("high", interval.high());
    }
}
