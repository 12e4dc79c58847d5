package computer.autonet.ml.data.dataset.encode;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes labels that are multi-hot vectors: a 0 or a 1 for each tag, whose name is its position from 0 (DATA-40). */
final class TagVectors {
    /** What R, PyTorch and NumPy print around a vector, and NumPy 2 around each item of a list. */
    private static final Pattern WRAPPING =
            Pattern.compile("^(?:array|tensor|c)(?=\\()|np\\.(?:u?int|float)\\d+|np\\.|(?<=True|False)_|dtype=[\\w.]+");

    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;|'\"()\\[\\]{}]+");
    private static final Pattern ZERO = Pattern.compile("(?i)0(\\.0*)?|false");
    private static final Pattern ONE = Pattern.compile("(?i)1(\\.0*)?|true");

    private long cells;
    private long repeating;
    private long pairs;

    /** The length of the majority of vectors, by Boyer and Moore's vote. */
    private int length;

    private long lead;

    /** Takes a labelled cell as evidence for {@link #length}. */
    void notice(String cell) {
        List<String> items = items(cell);
        if (items.isEmpty()) {
            return;
        }
        cells++;
        if (isBinary(items) && items.size() > 1) {
            repeating += repeats(items) ? 1 : 0;
            pairs += items.size() == 2 ? 1 : 0;
            length = lead == 0 ? items.size() : length;
            lead += length == items.size() ? 1 : -1;
        }
    }

    /** Empty unless the column holds vectors. A list of numbered tags repeats none, and the tags 0 and 1 are not in every row. */
    Optional<Integer> length() {
        return Optional.of(length)
                .filter(found -> cells > 0 && (2 * repeating > cells || pairs == cells || isMostlyPairs()));
    }

    private boolean isMostlyPairs() {
        return repeating > 0 && 2 * pairs > cells;
    }

    /** The positions of the ones; empty unless the cell has {@code length} zeros and ones, or no items. */
    static Optional<List<String>> tags(String cell, int length) {
        List<String> items = items(cell);
        if (!isBinary(items) || (items.size() != length && !items.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(IntStream.range(0, items.size())
                .filter(position -> isOne(items.get(position)))
                .mapToObj(Integer::toString)
                .toList());
    }

    /** Whether the cell cannot be a list of numbered tags, because it has only zeros and ones and repeats one of them. */
    static boolean isVector(String cell) {
        List<String> items = items(cell);
        return isBinary(items) && repeats(items);
    }

    private static boolean repeats(List<String> bits) {
        return bits.size() > 2 || (bits.size() == 2 && isOne(bits.get(0)) == isOne(bits.get(1)));
    }

    private static boolean isBinary(List<String> items) {
        return items.stream().allMatch(item -> isOne(item) || ZERO.matcher(item).matches());
    }

    private static boolean isOne(String item) {
        return ONE.matcher(item).matches();
    }

    private static List<String> items(String cell) {
        return SEPARATORS
                .splitAsStream(WRAPPING.matcher(cell).replaceAll(""))
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
