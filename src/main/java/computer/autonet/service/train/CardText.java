package computer.autonet.service.train;

import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.port.training.Metric;
import java.util.List;

/**
 * The texts of a project's model card. The record has them, because a verifier lacks the project's log and may lack the test data.
 *
 * @param oversight when the project ends and how it is checked
 * @param data lines that describe the training data
 */
record CardText(
        String project,
        List<Setting> oversight,
        List<ModelCard.Contributor> contributors,
        List<String> data,
        String result,
        List<String> evaluation) {
    /** Settings are a list, because JSON objects have no order. */
    record Setting(String name, String text) {}

    static CardText of(ProjectFollower.Finished run, List<String> data, FinalScores scores, Metric metric) {
        return new CardText(
                run.project().toString(),
                TrainingResult.oversight(run.terms()).entrySet().stream()
                        .map(line -> new Setting(line.getKey(), line.getValue()))
                        .toList(),
                run.pay().entrySet().stream()
                        .map(paid -> new ModelCard.Contributor(
                                paid.getKey().identity().toString(),
                                paid.getKey().role().label(),
                                paid.getValue().brief() + " ATN"))
                        .toList(),
                data,
                scores.headline(metric),
                scores.details());
    }

    /** Keeps other claims out of the fields that cannot be recomputed. */
    void validate() {
        RecordJson.require(project.matches("project:[0-9a-f]{64}"), "project");
        RecordJson.require(
                oversight.stream().allMatch(setting -> setting.name().matches("patience|replay|proposers|challenges")),
                "oversight");
        RecordJson.require(
                contributors.stream()
                        .allMatch(each -> (each.identity() + " " + each.role() + " " + each.paid())
                                .matches("[0-9a-f]{64} [a-z]+ \\S+ ATN")),
                "contributor");
    }
}
