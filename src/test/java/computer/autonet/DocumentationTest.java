package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.testkit.GeneratedPage;
import computer.autonet.testkit.Guide;
import computer.autonet.testkit.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relative links in the documentation resolve, every page is listed in an index, and introductions stay short. */
class DocumentationTest {
    private static final Path README = Path.of("README.md");
    private static final Path INDEX = Path.of("docs/README.md");
    private static final Path ARCHITECTURE = Path.of("docs/internals/architecture.md");
    private static final Path CONCEPTS = Path.of("docs/concepts.md");
    private static final Path COMMANDS = Path.of("docs/reference/cli.md");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?![a-z]+:)([^)\\s]+)[^)]*\\)");
    private static final Pattern FIGURE = Pattern.compile("-?\\d+([.,]\\d+)?(%| s\\b| MB)|-?\\d+[.,]\\d+");
    private static final Pattern RULE = Pattern.compile("(?m)^\\| ([A-Z]+)-(\\d{2}) \\|");
    private static final Pattern WORD = Pattern.compile("\\w\\S*");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");
    private static final Pattern VERSION =
            Pattern.compile("(?i)\\breleases?\\s+\\d\\.\\d|\\bversions?\\s+\\d\\b(?!\\.\\d)|\\bearlier\\s+release");

    /** The last two name versions as the conditions of a measurement. */
    private static final List<String> MAY_NAME_VERSIONS = List.of(
            "docs/upgrade.md",
            "docs/operate/rules.md",
            "docs/spec",
            "docs/adr",
            "docs/measurements.md",
            "docs/internals/methods.md");

    /** For a page that is read from top to bottom, without its code blocks. Reference pages have no limit. */
    private static final int MAX_WORDS = 900;

    @Test
    void everyLinkLeadsToAnExistingFileAndHeading() throws IOException {
        List<Path> pages = new ArrayList<>(pages());
        pages.addAll(List.of(
                README,
                Path.of("CHANGELOG.md"),
                Path.of("CONTRIBUTING.md"),
                Path.of("contracts/README.md"),
                Path.of(".github/SECURITY.md")));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageIsInTheNearestIndex() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path page : pages()) {
            Path sibling = page.resolveSibling(README);
            Path outer = page.equals(INDEX) ? README : page.startsWith("docs/reference/cli") ? COMMANDS : INDEX;
            Path index = Files.exists(sibling) && !sibling.equals(page) ? sibling : outer;
            boolean listed = prose(index)
                    .lines()
                    .filter(line -> line.startsWith("|"))
                    .flatMap(row -> links(row).stream())
                    .map(link -> index.equals(COMMANDS) ? link.replaceFirst("#.*", "") : link)
                    .anyMatch(link -> index.resolveSibling(link).equals(page));
            if (!listed) {
                missing.add("add " + page + " to the table in " + index);
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void theTableOfActorsHasEachWithItsOwnRulesSpecificationAndTest() throws IOException {
        List<String> rows = prose(ARCHITECTURE)
                .lines()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        List<String> listed = new ArrayList<>();
        for (String row : rows) {
            String[] cells = row.split("\\|", -1);
            Path actor = linkedFile(cells[1]);
            Path specification = linkedFile(cells[4]);
            listed.add(stem(actor));
            assertThat(Files.readString(actor))
                    .as("%s names the rules and the specification of its row", actor)
                    .contains(stem(linkedFile(cells[3])), "docs/spec/" + specification.getFileName());
            String[] rules = RULE.matcher(Files.readString(specification))
                    .results()
                    .map(id -> "void " + id.group(1).toLowerCase(Locale.ROOT) + id.group(2))
                    .toArray(String[]::new);
            assertThat(Files.readString(linkedFile(cells[5])))
                    .as("%s tests a rule of %s", cells[5], specification)
                    .containsAnyOf(rules);
        }
        try (Stream<Path> files = Files.list(Path.of("src/main/java/computer/autonet/entity"))) {
            Stream<String> named = files.map(DocumentationTest::stem).filter(name -> name.endsWith("Actor"));
            assertThat(listed)
                    .as("the first table of %s", ARCHITECTURE)
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(named, Stream.of("PastryActor")).toList());
        }
    }

    /** The target of a cell's link, whose text must be that file's name. */
    private static Path linkedFile(String cell) {
        Path file = ARCHITECTURE.resolveSibling(links(cell).get(0));
        assertThat(cell).contains("[" + stem(file) + "]");
        return file;
    }

    private static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
    }

    @Test
    void theGlossaryDefinesEachTermOnce() throws IOException {
        String glossary = prose(Path.of("docs/reference/glossary.md"));
        assertThat(glossary.substring(0, glossary.indexOf("## Short words"))
                        .lines()
                        .filter(line -> line.startsWith("| ") && !line.startsWith("| term |"))
                        .map(row -> row.substring(1, row.indexOf('|', 1)).strip()))
                .as("qualify a word that has two meanings, as in 'data shard' and 'cluster shard'")
                .contains("court", "juror", "circle", "data holder", "head start")
                .doesNotHaveDuplicates();
    }

    @Test
    void theReadmesFiguresAreThoseOfTheMeasurements() throws IOException {
        String readme = prose(README);
        String table = readme.substring(readme.indexOf("## Figures"), readme.indexOf("## Limits"));
        assertThat(figures(table)).isNotEmpty().isSubsetOf(figures(prose(Path.of("docs/measurements.md"))));
    }

    @Test
    void theReadmeGuidesAndConceptsStayShortAndLeaveOldVersionsToTheReference() throws IOException {
        List<Path> entries = new ArrayList<>(List.of(README, Guide.WALKTHROUGH));
        pages().stream()
                .filter(page ->
                        page.startsWith("docs/guides") || page.startsWith("docs/concepts") || page.equals(CONCEPTS))
                .forEach(entries::add);
        for (Path page : entries) {
            assertThat(WORD.matcher(prose(page)).results().count())
                    .as("words in %s: split the page or move details to a reference page; do not compress it", page)
                    .isLessThanOrEqualTo(MAX_WORDS);
            assertThat(prose(page)).as("%s", page).doesNotContainIgnoringCase("rules version");
        }
        assertThat(links(prose(README))).as("list further pages in %s", INDEX).hasSizeLessThanOrEqualTo(16);
    }

    @Test
    void pagesForUsersNameNoReleaseOrRulesVersion() throws IOException {
        List<String> named = new ArrayList<>();
        for (Path page : pages()) {
            if (!GeneratedPage.isGenerated(page) && MAY_NAME_VERSIONS.stream().noneMatch(page::startsWith)) {
                VERSION.matcher(prose(page)).results().forEach(found -> named.add(page + ": " + found.group()));
            }
        }
        assertThat(named)
                .as("describe today's product, and move this to CHANGELOG.md or docs/operate/rules.md")
                .isEmpty();
    }

    @Test
    void aGuidesOutputMustBePrintedInWholeLinesAndInOrder() {
        String page = "```text\nloss 0.5\n  ...\nsaved ... in model\n```\n";
        new GuidePage(page).assertShows("round 1\nloss 0.5\nsaved a1 in model\n");
        for (String printed : List.of("loss 0.55\nsaved a1 in model", "saved a1 in model\nloss 0.5", "")) {
            assertThatThrownBy(() -> new GuidePage(page).assertShows(printed)).hasMessageContaining("missing");
        }
    }

    private static List<String> figures(String text) {
        return FIGURE.matcher(text).results().map(MatchResult::group).toList();
    }

    @Test
    void missingFilesAndHeadingsAreFoundOutsideCode(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("a.md"), """
                # A node's `log`
                # Twice
                # Twice
                <a id="named"></a>[ok](#named)
                [ok](#a-nodes-log) [ok](a.md#twice-1) [ok](https://example.org) `[code](x.md)`
                [bad](b.md) ![bad](c.png "title") [bad](a.md#comment)
                ```
                # comment
                [code](y.md)
                ```
                """);
        assertThat(brokenLinks(page)).containsExactly("b.md", "c.png", "a.md#comment");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : links(prose(page))) {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
                broken.add(link);
            }
        }
        return broken;
    }

    /** The anchors that GitHub derives from a page's headings, and those written in HTML. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose(page)).results().forEach(heading -> {
            String slug = GeneratedPage.anchor(heading.group(1));
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        ANCHOR.matcher(prose(page)).results().forEach(named -> anchors.add(named.group(1)));
        return anchors;
    }

    private static List<String> links(String text) {
        return LINK.matcher(text.replaceAll("`[^`\n]*`", ""))
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("docs"))) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }
}
