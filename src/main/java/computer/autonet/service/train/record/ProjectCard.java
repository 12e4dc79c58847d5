package computer.autonet.service.train.record;

import computer.autonet.ml.folder.ModelCard;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.RecordVersion;
import computer.autonet.ml.report.HtmlReport;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.InputRole;
import computer.autonet.service.train.bounty.BountyShares;
import computer.autonet.service.train.run.BoughtFeatures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Builds a project's model card and report, for both {@code train} and {@code verify} (PROV-04).
 *
 * @param curve the validation of each round's model
 * @param source empty if this machine does not know how the data was read
 */
record ProjectCard(
        SavedModel model,
        RecordedRecipe recipe,
        SortedMap<Integer, RoundReport> curve,
        int resultRound,
        ProjectClaims claims,
        Optional<RecordedData> source,
        RecordVersion version,
        Optional<BountyShares> bounty) {
    /** @param data lines that describe the training data */
    ModelCard build(List<String> data, FinalScores scores, boolean refitted, Map<String, byte[]> attachments) {
        String result = scores.headline(model.manifest().schema().metric());
        Map<String, String> settings = recipe.describe(model.manifest(), claims.oversight(), version);
        bounty.map(BountyShares::facts).ifPresent(settings::putAll);
        if (refitted) {
            settings.put(
                    HtmlReport.REFIT,
                    "the saved model was trained again on all examples; the scores are those from before");
        }
        return new ModelCard(
                claims.project(),
                Stream.concat(data.stream(), bought().stream()).toList(),
                settings,
                rounds().map(point -> new ModelCard.RoundMetric(
                                point.getKey(), point.getValue().value()))
                        .toList(),
                result
                        + (isOwnModel() ? "; model of the test rows alone" : "; model of round " + resultRound)
                        + (refitted ? ", before the refit" : ""),
                claims.contributors(),
                ModelCard.CHECK_FILES + source.map(RecordedData::verifyFlags).orElse(""),
                scores.details(),
                Optional.of(report(result, settings, scores)),
                List.of(),
                baseModel(),
                attachments);
    }

    private boolean isOwnModel() {
        return bounty.flatMap(BountyShares::ownModel).isPresent();
    }

    /** The rounds that led to the model. */
    private Stream<Map.Entry<Integer, RoundReport>> rounds() {
        return isOwnModel() ? Stream.empty() : curve.entrySet().stream();
    }

    private Optional<String> bought() {
        return Optional.ofNullable(claims.boughtFeatures()).map(BoughtFeatures::line);
    }

    /** The name in the base's package URL. */
    private Optional<String> baseModel() {
        return source.flatMap(data -> data.input(InputRole.BASE))
                .map(base -> base.uri().substring(base.uri().indexOf('/') + 1))
                .filter(name -> !name.isEmpty());
    }

    private String report(String result, Map<String, String> settings, FinalScores scores) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("shape", model.manifest().toString());
        facts.putAll(settings);
        bought().ifPresent(line -> facts.put("market", line));
        facts.put("model", ModelFolder.savedId(model).toString());
        facts.put("project", claims.project());
        List<HtmlReport.RoundLoss> losses = rounds().map(point -> new HtmlReport.RoundLoss(
                        point.getKey(), point.getValue().loss()))
                .toList();
        return new HtmlReport(result, facts, losses, resultRound, scores.evaluation()).render();
    }
}
