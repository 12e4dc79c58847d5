package computer.autonet.service.train;

import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.report.HtmlReport;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.task.RoundReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Builds a project's model card and report, with the same bytes for {@code train} and {@code verify} (PROV-04).
 *
 * @param curve the validation of each round's model
 */
record ProjectCard(
        SavedModel model,
        RecordedRecipe recipe,
        SortedMap<Integer, RoundReport> curve,
        int resultRound,
        String verifyFlags) {
    private ModelCard withoutReport(CardText text) {
        return new ModelCard(
                text.project(),
                text.data(),
                settings(text),
                curve.entrySet().stream()
                        .map(point -> new ModelCard.RoundMetric(
                                point.getKey(), point.getValue().value()))
                        .toList(),
                text.result() + "; model of round " + resultRound,
                text.contributors(),
                ModelCard.CHECK_FILES + verifyFlags,
                text.evaluation(),
                Optional.empty());
    }

    ModelCard withReport(CardText text, FinalScores scores) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("shape", model.manifest().toString());
        facts.putAll(settings(text));
        facts.put("model", ModelFolder.savedId(model).toString());
        facts.put("project", text.project());
        List<HtmlReport.RoundLoss> losses = curve.entrySet().stream()
                .map(point -> new HtmlReport.RoundLoss(
                        point.getKey(), point.getValue().loss()))
                .toList();
        return withoutReport(text)
                .withReport(
                        text.evaluation(),
                        new HtmlReport(text.result(), facts, losses, resultRound, scores.evaluation()).render());
    }

    private Map<String, String> settings(CardText text) {
        return recipe.describe(model.manifest(), text.oversight());
    }
}
