package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is delivered with Autonet can be taken under a licence that goes with Apache-2.0. */
@Tag("integration")
class LicencesTest {
    private static final Path BILL = Path.of("target", "bill-of-materials.json");

    /** By their SPDX identifiers. The last two of a library that is linked and not changed. */
    private static final Set<String> FITTING = Set.of(
            "Apache-2.0",
            "MIT",
            "MIT-0",
            "0BSD",
            "BSD-2-Clause",
            "BSD-3-Clause",
            "CC0-1.0",
            "Bouncy Castle Licence",
            "EPL-2.0",
            "LGPL-2.1-only");

    @Test
    void everyDependencyOffersALicenceThatFits() throws IOException {
        assumeTrue(Files.exists(BILL), "the bill of materials was not written: mvn -Pbill cyclonedx:makeBom");
        JsonNode components = new ObjectMapper().readTree(BILL.toFile()).path("components");
        assertThat(components).hasSizeGreaterThan(50);
        List<String> unfitting = new ArrayList<>();
        for (JsonNode component : components) {
            List<String> offered = new ArrayList<>();
            for (JsonNode choice : component.path("licenses")) {
                JsonNode licence = choice.path("license");
                offered.add(licence.path("id")
                        .asText(licence.path("name")
                                .asText(choice.path("expression").asText())));
            }
            if (component.path("group").asText().startsWith("com.twelvemonkeys.")) {
                // Its LICENSE.txt has three clauses. Its POM says "The BSD License", which CycloneDX maps to four.
                offered.replaceAll(id -> id.equals("BSD-4-Clause") ? "BSD-3-Clause" : id);
            }
            if (offered.stream().noneMatch(FITTING::contains)) {
                unfitting.add(component.path("name").asText() + " "
                        + component.path("version").asText() + ": " + offered);
            }
        }
        assertThat(unfitting).isEmpty();
    }
}
