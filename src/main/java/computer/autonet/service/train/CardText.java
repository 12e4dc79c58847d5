package computer.autonet.service.train;

import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.role.Role;
import java.util.List;

/**
 * The texts of a project's model card. The record has them, because a verifier lacks the project's log.
 *
 * @param data lines that describe the training data
 */
record CardText(
        String project,
        Oversight oversight,
        List<ModelCard.Contributor> contributors,
        List<String> data,
        String result,
        List<String> evaluation) {
    static CardText of(ProjectFollower.Finished run, List<String> data, FinalScores scores, Metric metric) {
        return new CardText(
                run.project().toString(),
                Oversight.of(run.terms()),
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
        oversight.validate();
        RecordJson.require(
                contributors.stream()
                        .allMatch(each -> each.identity().matches("[0-9a-f]{64}")
                                && Role.labelled(each.role()).isPresent()
                                && each.paid().matches("[0-9]{1,60}([.][0-9]{1,18})? ATN")),
                "contributor");
    }
}
