package computer.autonet;

import com.typesafe.config.ConfigFactory;
import computer.autonet.service.settings.Setting;
import computer.autonet.support.ProgramDefaults;
import computer.autonet.testkit.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates docs/reference/environment.md from {@link #LIST}, the variables' readers in the source, and the settings of a node. */
final class EnvironmentReference {
    static final Path LIST = Path.of("src/test/resources/environment-variables.txt");

    private static final String SEPARATOR = " | ";
    private static final String SETTINGS = "{settings}";
    private static final String TUNING = "{tuning}";
    private static final String TESTS_HEADING = "## Tests and benchmarks";

    /** @param names one or more variables with the same meaning */
    record Row(List<String> names, String standard, String meaning) {
        static Row of(String line) {
            String[] cells = line.split(" \\| ", 3);
            return new Row(List.of(cells[0].split(", ", -1)), cells[1], cells[2]);
        }

        Stream<String> keys() {
            return names.stream().map(name -> name.toUpperCase(Locale.ROOT));
        }
    }

    private final List<String> lines;

    EnvironmentReference() throws IOException {
        this.lines = Files.readAllLines(LIST).stream()
                .filter(line -> !line.startsWith("//"))
                .toList();
    }

    List<String> variables() {
        return variables(lines);
    }

    /** The variables above the section on tests. */
    List<String> productVariables() {
        return variables(lines.subList(0, lines.indexOf(TESTS_HEADING)));
    }

    private static List<String> variables(List<String> lines) {
        return lines.stream()
                .filter(line -> line.contains(SEPARATOR))
                .flatMap(line -> Row.of(line).keys())
                .toList();
    }

    String page(Map<String, Set<String>> readers) {
        var page = new StringBuilder("# Environment variables\n")
                .append(GeneratedPage.notice(EnvironmentReferenceTest.class));
        boolean inTable = false;
        boolean ofTests = false;
        for (String line : lines) {
            ofTests |= line.equals(TESTS_HEADING);
            boolean isRow = line.contains(SEPARATOR);
            if (isRow && !inTable) {
                page.append(GeneratedPage.tableHead("variable", "default", "meaning", "read by"));
            }
            inTable = isRow;
            page.append(
                    switch (line) {
                        case SETTINGS -> settings();
                        case TUNING -> tuning();
                        default -> isRow ? row(Row.of(line), readers, ofTests) : line + "\n";
                    });
        }
        return page.toString();
    }

    private static String row(Row row, Map<String, Set<String>> readers, boolean ofTests) {
        return GeneratedPage.row(
                "`" + String.join("`, `", row.names()) + "`",
                row.standard(),
                row.meaning(),
                row.keys()
                        .flatMap(name -> readers.getOrDefault(name, Set.of()).stream())
                        .filter(part -> ofTests || !part.equals(EnvironmentReads.TESTS))
                        .distinct()
                        .sorted(String.CASE_INSENSITIVE_ORDER)
                        .collect(Collectors.joining(", ")));
    }

    private static String settings() {
        return GeneratedPage.tableHead("variable", "default", "meaning")
                + Setting.all().stream()
                        .map(setting -> GeneratedPage.row(
                                "`" + setting.variable() + "`",
                                setting.standardText().isEmpty() ? "empty" : "`" + setting.standardText() + "`",
                                GeneratedPage.escape(setting.meaning())))
                        .collect(Collectors.joining());
    }

    /** The other keys that {@code Settings.load} takes from the environment. */
    private static String tuning() {
        Set<String> described = Setting.all().stream().map(Setting::variable).collect(Collectors.toSet());
        var table = new StringBuilder(GeneratedPage.tableHead("file", "variables"));
        for (String file : List.of("cluster.conf", "journal-embedded.conf", "journal-cassandra.conf")) {
            table.append(GeneratedPage.row(
                    "`" + file + "`",
                    ConfigFactory.parseResources(ProgramDefaults.resource(file))
                            .getConfig("autonet")
                            .entrySet()
                            .stream()
                            .map(entry -> Setting.variable("autonet." + entry.getKey()))
                            .filter(name -> !described.contains(name))
                            .sorted()
                            .collect(Collectors.joining("`, `", "`", "`"))));
        }
        return table.toString();
    }
}
