package computer.autonet.ml.federation;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.evaluation.CalibrationBin;
import computer.autonet.ml.report.StudyPage;
import computer.autonet.port.training.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a study's {@link Diagnostics} show.
 *
 * @param baseline a constant prediction's accuracy or RMSE
 * @param loss the model's log loss or RMSE
 * @param baselineLoss the same for the constant
 * @param recalls of the classes with enough rows
 */
record JointFindings(
        Metric metric,
        double baseline,
        double loss,
        double baselineLoss,
        OptionalDouble auc,
        List<StudyPage.Recall> recalls,
        List<CalibrationBin> calibration) {
    List<StudyPage.Figure> figures() {
        List<StudyPage.Figure> figures = new ArrayList<>();
        boolean classes = metric == Metric.ACCURACY;
        figures.add(new StudyPage.Figure(
                "baseline",
                metric.format(baseline),
                classes ? "for always predicting the largest class" : "for always predicting the training mean"));
        if (classes) {
            figures.add(new StudyPage.Figure(
                    "log loss", format(metric, loss), "against " + format(metric, baselineLoss) + " for a constant"));
        }
        auc.ifPresent(
                value -> figures.add(new StudyPage.Figure("AUC", format(metric, value), "against 0.5 for guessing")));
        recalls.stream()
                .min(Comparator.comparingDouble(StudyPage.Recall::share))
                .ifPresent(lowest -> figures.add(new StudyPage.Figure(
                        "recall",
                        metric.format(lowest.share()),
                        "for " + Cells.quote(lowest.label()) + ", the lowest measured")));
        return figures;
    }

    /** Names the missing figures, because the lowest measured recall may leave out the class that matters. */
    List<String> unknown(List<String> classes) {
        List<String> measured = recalls.stream().map(StudyPage.Recall::label).toList();
        List<String> rare =
                classes.stream().filter(label -> !measured.contains(label)).toList();
        List<String> unknown = new ArrayList<>();
        if (classes.size() == 2 && auc.isEmpty()) {
            unknown.add("AUC");
        }
        if (!rare.isEmpty()) {
            unknown.add("the recall of " + Cells.list(rare));
        }
        return unknown;
    }

    Optional<String> warning(boolean noisy) {
        return loss <= baselineLoss || printAlike(metric, loss, baselineLoss)
                ? Optional.empty()
                : Optional.of("the model is worse than a constant: " + compare(metric, loss, baselineLoss)
                        + (noisy ? "; both figures include noise" : ""));
    }

    /** Whether two losses differ too little for a warning to show it. */
    static boolean printAlike(Metric metric, double loss, double other) {
        return format(metric, loss).equals(format(metric, other));
    }

    /** For example {@code log loss 0.264 against 0.196}. */
    static String compare(Metric metric, double loss, double other) {
        return (metric == Metric.ACCURACY ? "log loss" : metric.label()) + " " + format(metric, loss) + " against "
                + format(metric, other);
    }

    private static String format(Metric metric, double value) {
        return metric == Metric.ACCURACY ? String.format(Locale.ROOT, "%.3f", value) : metric.format(value);
    }

    void addTo(Map<String, Object> json) {
        json.put("baseline", baseline);
        auc.ifPresent(value -> json.put("auc", value));
        if (metric == Metric.ACCURACY) {
            json.put("logLoss", loss);
            json.put("baselineLogLoss", baselineLoss);
            json.put(
                    "recallClasses",
                    recalls.stream().map(StudyPage.Recall::label).toList());
            json.put("recall", recalls.stream().map(StudyPage.Recall::share).toList());
        }
    }
}
