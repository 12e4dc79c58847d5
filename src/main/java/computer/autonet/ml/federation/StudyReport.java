package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.report.HtmlReport;
import computer.autonet.ml.report.StudyPage;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What all members know about a finished study, and all that its model folder holds (FEDL-10).
 *
 * @param guarantee lines for people
 * @param warning present if the noise was too strong for the rows
 */
record StudyReport(
        StudySettings study,
        SecureSums.Quorum quorum,
        StudyRows.Fitted fitted,
        JointScore score,
        Optional<JointFindings> findings,
        Attendance attendance,
        List<String> guarantee,
        Optional<String> warning) {
    ModelCard card() {
        boolean detailed = StudyPolicy.of(study).reportsDetails();
        Map<String, String> recipe = recipe();
        if (detailed) {
            recipe.put("attendance", attendance.describe());
        }
        return ModelCard.ofStudy(
                study.name(),
                Stream.concat(Stream.of(rows()), fitted.schema().stream()).toList(),
                recipe,
                result(),
                Stream.concat(guarantee.stream(), warning.stream()).toList(),
                detailed ? Stream.concat(figureLines(), warningLines()).toList() : List.of(),
                detailed ? Optional.of(page(List.of(), List.of())) : Optional.empty());
    }

    private Map<String, String> recipe() {
        Map<String, String> recipe = new LinkedHashMap<>();
        recipe.put("members", Integer.toString(quorum.members()));
        recipe.put("training", fitted.history().description());
        return recipe;
    }

    /** The HTML report. A page with a member's own warnings or lines must stay with that member. */
    String page(List<String> ownWarnings, List<String> ownLines) {
        TrainingHistory history = fitted.history();
        return new StudyPage(
                        "Study report: " + study.name(),
                        new HtmlReport(
                                result()
                                        + (history.keptRound() > 0
                                                ? ". They also chose the round, so the figures are slightly optimistic."
                                                : ""),
                                recipe(),
                                curve(),
                                history.keptRound(),
                                Optional.empty()),
                        Stream.concat(warnings().stream(), ownWarnings.stream()).toList(),
                        figures(),
                        classes(),
                        findings.map(JointFindings::recalls).orElse(List.of()),
                        findings.map(JointFindings::calibration).orElse(List.of()),
                        List.of(
                                new StudyPage.Listing(
                                        "This member",
                                        "This page depends on your own rows, and epsilon does not cover it. Share only the report in the output folder.",
                                        ownLines),
                                new StudyPage.Listing("Unknown figures", "", unknownFigures()),
                                new StudyPage.Listing(
                                        "Attendance",
                                        isEvaluation() ? "" : "The study began with " + rows() + ".",
                                        List.of(attendance.describe())),
                                new StudyPage.Listing(
                                        "Columns",
                                        "The model reads a value outside its column's range as the nearest bound.",
                                        fitted.schema()),
                                new StudyPage.Listing(
                                        "Privacy", "Nobody can verify a member's rows, training or noise.", guarantee)))
                .render();
    }

    /** No sum of boosting judges the last round (FEDT-05), so its point comes from the diagnostics of the same rows. */
    private List<HtmlReport.RoundLoss> curve() {
        TrainingHistory history = fitted.history();
        List<HtmlReport.RoundLoss> curve = new ArrayList<>(history.curve());
        if (findings.isPresent()
                && !curve.isEmpty()
                && curve.get(curve.size() - 1).round() < history.keptRound()) {
            double loss = findings.get().loss();
            if (fitted.model().manifest().schema().target() instanceof ExampleSchema.Regression number) {
                double standardizedError = loss / number.scale();
                loss = standardizedError * standardizedError;
            }
            curve.add(new HtmlReport.RoundLoss(history.keptRound(), loss));
        }
        return curve;
    }

    boolean isEvaluation() {
        return study.options().evaluate().isPresent();
    }

    private List<StudyPage.Figure> figures() {
        return findings.map(JointFindings::figures).orElse(List.of());
    }

    private List<String> classes() {
        return Preprocessing.from(fitted.model().preprocessing()).labels();
    }

    private List<String> unknownFigures() {
        return findings.stream()
                .flatMap(known -> known.unknown(classes()).stream())
                .map(name -> name + ": too few scored " + unit() + (isNoisy() ? " for this epsilon" : ""))
                .toList();
    }

    private Stream<String> figureLines() {
        return figures().stream()
                .map(each -> String.format(
                        Locale.ROOT,
                        "%-10s %s%s %s",
                        each.name(),
                        isNoisy() ? "about " : "",
                        each.value(),
                        each.context()));
    }

    private List<String> warnings() {
        return Stream.of(warning, findings.flatMap(known -> known.warning(isNoisy())), attendance.warning())
                .flatMap(Optional::stream)
                .toList();
    }

    private Stream<String> warningLines() {
        return warnings().stream().map(text -> "warning    " + text);
    }

    /** What the sums count. */
    private String unit() {
        return isNoisy() && study.options().person().isPresent() ? "persons" : "rows";
    }

    private String rows() {
        return String.format(
                Locale.ROOT,
                "%s%,.0f training %s of %d members",
                isNoisy() ? "about " : "",
                fitted.rows(),
                unit(),
                quorum.members());
    }

    private String result() {
        return score.describe(isNoisy(), (isEvaluation() ? "" : "held-out ") + unit());
    }

    private boolean isNoisy() {
        return study.epsilon().isPresent();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        String family = fitted.model().manifest().family();
        lines.add(
                isEvaluation()
                        ? "evaluated  " + family + " at " + quorum.members() + " members"
                        : "trained    " + family + " on " + rows());
        if (!fitted.dropped().isEmpty()) {
            lines.add("dropped    " + Cells.list(fitted.dropped()) + "; the model card says why");
        }
        lines.add("result     " + result());
        figureLines().forEach(lines::add);
        unknownFigures().forEach(text -> lines.add("unknown    " + text));
        PrivacyBudget.of(study).ifPresent(budget -> lines.add("spent      " + budget.describe()));
        warningLines().forEach(lines::add);
        return lines;
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("model", fitted.model().id().hash().toHex());
        json.put("family", fitted.model().manifest().family());
        json.put("trainingRows", Math.round(fitted.rows()));
        json.put("droppedColumns", fitted.dropped());
        json.put("metric", score.metric().label());
        score.interval().ifPresent(interval -> {
            json.put("value", interval.value());
            json.put("interval", List.of(interval.low(), interval.high()));
            json.put("heldOutRows", Math.round(score.rows()));
        });
        study.epsilon().ifPresent(epsilon -> {
            json.put("epsilon", epsilon);
            json.put("delta", study.delta());
        });
        findings.ifPresent(known -> known.addTo(json));
        if (fitted.history().keptRound() > 0) {
            json.put("keptRound", fitted.history().keptRound());
        }
        json.put("counted", unit());
        json.put("columns", fitted.schema());
        json.put("sums", attendance.sums());
        json.put("missedSums", attendance.missed());
        json.put("warnings", warnings());
        return json;
    }
}
