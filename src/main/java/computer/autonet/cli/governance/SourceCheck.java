package computer.autonet.cli.governance;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares a language model's sentence with the text that it cites. The sentence passes if that text has all of its numbers and names,
 * and at least half of its longer words. This catches invented facts and wrong citations, but not a reversed meaning.
 *
 * @param neutralWords in lower case; they count neither as names nor as longer words
 */
record SourceCheck(Set<String> neutralWords) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+(?:[.,:][0-9]+)*");
    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\p{N}'-]*");

    /** Shorter words are ignored, and longer ones are compared by this many letters, so that "deliver" matches "delivered". */
    private static final int STEM = 4;

    /** Words that may begin a sentence without being taken for a name. */
    private static final Set<String> BEGINNINGS = words("""
        a all an and another but concerns for however in it members most no nobody one opponents others participants
        people remarks several some someone supporters the there they this those two while""");

    boolean supports(String sources, String sentence) {
        Set<String> words = words(sources);
        Set<String> stems = stems(sources);
        List<String> telling = words(sentence).stream()
                .filter(word -> word.length() >= STEM && !neutralWords.contains(word))
                .map(SourceCheck::stem)
                .toList();
        return 2 * telling.stream().filter(stems::contains).count() >= telling.size()
                && found(NUMBER, sources).containsAll(found(NUMBER, sentence))
                && WORD.matcher(sentence)
                        .results()
                        .filter(word -> Character.isUpperCase(word.group().charAt(0)))
                        .allMatch(name -> {
                            String lower = normalised(name);
                            return words.contains(lower)
                                    || neutralWords.contains(lower)
                                    || name.start() == 0 && BEGINNINGS.contains(lower);
                        });
    }

    /** In lower case. */
    static Set<String> words(String text) {
        return found(WORD, text);
    }

    /** The first letters of each longer word. */
    static Set<String> stems(String text) {
        return words(text).stream()
                .filter(word -> word.length() >= STEM)
                .map(SourceCheck::stem)
                .collect(Collectors.toSet());
    }

    private static String stem(String word) {
        return word.substring(0, STEM);
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(SourceCheck::normalised).collect(Collectors.toSet());
    }

    private static String normalised(MatchResult word) {
        return word.group().toLowerCase(Locale.ROOT).replaceFirst("'s$", "");
    }
}
