package computer.autonet.ml.report;

import computer.autonet.ml.evaluation.CalibrationBin;
import java.util.List;

/**
 * The report of a federation's study, which has totals and no single predictions.
 *
 * @param frame the result, the learning curve and the facts
 * @param classes empty for a regression
 */
public record StudyPage(
        String title,
        HtmlReport frame,
        List<String> warnings,
        List<Figure> figures,
        List<String> classes,
        List<Recall> recalls,
        List<CalibrationBin> calibration,
        List<Listing> listings) {
    /** A headline number. */
    public record Figure(String name, String value, String context) {}

    /** The share of a class's examples that the model finds. */
    public record Recall(String label, double share, long examples) {}

    /** A section of plain lines, which is left out if there are none. */
    public record Listing(String heading, String explanation, List<String> lines) {}

    public String render() {
        Markup summary = Markup.of(
                "{}<p>{}</p><dl class='figures'>{}</dl>",
                Markup.each(warnings, text -> Markup.of("<p class='warning'><b>Warning:</b> {}</p>", text)),
                frame.result(),
                Markup.each(
                        figures,
                        each -> Markup.of(
                                "<div><dt>{}</dt><dd><b>{}</b> {}</dd></div>",
                                each.name(),
                                each.value(),
                                each.context())));
        return frame.render(
                title,
                summary,
                Markup.join(List.of(
                        calibration.isEmpty() ? Markup.EMPTY : calibrationChart(),
                        recalls.isEmpty() ? Markup.EMPTY : recallTable(),
                        Markup.each(listings, StudyPage::listing))));
    }

    private Markup calibrationChart() {
        if (classes.isEmpty()) {
            return EvaluationSections.calibration(
                    calibration, "Examples are grouped by their prediction.", "mean prediction", "mean label");
        }
        String subject = classes.size() == 2 ? ReportText.quoted(classes.get(1)) : "their predicted class";
        return EvaluationSections.calibration(
                calibration,
                "Examples are grouped by the probability of " + subject + ".",
                "predicted probability",
                "observed frequency");
    }

    private Markup recallTable() {
        return Markup.section(
                "Recall per class",
                "Recall is the share of a class that the model finds."
                        + (recalls.size() < classes.size() ? " Classes with too few examples are not listed." : ""),
                Markup.table(
                        List.of("class", "recall", "examples"),
                        Markup.each(
                                recalls,
                                each -> Markup.of(
                                        "<tr><th scope='row'>{}{}</th><td>{}</td><td>{}</td></tr>",
                                        Markup.name(each.label()),
                                        Markup.bar(each.share(), false),
                                        ReportText.percent(each.share()),
                                        ReportText.count(each.examples())))));
    }

    private static Markup listing(Listing listing) {
        return listing.lines().isEmpty()
                ? Markup.EMPTY
                : Markup.section(
                        listing.heading(),
                        listing.explanation(),
                        Markup.of(
                                "<table>{}</table>",
                                Markup.each(
                                        listing.lines(), line -> Markup.of("<tr><th scope='row'>{}</th></tr>", line))));
    }
}
