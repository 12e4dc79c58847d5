package computer.autonet.ml.federation;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.federation.StudySettings;
import java.util.List;
import java.util.Optional;

/** Builds study settings from the few that a test cares about. */
final class Studies {
    private final ObjectNode given = JSON.createObjectNode();

    private Studies() {}

    /** Takes {@code key=value} pairs as in a study file; a list's items are separated by commas. */
    static StudySettings of(String... settings) {
        var study = new Studies();
        for (String setting : settings) {
            int split = setting.indexOf('=');
            study.given.put(setting.substring(0, split), setting.substring(split + 1));
        }
        return new StudySettings(
                study.text("name").orElse("study"),
                study.text("label"),
                study.list("classes"),
                study.text("text"),
                study.text("model").orElse(StudySettings.AUTO),
                study.list("columns"),
                study.list("ignore"),
                study.list("categorical"),
                study.text("lora").map(Integer::valueOf).orElse(0),
                study.text("rounds").map(Integer::valueOf),
                study.text("steps").map(Integer::valueOf),
                study.text("epsilon").map(Double::valueOf),
                study.text("delta").map(Double::valueOf).orElse(StudySettings.DEFAULT_DELTA),
                study.text("protocol")
                        .map(Integer::valueOf)
                        .flatMap(StudyProtocol::numbered)
                        .orElse(StudyProtocol.LATEST),
                study.text("person")
                        .map(StudyOptions.NONE::withPerson)
                        .orElse(StudyOptions.NONE)
                        .withIdentifiers(study.list("identifiers")));
    }

    private Optional<String> text(String key) {
        return Optional.of(given.path(key).asText()).filter(value -> !value.isEmpty());
    }

    private List<String> list(String key) {
        return text(key).map(value -> List.of(value.split(",", -1))).orElse(List.of());
    }
}
