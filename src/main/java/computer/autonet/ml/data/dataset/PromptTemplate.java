package computer.autonet.ml.data.dataset;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A prompt with placeholders, written <code>{name}</code> or <code>{{name}}</code>. A backslash before one makes it text. So are
 * braces around a quote, a colon or a line end, which keeps an example of JSON as it is.
 */
public record PromptTemplate(String text) {
    private static final String NAME = "([^{}\"':\\n]{1,200})";
    private static final Pattern PLACEHOLDER = Pattern.compile("(\\\\)?(?:\\{\\{" + NAME + "}}|\\{" + NAME + "})");

    /** The names in its placeholders, each once. */
    public List<String> names() {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(PromptTemplate::name)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Values stay text, also if they look like placeholders. */
    public String fill(UnaryOperator<String> values) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        name(match).isEmpty()
                                ? match.group().substring(match.group(1) == null ? 0 : 1)
                                : values.apply(name(match))));
    }

    /** Empty if the match is text. */
    private static String name(MatchResult match) {
        return match.group(1) != null
                ? ""
                : match.group(match.group(2) == null ? 3 : 2).strip();
    }
}
