package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A values file for the released chart is still accepted, and values that it leaves out keep their defaults. */
@Tag("compat")
class HelmValuesCompatTest {
    private static final Path CHART = Path.of("k8s/chart");
    private static final YAMLMapper YAML = new YAMLMapper();

    private static JsonNode read(Path file) throws IOException {
        return YAML.readTree(file.toFile());
    }

    @ParameterizedTest
    @EnumSource
    void everyReleasedValueKeepsItsDefault(Released release) throws IOException {
        assertSameDefaults("", read(release.file("helm/values.yaml")), read(CHART.resolve("values.yaml")));
    }

    private static void assertSameDefaults(String path, JsonNode released, JsonNode current) {
        if (released.isObject() && !released.isEmpty()) {
            released.properties()
                    .forEach(value -> assertSameDefaults(
                            path + "." + value.getKey(), value.getValue(), current.path(value.getKey())));
        } else {
            assertThat(current.toString()).as("the default of %s", path).isEqualTo(released.toString());
        }
    }

    /** The listed constraints repeat Kubernetes' own validation: a value that breaks one never gave a working installation. */
    @ParameterizedTest
    @EnumSource
    void theSchemaAddsOnlyConstraintsThatKubernetesEnforcesToo(Released release) throws IOException {
        assertThat(restrictions(
                        "", read(release.file("helm/values.schema.json")), read(CHART.resolve("values.schema.json"))))
                .isSubsetOf(Files.readAllLines(Path.of("src/test/resources/kubernetes-constraints.txt")));
    }

    @Test
    void aRemovedValueOrATighterConstraintIsReportedAndALooserOneIsNot() throws IOException {
        JsonNode released =
                YAML.readTree("properties: {a: {}, b: {minimum: 1, maximum: 5}, c: {enum: [x, z]}, d: {type: string}}");
        JsonNode current = YAML.readTree(
                "properties: {b: {minimum: 2, maximum: 9}, c: {enum: [x]}, d: {type: [string, number]}, e: {}}");

        assertThat(restrictions("", released, current))
                .containsExactly(".a was removed", ".b has minimum 2", ".c has enum [\"x\"]");
    }

    private static List<String> restrictions(String path, JsonNode released, JsonNode current) {
        if (current.isMissingNode()) {
            return List.of(path + " was removed");
        }
        List<String> found = new ArrayList<>();
        released.path("properties")
                .properties()
                .forEach(value -> found.addAll(restrictions(
                        path + "." + value.getKey(),
                        value.getValue(),
                        current.path("properties").path(value.getKey()))));
        for (Map.Entry<String, JsonNode> constraint : current.properties()) {
            JsonNode before = released.path(constraint.getKey());
            if (!before.equals(constraint.getValue())
                    && !isNoTighter(constraint.getKey(), before, constraint.getValue())) {
                found.add(path + " has " + constraint.getKey() + " " + constraint.getValue());
            }
        }
        return found;
    }

    private static boolean isNoTighter(String keyword, JsonNode before, JsonNode now) {
        return switch (keyword) {
            case "description", "title" -> true;
            case "properties" -> before.isObject();
            case "minimum", "minLength" -> before.isNumber() && now.asLong() <= before.asLong();
            case "maximum", "maxProperties" -> before.isNumber() && now.asLong() >= before.asLong();
            case "enum", "type" -> choices(now).containsAll(choices(before));
            case "items", "additionalProperties" ->
                now.asBoolean()
                        || (now.isObject() && restrictions("", before, now).isEmpty());
            default -> false;
        };
    }

    private static List<JsonNode> choices(JsonNode value) {
        return value.isArray() ? value.valueStream().toList() : List.of(value);
    }
}
