package computer.autonet.port.market;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the units of a model's piece from its results, without the model (MARKET-36). A program's results do not show its gas. */
public final class AnswerUnits {
    /** The keys have a fixed order (MARKET-12), and a string cannot contain an unescaped quote. */
    private static final Pattern TOKENS =
            Pattern.compile(",\"prompt_tokens\":(\\d{1,10}),\"completion_tokens\":(\\d{1,10})"
                    + "(?:,\"probability\":[^,]*,\"search_tokens\":(\\d{1,10}))?");

    private AnswerUnits() {}

    /** The most that these results may cost if each is true: a text's tokens, and one unit for any other row. */
    public static long count(List<Pieces.Row> results) {
        return results.stream().mapToLong(AnswerUnits::count).sum();
    }

    public static long count(Pieces.Row result) {
        if (result.failed() || result.bytes().isEmpty() || result.bytes().at(0) != '{') {
            return 1;
        }
        Matcher tokens = TOKENS.matcher(result.text());
        return tokens.find()
                ? Math.max(
                        1,
                        Long.parseLong(tokens.group(1)) + Long.parseLong(tokens.group(tokens.group(3) == null ? 2 : 3)))
                : 1;
    }
}
