package computer.autonet.service.train.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import computer.autonet.ml.folder.ModelCard;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.run.BoughtFeatures;
import computer.autonet.service.train.run.ProjectFollower;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a model card says about its project. The record has it, because a verifier lacks the project's log. */
record ProjectClaims(
        String project,
        Oversight oversight,
        List<ModelCard.Contributor> contributors,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        BoughtFeatures boughtFeatures) {
    static ProjectClaims of(ProjectFollower.Finished run, Optional<BoughtFeatures> bought) {
        return new ProjectClaims(
                run.project().toString(),
                Oversight.of(run.terms()),
                run.pay().entrySet().stream()
                        .map(paid -> new ModelCard.Contributor(
                                paid.getKey().identity().toString(),
                                paid.getKey().role().label(),
                                paid.getValue().brief() + " ATN"))
                        .toList(),
                bought.orElse(null));
    }

    /** Keeps other claims out of the fields that cannot be recomputed. */
    void validate() {
        RecordJson.require(project.matches("project:[0-9a-f]{64}"), "project");
        oversight.validate();
        RecordJson.require(
                boughtFeatures == null
                        || (boughtFeatures.checked() >= 0 && boughtFeatures.checked() <= boughtFeatures.rows()),
                "number of bought features");
        RecordJson.require(
                contributors.stream()
                        .allMatch(each -> each.identity().matches("[0-9a-f]{64}")
                                && Role.labelled(each.role()).isPresent()
                                && each.paid().matches("[0-9]{1,60}([.][0-9]{1,18})? ATN")),
                "contributor");
    }
}
