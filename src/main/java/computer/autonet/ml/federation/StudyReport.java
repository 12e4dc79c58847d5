package computer.autonet.ml.federation;

import computer.autonet.ml.data.folder.ModelCard;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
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
        List<String> guarantee,
        Optional<String> warning) {
    ModelCard card() {
        Map<String, String> recipe = new LinkedHashMap<>();
        recipe.put("members", Integer.toString(quorum.members()));
        recipe.put("training", fitted.history().description());
        return ModelCard.ofStudy(
                study.name(),
                Stream.concat(Stream.of(rows()), fitted.schema().stream()).toList(),
                recipe,
                result(),
                Stream.concat(guarantee.stream(), warning.stream()).toList());
    }

    private String rows() {
        return String.format(
                Locale.ROOT,
                "%s%,.0f training rows of %d members",
                isNoisy() ? "about " : "",
                fitted.rows(),
                quorum.members());
    }

    private String result() {
        return score.describe(isNoisy());
    }

    private boolean isNoisy() {
        return study.epsilon().isPresent();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("trained    " + fitted.model().manifest().family() + " on " + rows());
        if (!fitted.dropped().isEmpty()) {
            lines.add("dropped    " + Cells.list(fitted.dropped()) + "; the model card says why");
        }
        lines.add("result     " + result());
        PrivacyBudget.of(study).ifPresent(budget -> lines.add("spent      " + budget.describe()));
        warning.ifPresent(text -> lines.add("warning    " + text));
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
        json.put("warnings", warning.stream().toList());
        return json;
    }
}
