package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every rule of docs/spec has an address that both the code and a test name: {@code YUMA-07}, in a method's name yuma07. */
class SpecificationTest {
    /** A row of a table, a heading, or the first words of a paragraph. */
    private static final Pattern RULE =
            Pattern.compile("^(?:\\| *(?=\\S+ *\\|)|#+ +|\\*\\*(?=\\S+\\.\\*\\*))([A-Z]+-\\d{2})\\b");

    private static final Pattern ID = Pattern.compile("\\b([A-Z]+)-\\d{2}\\b");

    private static final Pattern FIRST_COLUMN = Pattern.compile("(?m)^\\| ([^|]+) \\|");

    @Test
    void everyRuleIsNamedByCodeAndByATest() throws IOException {
        var rules = new TreeMap<String, Path>();
        var twice = new TreeSet<String>();
        var pages = new ArrayList<Path>();
        files(".md", "docs/spec").forEach(pages::add);
        pages.add(Path.of("docs/models/data.md"));
        pages.add(Path.of("docs/models/columns.md"));
        for (Path page : pages) {
            for (String line : Files.readAllLines(page)) {
                var rule = RULE.matcher(line);
                if (rule.find() && rules.put(rule.group(1), page) != null) {
                    twice.add(rule.group(1));
                }
            }
        }
        assertThat(rules).as("docs/spec has rules").isNotEmpty();
        assertThat(twice).as("rules with the same id: number one anew").isEmpty();

        String writtenCode = text(".java", "src/main/java") + text(".sol", "contracts/src");
        String writtenTests = text(".java", "src/test/java") + text(".sol", "contracts/test");
        var kinds = new TreeSet<String>();
        rules.keySet().forEach(id -> kinds.add(id.substring(0, id.indexOf('-'))));
        assertThat(ID.matcher(text(".md", "docs") + writtenCode + writtenTests)
                        .results()
                        .filter(id -> kinds.contains(id.group(1)))
                        .map(MatchResult::group)
                        .filter(id -> !rules.containsKey(id)))
                .as("ids that no rule has: begin a row, a heading or a paragraph (**DATA-01.** ...) with it")
                .isEmpty();

        String code = possibleIds(writtenCode).toUpperCase(Locale.ROOT);
        String tests = possibleIds(writtenTests).toUpperCase(Locale.ROOT);
        assertThat(rules.keySet().stream().filter(id -> !names(code, id)))
                .as("rules that no code names: say in a comment where each is kept")
                .isEmpty();
        assertThat(rules.keySet().stream().filter(id -> !names(tests, id)))
                .as("rules that no test names: begin a test's name with the id, such as yuma07...")
                .isEmpty();
    }

    /** Whoever writes a program looks a code up where programs are explained. */
    @Test
    void codesThatProgramsAndTheirUsersGetAreExplained() throws IOException {
        Pattern refusal = Pattern.compile("\\bCode\\.([A-Z_]+)");
        List<String> refusals = found(refusal, text(".java", "src/main/java/computer/autonet/protocol/program"));
        List<String> ofMandates =
                found(refusal, text(".java", "src/main/java/computer/autonet/protocol/account/MandateRules.java"));
        List<String> faults = found(
                Pattern.compile("\"([A-Z]{2,}(?:_[A-Z]+)*)[\":]"),
                text(".java", "src/main/java/computer/autonet/adapter/wasm"));
        String guide = Files.readString(Path.of("docs/program.md"));
        assertThat(codes(guide.substring(guide.indexOf("## What refusals mean"))))
                .containsAll(refusals)
                .containsAll(ofMandates)
                .containsAll(faults)
                .contains("NOT_AUTHORISED", "BEYOND_MANDATE", "TOO_DEEP");
        assertThat(codes(Files.readString(Path.of("docs/spec/program.md")))).containsAll(refusals);
    }

    @Test
    void theGuideToTroubleExplainsOnlyCodesThatTheProgramHas() throws IOException {
        String cells = String.join("\n", found(FIRST_COLUMN, Files.readString(Path.of("docs/trouble.md"))));
        String program =
                text(".java", "src/main/java") + text(".py", "deploy/wheels") + Files.readString(Path.of("autonet"));
        assertThat(found(Pattern.compile("`([A-Z]{2,}(?:_[A-Z]+)*)[`:]"), cells))
                .contains("UNAVAILABLE", "PASSWORD_WRONG", "NETWORK_DIFFERS")
                .filteredOn(code -> !program.contains(code))
                .isEmpty();
    }

    /** The codes in the first column of a page's tables. */
    private static List<String> codes(String page) {
        return found(Pattern.compile("\\b([A-Z]{2,}(?:_[A-Z]+)*)\\b"), String.join("\n", found(FIRST_COLUMN, page)));
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The words that end in two digits. Searching these for each rule is much faster than searching all sources. */
    private static String possibleIds(String text) {
        return String.join(" ", new TreeSet<>(found(Pattern.compile("(?<![A-Za-z])([A-Za-z]++-?\\d{2})"), text)));
    }

    private static boolean names(String text, String id) {
        return text.contains(id) || text.contains(id.replace("-", ""));
    }

    private static String text(String suffix, String root) throws IOException {
        var text = new StringBuilder();
        for (Path file : files(suffix, root)) {
            text.append(Files.readString(file)).append('\n');
        }
        return text.toString();
    }

    private static Iterable<Path> files(String suffix, String root) throws IOException {
        if (Files.notExists(Path.of(root))) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(Path.of(root))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
