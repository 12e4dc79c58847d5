package computer.autonet.ml.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A model folder's report.html: one file without scripts or links, in which names from the data stay text.
 *
 * @param result the final metric in words, shown if there is no evaluation
 * @param facts what was trained and how, by name
 * @param savedRound the round whose model the folder holds
 */
public record HtmlReport(
        String result,
        Map<String, String> facts,
        List<RoundLoss> curve,
        int savedRound,
        Optional<ModelEvaluation> evaluation) {
    /** The name of the fact that the saved model was trained again after it was scored. */
    public static final String REFIT = "refit";

    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>{}</title>
            <style>
            {}</style>
            </head>
            <body>
            <header><h1>{}</h1>
            {}</header>
            <main>
            {}
            {}
            </main>
            <footer><h2>Training run</h2><dl>{}</dl></footer>
            </body>
            </html>
            """;

    /** The validation loss after a round. */
    public record RoundLoss(int round, double loss) {}

    public String render() {
        String title = "Model report"
                + evaluation
                        .map(known -> ": " + ReportText.shortened(known.target().column()))
                        .orElse("");
        return render(
                title,
                evaluation.map(HtmlReport::summary).orElseGet(() -> Markup.of("<p>{}</p>", result)),
                evaluation.map(known -> new EvaluationSections(known).render()).orElse(Markup.EMPTY));
    }

    /** The page with this report's curve and facts. */
    String render(String title, Markup summary, Markup sections) {
        return Markup.of(
                        PAGE,
                        title,
                        styleSheet(),
                        title,
                        summary,
                        curve.isEmpty() ? Markup.EMPTY : learningCurve(),
                        sections,
                        Markup.each(
                                List.copyOf(facts.entrySet()),
                                fact -> Markup.of("<dt>{}</dt><dd>{}</dd>", fact.getKey(), fact.getValue())))
                .toString();
    }

    private static Markup styleSheet() {
        try (InputStream in = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
            return Markup.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Markup summary(ModelEvaluation evaluation) {
        return Markup.of(
                "{}<dl class='figures'>{}</dl>",
                Markup.each(
                        evaluation.warnings(),
                        warning -> Markup.of("<p class='warning'><b>Warning:</b> {}</p>", warning.message())),
                Markup.each(
                        evaluation.figures(),
                        figure -> Markup.of(
                                "<div><dt>{}</dt><dd><b>{}</b> {}</dd></div>",
                                figure.name(),
                                figure.value(),
                                figure.context())));
    }

    private Markup learningCurve() {
        var chart = new SvgChart(
                ChartAxis.counting("round", curve.get(curve.size() - 1).round()),
                ChartAxis.covering("validation loss", curve.stream().mapToDouble(RoundLoss::loss)));
        for (int i = 1; i < curve.size(); i++) {
            RoundLoss before = curve.get(i - 1);
            chart.line(
                    "curve",
                    before.round(),
                    before.loss(),
                    curve.get(i).round(),
                    curve.get(i).loss());
        }
        for (RoundLoss point : curve) {
            String tooltip = "round " + point.round() + ": " + ReportText.decimal(point.loss());
            chart.marker("point", 3, point.round(), point.loss(), tooltip);
            if (point.round() == savedRound) {
                chart.marker("ring", 7, point.round(), point.loss(), tooltip);
            }
        }
        boolean weighted = evaluation.filter(ModelEvaluation::balanced).isPresent();
        return Markup.section(
                "Learning curve",
                "The " + (weighted ? "class-weighted " : "")
                        + "loss on the validation set after each round. The "
                        + (facts.containsKey(REFIT) ? "scored" : "saved") + " model is that of round " + savedRound
                        + ".",
                chart.render());
    }
}
