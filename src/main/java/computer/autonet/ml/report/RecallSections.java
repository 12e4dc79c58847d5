package computer.autonet.ml.report;

import static computer.autonet.ml.report.ReportText.count;
import static computer.autonet.ml.report.ReportText.percent;

import computer.autonet.ml.evaluation.ClassCounts;
import computer.autonet.ml.evaluation.ThresholdCost;
import computer.autonet.port.training.Metric;
import java.util.List;

/** The report's tables of recall and precision: by class or tag, and by threshold. */
record RecallSections(ModelEvaluation evaluation) {
    /** Of more classes, only the first {@link #LISTED_ROWS} are unfolded. */
    private static final int MAX_TABULATED = 12;

    private static final int LISTED_ROWS = 10;

    Markup thresholds(List<ThresholdCost> costs) {
        String name = ReportText.quoted(evaluation.label(costs.get(0).counts().label()));
        return Markup.section(
                "Thresholds",
                "The result of predicting " + name
                        + " whenever its probability is at least P, as predict --threshold CLASS=P does."
                        + evaluation.countsNote(),
                Markup.table(
                        List.of("P", "recall", "precision", "missed", "false alarms"),
                        Markup.each(
                                costs,
                                cost -> Markup.of(
                                        "<tr><th scope='row'>{}</th><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr>",
                                        cost.threshold(),
                                        percent(cost.counts().recall().value()),
                                        cost.counts()
                                                .precision()
                                                .map(ReportText::percent)
                                                .orElse("-"),
                                        count(cost.missed()),
                                        count(cost.falseAlarms())))));
    }

    Markup recalls() {
        List<ClassCounts> present = evaluation.metrics().presentClasses();
        Markup tables = present.size() <= MAX_TABULATED
                ? recallTable(present)
                : Markup.of(
                        "{}<details><summary>The other {} classes</summary>{}</details>",
                        recallTable(present.subList(0, LISTED_ROWS)),
                        present.size() - LISTED_ROWS,
                        recallTable(present.subList(LISTED_ROWS, present.size())));
        return Markup.section(
                "Recall per class",
                "Recall is the share of a class that the model finds; precision is the share of its predictions of that class that are right."
                        + evaluation
                                .unmeasured(evaluation.metrics())
                                .map(text -> " Not listed: " + text + ".")
                                .orElse(""),
                tables);
    }

    private Markup recallTable(List<ClassCounts> classes) {
        return Markup.table(
                List.of("class", "recall", "precision", "examples"),
                Markup.each(
                        classes,
                        each -> Markup.of(
                                "<tr><th scope='row'>{}{}</th><td title='95% interval {}'>{}</td><td>{}</td><td>{}</td></tr>",
                                Markup.name(evaluation.label(each.label())),
                                Markup.bar(each.recall().value(), false),
                                ReportText.range(Metric.ACCURACY, each.recall()),
                                percent(each.recall().value()),
                                each.precision().map(ReportText::percent).orElse("-"),
                                count(each.examples()))));
    }
}
