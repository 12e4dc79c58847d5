package computer.autonet.ml.report;

import static computer.autonet.ml.report.ReportText.count;

import computer.autonet.ml.evaluation.ClassCounts;
import computer.autonet.ml.evaluation.ClassificationMetrics;
import computer.autonet.ml.evaluation.ClassificationMetrics.Confusion;
import java.util.List;

/** The sections of a classifier's report: the confusion matrix and the most frequent mistakes. */
record ClassSections(ModelEvaluation evaluation, ClassificationMetrics metrics) {
    /** More classes are drawn as a heat map, without counts. */
    private static final int MAX_TABULATED = 12;

    /** More columns are headed by letters. */
    private static final int MAX_NAMED = 3;

    private static final int MAX_CELLS = 5_000;
    private static final int LISTED_ROWS = 10;

    List<Markup> render() {
        List<ClassCounts> classes = metrics.classes();
        return classes.size() <= MAX_TABULATED ? List.of(matrix(classes)) : List.of(heatMap(classes), mistakes());
    }

    private Markup name(int label) {
        return Markup.name(evaluation.label(label));
    }

    private Markup matrix(List<ClassCounts> classes) {
        boolean named = classes.size() <= MAX_NAMED;
        Markup headings = Markup.each(
                classes, column -> Markup.of("<th scope='col'>{}</th>", named ? name(column.label()) : letter(column)));
        Markup rows = Markup.each(
                classes,
                row -> Markup.of(
                        "<tr><th scope='row'>{} {}</th>{}</tr>",
                        named ? Markup.EMPTY : letter(row),
                        name(row.label()),
                        Markup.each(classes, column -> cell(row, column.label()))));
        return Markup.section(
                "Confusion matrix",
                "Rows are true classes and columns predicted ones. Stronger colours are larger shares of a row."
                        + evaluation.countsNote(),
                Markup.of(
                        "<div class='scroll' tabindex='0'><table class='matrix {}'><tr><td></td>{}</tr>\n{}</table></div>",
                        named ? "named" : "dense",
                        headings,
                        rows));
    }

    private static Markup letter(ClassCounts counts) {
        return Markup.of("<b>{}</b>", (char) ('A' + counts.label()));
    }

    private Markup cell(ClassCounts row, int predicted) {
        long examples = metrics.confusion(row.label(), predicted);
        return examples == 0
                ? Markup.of("<td class='zero'>0</td>")
                : Markup.of(
                        "<td class='{}' style='--share:{}'>{}</td>",
                        style(row.label(), predicted),
                        (double) examples / row.examples(),
                        count(examples));
    }

    private static String style(int actual, int predicted) {
        return actual == predicted ? "hit" : "miss";
    }

    private Markup heatMap(List<ClassCounts> classes) {
        List<Confusion> cells = metrics.confusions();
        Markup squares = Markup.each(
                cells.stream().limit(MAX_CELLS).toList(),
                cell -> Markup.of(
                        "<rect class='{}' x='{}' y='{}' width='1' height='1' style='--share:{}'><title>{} predicted as {}: {}</title></rect>",
                        style(cell.actual(), cell.predicted()),
                        cell.predicted(),
                        cell.actual(),
                        Math.sqrt((double) cell.count()
                                / classes.get(cell.actual()).examples()),
                        ReportText.quoted(evaluation.label(cell.actual())),
                        ReportText.quoted(evaluation.label(cell.predicted())),
                        count(cell.count())));
        return Markup.section(
                "Confusion matrix",
                "Rows are the " + count(classes.size())
                        + " true classes and columns the predicted ones; mistakes lie off the diagonal. Point at a cell for its names."
                        + evaluation.countsNote()
                        + (cells.size() > MAX_CELLS
                                ? " Only the " + count(MAX_CELLS) + " largest cells are drawn."
                                : ""),
                Markup.of(
                        "<svg class='heat' viewBox='0 0 {} {}' role='img' aria-label='confusion matrix'>{}</svg>",
                        classes.size(),
                        classes.size(),
                        squares));
    }

    private Markup mistakes() {
        List<Confusion> mistakes = metrics.confusions().stream()
                .filter(cell -> cell.actual() != cell.predicted())
                .limit(LISTED_ROWS)
                .toList();
        if (mistakes.isEmpty()) {
            return Markup.EMPTY;
        }
        Markup rows = Markup.each(
                mistakes,
                cell -> Markup.of(
                        "<tr><th scope='row'>{}<br><small>predicted as</small> {}</th><td>{}</td></tr>",
                        name(cell.actual()),
                        name(cell.predicted()),
                        count(cell.count())));
        return Markup.section(
                "Most frequent mistakes",
                "Classes that are often confused may overlap, or be labelled inconsistently.",
                Markup.table(List.of("true class", "examples"), rows));
    }
}
