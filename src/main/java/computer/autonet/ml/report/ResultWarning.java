package computer.autonet.ml.report;

import computer.autonet.ml.evaluation.ClassCounts;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.folder.RecordVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A reason to distrust a model, with a stable code, and a message that gives the finding and the remedy. */
public record ResultWarning(Finding code, String message) {
    /** A class is rarely found if its recall is zero, or its recall's whole interval is below this. */
    private static final double LOW_RECALL = 0.25;

    /** With fewer examples, even a useful model's interval often includes the baseline. */
    private static final int FEW_EXAMPLES = 50;

    /** A name that needs no quotes in any shell. */
    private static final Pattern SHELL_WORD = Pattern.compile("\\w[\\w.-]{0,59}");

    private static final String WEAK_INPUTS =
            "the inputs may say little about the label, so check the label, or add better inputs or more examples";

    /** The names appear in JSON. */
    public enum Finding {
        BASELINE_NOT_BEATEN,
        BASELINE_WITHIN_INTERVAL,
        CLASS_NEVER_PREDICTED,
        CLASS_RARELY_FOUND,
        LABELS_ALL_EQUAL
    }

    /** The warnings that an evaluation calls for. */
    public static List<ResultWarning> about(ModelEvaluation evaluation) {
        List<ResultWarning> warnings = new ArrayList<>();
        if (evaluation.metrics() instanceof ClassificationMetrics classes) {
            aboutBaseline(evaluation, classes).ifPresent(warnings::add);
            aboutClasses(
                            evaluation,
                            classes,
                            Finding.CLASS_NEVER_PREDICTED,
                            "never predicts",
                            each -> each.predicted() == 0)
                    .ifPresent(warnings::add);
            aboutClasses(
                            evaluation,
                            classes,
                            Finding.CLASS_RARELY_FOUND,
                            "misses most examples of",
                            each -> each.predicted() > 0
                                    && (each.recall().value() == 0
                                            || each.recall().high() < LOW_RECALL))
                    .ifPresent(warnings::add);
        } else if (evaluation.metrics() instanceof RegressionMetrics numbers) {
            aboutBaseline(evaluation, numbers).ifPresent(warnings::add);
        } else {
            ConfidenceInterval f1 = evaluation.metrics().score();
            double baseline = evaluation.metrics().baseline();
            aboutLead("F1 score", f1.value() - baseline, f1.low() - baseline, diagnosis(evaluation))
                    .ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Counts and amounts are judged by their deviance, because a few large labels decide their RMSE. */
    private static Optional<ResultWarning> aboutBaseline(ModelEvaluation evaluation, RegressionMetrics numbers) {
        double baseline = numbers.baseline();
        if (baseline == 0) {
            return Optional.of(equalLabels(evaluation));
        }
        ConfidenceInterval rmse = numbers.score();
        return numbers.deviance()
                .map(deviance -> aboutLead(
                        "deviance", deviance.lead().value(), deviance.lead().low(), diagnosis(evaluation)))
                .orElseGet(() ->
                        aboutLead("rmse", baseline - rmse.value(), baseline - rmse.high(), diagnosis(evaluation)));
    }

    /** Class weights give up accuracy on purpose, so a balanced model is judged by its mean recall. */
    private static Optional<ResultWarning> aboutBaseline(ModelEvaluation evaluation, ClassificationMetrics classes) {
        if (classes.presentClasses().size() == 1) {
            return Optional.of(equalLabels(evaluation));
        }
        boolean balanced = evaluation.balanced();
        ConfidenceInterval score = balanced ? classes.balancedAccuracy() : classes.score();
        double baseline = balanced ? classes.baselineBalancedAccuracy() : classes.baseline();
        return aboutLead(
                balanced ? "mean recall" : "accuracy",
                score.value() - baseline,
                score.low() - baseline,
                classes.ranksAboveChance()
                        ? "its AUC is above chance, so choose your own threshold with predict "
                                + (evaluation.version() == RecordVersion.V1
                                        ? "--probabilities"
                                        : thresholdFlag(evaluation, classes))
                        : diagnosis(evaluation));
    }

    /** Names the rarer of two classes, whose thresholds the report lists. */
    private static String thresholdFlag(ModelEvaluation evaluation, ClassificationMetrics classes) {
        String rarer = evaluation.label(1 - classes.majority().label());
        return SHELL_WORD.matcher(rarer).matches()
                ? "--threshold " + rarer + "=P"
                : "--threshold CLASS=P, where CLASS is " + ReportText.quoted(rarer);
    }

    /** @param leastLead the lead over the baseline at the worse end of the interval */
    private static Optional<ResultWarning> aboutLead(String metric, double lead, double leastLead, String remedy) {
        if (leastLead > 0) {
            return Optional.empty();
        }
        return Optional.of(
                lead > 0
                        ? new ResultWarning(
                                Finding.BASELINE_WITHIN_INTERVAL,
                                "the model's " + metric + " does not beat the baseline by more than chance could; "
                                        + remedy)
                        : new ResultWarning(
                                Finding.BASELINE_NOT_BEATEN,
                                "the model's " + metric + " does not beat the baseline; " + remedy));
    }

    private static String diagnosis(ModelEvaluation evaluation) {
        return evaluation.metrics().count() < FEW_EXAMPLES
                ? "the " + evaluation.measuredOn() + " set is too small to say much, so add examples"
                : WEAK_INPUTS;
    }

    private static ResultWarning equalLabels(ModelEvaluation evaluation) {
        return new ResultWarning(
                Finding.LABELS_ALL_EQUAL,
                "all labels of the " + evaluation.measuredOn()
                        + " set are equal, so no model can beat the baseline; give varied examples with --test");
    }

    private static Optional<ResultWarning> aboutClasses(
            ModelEvaluation evaluation,
            ClassificationMetrics classes,
            Finding code,
            String verb,
            Predicate<ClassCounts> affected) {
        List<ClassCounts> found =
                classes.presentClasses().stream().filter(affected).toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        double largest = classes.majority().weight();
        boolean weightsHelp = !evaluation.balanced() && found.stream().anyMatch(each -> 2 * each.weight() <= largest);
        return Optional.of(new ResultWarning(
                code,
                "the model " + verb + " " + evaluation.firstFew(found) + " on the " + evaluation.measuredOn() + " set; "
                        + (weightsHelp
                                ? "try --class-weight balanced"
                                : "add examples, or inputs that tell the classes apart")));
    }
}
