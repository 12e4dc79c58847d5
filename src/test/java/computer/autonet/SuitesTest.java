package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every test runs in the unit stage or in a suite that {@code ./autonet test --all} knows. */
class SuitesTest {
    private static final List<String> MODIFIERS = List.of("alone", "computing");

    private static List<String> find(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> suites() throws IOException {
        return List.of(
                find("known='unit (.*)'", Path.of("src/test/test")).get(0).split(" ", -1));
    }

    @Test
    void theUnitStageLeavesOutExactlyTheSuitesAndCampaigns() throws IOException {
        assertThat(find("<tests.without>(.+)</", Path.of("pom.xml")))
                .containsExactly(String.join(",", suites()) + ",soak");
    }

    @Test
    void everyTaggedClassNamesASuite() throws IOException {
        List<String> suites = suites();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith("Test.java")).toList()) {
                List<String> tags = find("(?m)^ *@[a-z.]*Tag\\(\"(.*)\"\\)", file);
                if (!tags.isEmpty()) {
                    assertThat(tags.stream().filter(tag -> !MODIFIERS.contains(tag)))
                            .as("the tags of %s; CONTRIBUTING.md lists the suites", file)
                            .isNotEmpty()
                            .isSubsetOf(suites);
                }
            }
        }
    }
}
