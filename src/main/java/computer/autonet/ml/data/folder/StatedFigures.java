package computer.autonet.ml.data.folder;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the numbers in two cards or reports wherever their wording is the same (PROV-04). */
final class StatedFigures {
    private static final Pattern MARKUP = Pattern.compile("<(svg|style)\\b.*?(</\\1>|\\z)|<[^<>]*+>", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("-?\\d[\\d.,]*+");
    private static final Pattern SPACES = Pattern.compile("\\s++");
    private static final int MAX_UNCONFIRMED = 10_000;

    private StatedFigures() {}

    /** A page's text without its charts. */
    static String textOf(String html) {
        return MARKUP.matcher(html.replace("</p>", "\n")).replaceAll(" ");
    }

    /** A line of {@code expected} in place of which {@code found} has the same words with other numbers. Warnings are estimates, which may improve. */
    static Optional<String> contradicted(String expected, String found) {
        Set<String> right = lines(expected).collect(Collectors.toSet());
        Set<String> kept = lines(found).filter(right::contains).collect(Collectors.toSet());
        Map<String, String> lostByWords = lines(expected)
                .filter(line ->
                        !kept.contains(line) && !line.toLowerCase(Locale.ROOT).startsWith("warning"))
                .collect(Collectors.toMap(StatedFigures::words, line -> line, (first, later) -> first));
        return lines(found)
                .filter(line -> !right.contains(line))
                .flatMap(line -> Stream.ofNullable(lostByWords.get(words(line))))
                .findFirst();
    }

    /** The numbers in those lines of {@code found} that {@code expected} lacks. Numbers that it has nowhere come first. */
    static List<String> unconfirmed(String expected, String found) {
        Set<String> right = lines(expected).collect(Collectors.toSet());
        Set<String> known = numbers(expected).collect(Collectors.toSet());
        return lines(found)
                .filter(line -> !right.contains(line))
                .flatMap(StatedFigures::numbers)
                .distinct()
                .limit(MAX_UNCONFIRMED)
                .sorted(Comparator.comparing(known::contains))
                .toList();
    }

    private static Stream<String> numbers(String text) {
        return NUMBER.matcher(text).results().map(MatchResult::group);
    }

    private static Stream<String> lines(String text) {
        return text.lines().map(line -> SPACES.matcher(line).replaceAll(" ").strip());
    }

    private static String words(String line) {
        return NUMBER.matcher(line).replaceAll("0");
    }
}
