package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.TagSets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Splits a cell into tags: a list as JSON, Python, NumPy, R or PostgreSQL writes it, names with a separator, or names that each have brackets (DATA-40). */
public final class TagSyntax {
    /** An earlier one is less likely to be part of a name. */
    private static final List<String> SEPARATORS = List.of(TagSets.SEPARATOR, "|", "\n", "；", ",", "，", "、");

    /** What stands between two tags in brackets, as Stack Exchange writes them. */
    private static final List<String> BRACKETS = List.of("><", "][");

    public static final String SPACE = " ";

    /** A separator is preferred to a later one unless that is in this many times more cells. */
    private static final int PREFERENCE = 10;

    private static final Pattern LIST =
            Pattern.compile("(?s)\\[(.*)]|\\{(.*)}|c?\\((['\"].*|[\\d, ]*)\\)|(?:set\\(|character\\(0)()\\)");
    private static final Pattern QUOTED =
            Pattern.compile("(?s)(?<!\\\\)(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+')");
    private static final Pattern ITEM = Pattern.compile("(" + QUOTED.pattern() + ")|[^,;|\\s][^,;|]*+");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:u(\\p{XDigit}{4})|(.))");
    private static final Pattern NUMBERS = Pattern.compile("[\\d\\s]+");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final List<String> separators;
    private final long[] cells;
    private boolean hasLists;

    public TagSyntax(ReaderRevision revision) {
        separators = revision.has(ReaderFeature.BRACKETED_TAGS)
                ? Stream.concat(BRACKETS.stream(), SEPARATORS.stream()).toList()
                : SEPARATORS;
        cells = new long[separators.size()];
    }

    /** Takes a cell that occurs {@code count} times as evidence for {@link #separator}. */
    public void notice(String cell, long count) {
        if (listed(cell).isPresent()) {
            hasLists = true;
            return;
        }
        for (int i = 0; i < cells.length; i++) {
            cells[i] += separates(separators.get(i), cell) ? count : 0;
        }
    }

    private static boolean separates(String separator, String cell) {
        return cell.contains(separator) && (!BRACKETS.contains(separator) || isBracketed(cell, separator));
    }

    private static boolean isBracketed(String cell, String separator) {
        return BRACKETS.contains(separator)
                && cell.startsWith(separator.substring(1))
                && cell.endsWith(separator.substring(0, 1));
    }

    /** The tags in a name that a model does not know, because new data may have another syntax than the training table. */
    List<String> splitOtherwise(String name) {
        return separators.stream()
                .filter(separator -> separates(separator, name) || isBracketed(name, separator))
                .findFirst()
                .map(separator -> split(name, separator))
                .orElseGet(() -> List.of(name));
    }

    /** A space only if nothing else separates tags. */
    public String separator() {
        long most = Arrays.stream(cells).max().orElseThrow();
        return IntStream.range(0, cells.length)
                .filter(i -> cells[i] > 0 && PREFERENCE * cells[i] >= most)
                .mapToObj(separators::get)
                .findFirst()
                .orElse(hasLists ? TagSets.SEPARATOR : SPACE);
    }

    /** The distinct tags of a cell, in its order. */
    public static List<String> split(String cell, String separator) {
        String inner = isBracketed(cell, separator) ? cell.substring(1, cell.length() - 1) : cell;
        return listed(cell)
                .map(TagSyntax::items)
                .orElseGet(() -> Arrays.stream(
                        inner.replace(separator, TagSets.SEPARATOR).split(TagSets.SEPARATOR, -1)))
                .map(tag -> SPACES.matcher(Cells.clean(tag)).replaceAll(SPACE).replace(TagSets.SEPARATOR, ","))
                .map(tag -> Cells.isMissing(tag) ? tag : Cells.category(tag))
                .filter(tag -> !tag.isEmpty() && !tag.equals(TagSets.NONE))
                .distinct()
                .toList();
    }

    /** The text between a list's brackets. In {@code [a];[b]} they belong to the names. */
    private static Optional<String> listed(String cell) {
        Matcher list = LIST.matcher(cell);
        if (!list.matches()) {
            return Optional.empty();
        }
        return IntStream.rangeClosed(1, list.groupCount())
                .mapToObj(list::group)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(inner -> !QUOTED.matcher(inner).replaceAll("").contains("]"));
    }

    private static Stream<String> items(String list) {
        if (NUMBERS.matcher(list).matches()) {
            return SPACES.splitAsStream(list);
        }
        return ITEM.matcher(list)
                .results()
                .filter(item -> !Cells.isMissing(item.group()))
                .map(item -> item.group(1) == null ? item.group() : unquote(item.group()));
    }

    private static String unquote(String quoted) {
        return ESCAPE.matcher(quoted.substring(1, quoted.length() - 1)).replaceAll(escape -> {
            if (escape.group(1) != null) {
                return Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16)));
            }
            return "nrt".contains(escape.group(2)) ? SPACE : Matcher.quoteReplacement(escape.group(2));
        });
    }

    /** Equal for the spellings of one tag. */
    static String key(String tag) {
        return Cells.plain(tag).toLowerCase(Locale.ROOT);
    }
}
