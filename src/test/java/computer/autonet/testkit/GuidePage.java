package computer.autonet.testkit;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The code blocks of a Markdown page, which a test consumes in order. Commands name no language, and output is {@code text}. */
public final class GuidePage {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");

    private final Queue<MatchResult> blocks;

    public GuidePage(String markdown) {
        blocks = new ArrayDeque<>(BLOCK.matcher(markdown).results().toList());
    }

    /** The next block, which must have this language. */
    public String next(String language) {
        MatchResult block = blocks.remove();
        assertThat(block.group(1)).as(block.group()).isEqualTo(language);
        return block.group(2);
    }

    public String commands() {
        return next("");
    }

    /** Asserts that the next block's lines were printed, in that order. Three dots stand for any part of a line. */
    public void assertShows(String printed) {
        Queue<String> expected = new ArrayDeque<>(next("text")
                .lines()
                .filter(line -> !line.replace("...", "").isBlank())
                .toList());
        printed.lines().forEach(line -> {
            if (!expected.isEmpty() && line.matches(pattern(expected.element()))) {
                expected.remove();
            }
        });
        assertThat(expected)
                .as("lines of the page that are missing from:%n%s", printed)
                .isEmpty();
    }

    private static String pattern(String line) {
        return Arrays.stream(line.split("\\.{3}", -1)).map(Pattern::quote).collect(joining(".*"));
    }

    public void assertFinished() {
        assertThat(blocks.stream().map(MatchResult::group))
                .as("blocks that no test uses")
                .isEmpty();
    }
}
