package computer.autonet.ml.data.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** BATCH-21, with lengths in place of a model's tokens. */
class TextSplitterTest {
    private static List<String> split(String text, Predicate<String> fits) {
        Outline outline = Outline.ofMarkdown(text);
        List<String> parts = new ArrayList<>();
        for (Outline.Section section : outline.sections()) {
            new TextSplitter(text, outline)
                    .split(section, fits)
                    .forEach(span -> parts.add(text.substring(span.start(), span.end())));
        }
        return parts;
    }

    private static List<String> split(String text, int length) {
        return split(text, part -> part.length() <= length);
    }

    private static List<String> headings(String text) {
        return Outline.ofMarkdown(text).sections().stream()
                .map(Outline.Section::heading)
                .toList();
    }

    @Test
    void eachSectionHasThePathOfItsHeadings() {
        assertThat(headings("intro\n# A #\n\n## B\ntext\n### C#\nx\n\nD\nd\n---\ny\n\nE\n=\n## F\n## G\nz"))
                .containsExactly("", "A > B", "A > B > C#", "A > D d", "E > F", "E > G");
        assertThat(split("# A\n\n## B\ntext\n## C\n", 100)).containsExactly("# A\n\n## B\ntext", "## C");
    }

    @Test
    void whatOnlyLooksLikeAHeadingIsText() {
        for (String block : List.of(
                "```sh\n# no\n```",
                "````\n```\n# no\n````",
                "~~~\nno\n---\n~~~",
                "    # no",
                "#no",
                "####### no",
                "<!--\n\n# no\n-->",
                "<pre>\n# no\n</PRE>",
                "- ```\n  # no\n  ```",
                "1. item\n\n   ```\n   # no\n   ```",
                "- no\n---",
                "> # no\nno\n---",
                "no\n\n---",
                "a | b\n--|--\n1 | 2\n---",
                "``` code ``` in a line")) {
            assertThat(headings("# A\n\n" + block + "\n\n# B\n")).as(block).containsExactly("A", "B");
        }
        assertThat(headings("---\n# no\ntitle: no\n---\n# A\n")).containsExactly("", "A");
        assertThat(headings("+++\r\n# no\r\n+++\r\nA\r\n=\r\n")).containsExactly("", "A");
        assertThat(headings("---\n\n# A\n\n---\n")).containsExactly("", "A");
    }

    @Test
    void aPassageEndsAtTheBestPlaceThatFits() {
        assertThat(split("aa\n\nbb\n\ncc. dd", 10)).containsExactly("aa\n\nbb", "cc. dd");
        assertThat(split("aa\n\n```\nb\n\nc\n```", 12)).containsExactly("aa", "```\nb\n\nc\n```");
        assertThat(split("# A\n\nbb cc. dd\nee ff", 15)).containsExactly("# A\n\nbb cc.", "dd\nee ff");
        assertThat(split("| a. b |\n| c. d |", 14)).containsExactly("| a. b |", "| c. d |");
        assertThat(split("aa bb cc", 7)).containsExactly("aa bb", "cc");
        assertThat(split("\u732b\u3002\u72ac\u72ac\u72ac\u72ac\u72ac", 4))
                .containsExactly("\u732b\u3002", "\u72ac\u72ac\u72ac\u72ac", "\u72ac");
        assertThat(split("\ud83d\ude00\ud83d\ude00", 3)).containsExactly("\ud83d\ude00", "\ud83d\ude00");
        assertThat(split("aa\u00a0bb\u00a0cc", 7)).containsExactly("aa\u00a0bb", "cc");
        assertThat(split("aa bb", 0)).containsExactly("aa bb");
    }

    @Test
    void batch21EveryPassageFitsNothingIsLostAndLineEndsMoveNoBoundary() {
        List<String> pieces = List.of(
                "\n",
                "\n\n",
                " ",
                "\t",
                "# ",
                "## ",
                "```",
                "---",
                "===",
                "- ",
                "> ",
                "| ",
                "<!--",
                "-->",
                "word",
                ". ",
                "\u732b",
                "\u3002",
                "\ud83d\ude00",
                "x".repeat(700),
                " ".repeat(1100));
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            String text = random.ints(random.nextInt(80), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            int limit = 2 + random.nextInt(seed % 2 == 0 ? 60 : 3000);
            Predicate<String> fits = part -> part.replace("\r", "").length() <= limit;

            List<String> parts = split(text, fits);

            assertThat(parts)
                    .as("seed %d", seed)
                    .allMatch(fits)
                    .allMatch(part -> !part.isEmpty() && part.equals(part.strip()));
            assertThat(String.join("", parts).replaceAll("\\s", ""))
                    .as("seed %d", seed)
                    .isEqualTo(text.replaceAll("\\s", ""));
            assertThat(split(text.replace("\n", "\r\n"), fits))
                    .as("seed %d", seed)
                    .map(part -> part.replace("\r", ""))
                    .isEqualTo(parts);
        }
    }
}
