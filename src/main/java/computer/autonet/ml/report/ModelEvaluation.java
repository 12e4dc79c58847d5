package computer.autonet.ml.report;

import static computer.autonet.ml.report.ReportText.count;
import static computer.autonet.ml.report.ReportText.decimal;
import static computer.autonet.ml.report.ReportText.percent;
import static computer.autonet.ml.report.ReportText.range;

import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.evaluation.ClassCounts;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.ConfidenceInterval;
import computer.autonet.ml.evaluation.HeldOutMetrics;
import computer.autonet.ml.evaluation.PermutationImportance.ColumnEffect;
import computer.autonet.ml.evaluation.RegressionMetrics;
import computer.autonet.ml.evaluation.TagMetrics;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.port.training.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A supervised model's metrics, with the names that explain them. Its text is not escaped.
 *
 * @param measuredOn {@code test} or {@code validation}
 * @param balanced whether the model was trained with balanced class weights
 * @param importance empty unless the model reads a table's columns
 * @param caveats what the data and the training showed, apart from the metrics
 * @param version of the record whose card and report it words
 */
public record ModelEvaluation(
        HeldOutMetrics.Measured measured,
        String measuredOn,
        Preprocessing.TargetEncoding target,
        boolean balanced,
        List<ColumnEffect> importance,
        List<ScoreCaveat> caveats,
        RecordVersion version) {
    /** A formatted metric, and what to compare it with. */
    record Figure(String name, String value, String context) {}

    /** The metrics that people see and warnings judge: the weighted ones, if the rows have weights. */
    public HeldOutMetrics metrics() {
        return measured.weighted().orElse(measured.unweighted());
    }

    /** All reasons to distrust the score or the model. */
    public List<ScoreCaveat> warnings() {
        return Stream.concat(
                        caveats.stream(),
                        ResultWarning.about(this).stream()
                                .map(warning -> new ScoreCaveat(warning.code().name(), warning.message())))
                .toList();
    }

    boolean isWeighted() {
        return measured.weighted().isPresent();
    }

    /** A sentence to append to the explanation of a table of counts. */
    String countsNote() {
        return isWeighted() ? " Counts are of rows, without their weights." : "";
    }

    /** The name of a class or tag. */
    public String label(int index) {
        return target instanceof Preprocessing.TagTarget tags
                ? tags.tags().get(index)
                : ((Preprocessing.ClassTarget) target).labels().get(index);
    }

    String firstFew(List<ClassCounts> classes) {
        return ReportText.firstFew(
                classes.stream().map(each -> label(each.label())).toList());
    }

    /** The classes that the measured set lacks, as a phrase. */
    Optional<String> unmeasured(HeldOutMetrics classes) {
        return Optional.of(classes.classes().stream()
                        .filter(each -> each.examples() == 0)
                        .toList())
                .filter(absent -> !absent.isEmpty())
                .map(absent -> "the " + measuredOn + " set has no example of " + firstFew(absent));
    }

    List<Figure> figures() {
        if (metrics() instanceof TagMetrics tags) {
            return figures(tags);
        }
        return metrics() instanceof ClassificationMetrics classes
                ? figures(classes)
                : figures((RegressionMetrics) metrics());
    }

    private List<Figure> figures(TagMetrics tags) {
        List<Figure> figures = new ArrayList<>(scoreAndBaseline(
                Metric.F1,
                tags.baselineTags() == 0 ? "no tag" : firstFew(tags.classes().subList(0, tags.baselineTags()))));
        figures.add(new Figure("micro F1", Metric.F1.format(tags.microF1()), ""));
        return figures;
    }

    private List<Figure> figures(ClassificationMetrics classes) {
        List<Figure> figures = new ArrayList<>(scoreAndBaseline(
                Metric.ACCURACY, ReportText.quoted(label(classes.majority().label()))));
        if (balanced) {
            ConfidenceInterval recall = classes.balancedAccuracy();
            figures.add(new Figure(
                    "balanced",
                    percent(recall.value()),
                    "mean recall (95% interval " + range(Metric.ACCURACY, recall) + "; baseline "
                            + percent(classes.baselineBalancedAccuracy()) + ")"));
        }
        figures.add(new Figure(
                "log loss",
                decimal(classes.logLoss()),
                "(baseline " + decimal(classes.baselineLogLoss())
                        + (balanced ? "; both without class weights)" : ")")));
        figures.add(classes.auc()
                .map(area -> new Figure("AUC", decimal(area), "(baseline 0.5)"))
                .orElseGet(() -> new Figure("macro F1", decimal(classes.macroF1()), "")));
        return figures;
    }

    private List<Figure> figures(RegressionMetrics numbers) {
        List<Figure> figures = new ArrayList<>(scoreAndBaseline(Metric.RMSE, "the mean"));
        figures.add(new Figure("mae", Metric.RMSE.format(numbers.meanAbsoluteError()), ""));
        numbers.deviance()
                .ifPresent(deviance -> figures.add(new Figure(
                        "deviance",
                        decimal(deviance.value()),
                        "(" + deviance.distribution() + "; baseline " + decimal(deviance.baseline()) + ")")));
        numbers.rSquared().ifPresent(share -> figures.add(new Figure("R squared", decimal(share), "(baseline 0)")));
        return figures;
    }

    private List<Figure> scoreAndBaseline(Metric metric, String constant) {
        HeldOutMetrics metrics = metrics();
        String rows = ReportText.examples(metrics.count())
                + (measured.groups() == 0
                        ? ""
                        : " in " + count(measured.groups()) + (measured.groups() == 1 ? " group" : " groups"))
                + (isWeighted() ? ", weighted" : "");
        var score = new Figure(
                metric.label(),
                metric.format(metrics.score().value()),
                "on the " + measuredOn + " set (" + rows + "; 95% interval " + range(metric, metrics.score()) + ")");
        var baseline = new Figure("baseline", metric.format(metrics.baseline()), "by always predicting " + constant);
        var unweighted = new Figure(
                "unweighted",
                metric.format(measured.unweighted().score().value()),
                metric.label() + " if each row counts once");
        return isWeighted() ? List.of(score, baseline, unweighted) : List.of(score, baseline);
    }

    /** Aligned lines with the metrics, the lowest {@code maxClasses} recalls and the warnings. */
    public List<String> lines(int maxClasses) {
        List<String> lines = new ArrayList<>();
        figures().forEach(figure -> lines.add(line(figure.name(), figure.value() + " " + figure.context())));
        List<String> recalls = recalls(metrics(), maxClasses);
        for (int i = 0; i < recalls.size(); i++) {
            lines.add(line(i == 0 ? "recall" : "", recalls.get(i)));
        }
        warnings().forEach(warning -> lines.add(line("warning", warning.message())));
        return lines;
    }

    private List<String> recalls(HeldOutMetrics classes, int limit) {
        List<ClassCounts> present = classes.presentClasses();
        List<String> lines = new ArrayList<>();
        present.stream()
                .limit(limit)
                .forEach(each -> lines.add(String.format(
                        Locale.ROOT,
                        "%-6s %s (%s)%s",
                        percent(each.recall().value()),
                        ReportText.quoted(label(each.label())),
                        isWeighted()
                                ? ReportText.examples(each.examples())
                                : count(each.correct()) + " of " + count(each.examples()),
                        each.precision()
                                .filter(any -> version != RecordVersion.V1)
                                .map(share -> ", precision " + percent(share))
                                .orElse(""))));
        if (present.size() > limit) {
            lines.add(percent(present.get(limit).recall().value()) + " or more for the other "
                    + (present.size() - limit));
        }
        unmeasured(classes).ifPresent(lines::add);
        return lines;
    }

    private static String line(String name, String text) {
        return String.format(Locale.ROOT, "%-10s %s", name, text).stripTrailing();
    }
}
