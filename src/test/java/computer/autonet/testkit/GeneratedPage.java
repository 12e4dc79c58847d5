package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A page of the manual that a test compares with the source, and writes if {@code -Dautonet.write-docs=true} is given. */
public final class GeneratedPage {
    private static final boolean WRITES = Boolean.getBoolean("autonet.write-docs");

    private static final List<String> PATHS = List.of(
            "docs/reference/cli.md", "docs/reference/cli", "docs/reference/errors.md", "docs/reference/environment.md");

    private GeneratedPage() {}

    public static boolean isGenerated(Path page) {
        return PATHS.stream().anyMatch(page::startsWith);
    }

    public static void check(Path page, String expected, Class<?> test) throws IOException {
        if (WRITES) {
            Files.createDirectories(page.resolveSibling(""));
            Files.writeString(page, expected);
        }
        assertThat(page)
                .as("regenerate it: %s", command(test))
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(expected);
    }

    private static String command(Class<?> test) {
        return "./autonet test -Dtest=" + test.getSimpleName() + " -Dautonet.write-docs=true";
    }

    /** A comment that warns against editing what follows it. */
    public static String notice(Class<?> test) {
        return "<!-- The rest of this page is generated: " + command(test) + " -->\n";
    }

    public static String tableHead(String... columns) {
        return row(columns) + "|---".repeat(columns.length) + "|\n";
    }

    public static String row(String... cells) {
        return "| "
                + String.join(
                        " | ",
                        Stream.of(cells).map(cell -> cell.replace("|", "\\|")).toList()) + " |\n";
    }

    /** Plain text, with the characters that Markdown would interpret escaped. */
    public static String escape(String text) {
        return text.replaceAll("[\\\\*<`]|](?=\\()|(?<![A-Za-z0-9])_", "\\\\$0");
    }

    /** The anchor that GitHub derives from a heading. */
    public static String anchor(String heading) {
        return heading.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}
