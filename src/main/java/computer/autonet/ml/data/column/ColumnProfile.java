package computer.autonet.ml.data.column;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Statistics of one column, gathered in bounded memory. Only the example cells depend on the order of the rows. */
public final class ColumnProfile {
    static final int MAX_CODES = 255;

    /** A column of numbers may have this many words of its own for missing values. */
    static final int MAX_WORDS = 5;

    private static final int MAX_DISTINCT = 10_000;
    private static final int MAX_DISTINCT_NUMBERS = 64;
    private static final int MAX_CATEGORY_CHARS = 256;
    private static final int ENTRY_BYTES = 112;

    /** A number with a currency sign, a short unit, or an accountant's brackets or trailing minus. */
    private static final Pattern AMOUNT = Pattern.compile(
            "[-(]?(\\p{Sc}\\h?)?-?\\d{1,20}([.,]\\d{3}){0,6}([.,]\\d{1,20})?([-)]|\\h?[%°/\\p{Sc}\\p{L}]{1,6})?");

    /** A value with its count, and the line of its first cell. It is a typed string only if all its cells are. */
    public record Occurrence(String value, CellType type, long line, long count) {
        Occurrence plus(Occurrence other) {
            return new Occurrence(value, type == CellType.STRING ? other.type : type, line, count + other.count);
        }
    }

    /** A cell that has occurred before with the same type, and need not be parsed again. */
    private static final class Repeated {
        final String category;
        final CellType type;

        /** Whether it is no number, date, duration or missing word. */
        final boolean text;

        final boolean wording;

        /** The occurrences that {@link #distinct} lacks so far. */
        long uncounted;

        Repeated(String category, CellType type, boolean text, boolean wording) {
            this.type = type;
            this.category = category;
            this.text = text;
            this.wording = wording;
        }
    }

    private final int maxDistinctNumbers;
    private final LongConsumer memory;
    private final ReaderRevision revision;
    private final DurationProfile durations = new DurationProfile();
    private final NumberProfile numbers = new NumberProfile();
    private final DateProfile dates = new DateProfile();
    private final Map<String, Occurrence> distinct = new HashMap<>();
    private final Map<String, Occurrence> markers = new TreeMap<>();
    private final Set<String> markersOfAllRows = new HashSet<>();
    private final Map<String, Long> words = new TreeMap<>();
    private final CellTally texts = new CellTally();
    private final Map<String, Repeated> repeated = new HashMap<>();
    private long distinctBytes;
    private int distinctNumbers;
    private boolean overflowed;
    private long missing;
    private long present;
    private long placeholders;
    private long wordings;
    private long infinities;
    private long amounts;
    private long compactDates;
    private int width;
    private boolean fixedWidth = true;
    private boolean leadingZero;

    /**
     * Starts an empty profile.
     *
     * @param categorical whether to keep counting distinct values when they are numbers
     * @param memory is told each change in the heap that distinct values take
     */
    public ColumnProfile(boolean categorical, ReaderRevision revision, LongConsumer memory) {
        this.revision = revision;
        this.maxDistinctNumbers = categorical ? MAX_DISTINCT : MAX_DISTINCT_NUMBERS;
        this.memory = memory;
    }

    public void add(TableRow row, int column) {
        CellType type = row.type(column);
        boolean typed = type == CellType.NUMBER;
        double value = typed ? CellInterpreter.typedNumber(row, column) : row.decimal(column);
        boolean mayBeCodeOrDate = fixedWidth || compactDates == numbers.plain();
        if (Double.isNaN(value) || mayBeCodeOrDate || (!typed && !numbers.addDecimal(value, row.scale(column)))) {
            add(row.line(), row.cell(column), type);
            return;
        }
        if (typed) {
            numbers.addTyped(value);
        }
        present++;
        if (value == 0
                && (typed ? row.cell(column).equals("0") : row.scale(column) == 0)
                && revision.has(ReaderFeature.DURATIONS)) {
            durations.addZero();
        }
        if (!overflowed) {
            count(row.line(), row.cell(column), type, true, false);
        }
    }

    private @Nullable Repeated known(String cell, CellType type) {
        Repeated known = repeated.get(cell);
        return known != null && known.type == type ? known : null;
    }

    void add(long line, String cell, CellType type) {
        Repeated known = known(cell, type);
        if (known != null && known.text) {
            present++;
            known.uncounted++;
            texts.addUnnamed();
            addWord(cell, known.wording, false);
            return;
        }
        if (Cells.isMissing(cell)) {
            missing++;
            if (!cell.isEmpty()) {
                markersOfAllRows.add(cell);
                markers.merge(cell, new Occurrence(cell, type, line, 1), Occurrence::plus);
            }
            return;
        }
        width = present++ == 0 ? cell.length() : width;
        // Shorter numbers are padded for other reasons, as in the time 0830.
        fixedWidth = fixedWidth
                && cell.length() == width
                && width >= (type == CellType.STRING ? 3 : 5)
                && cell.chars().allMatch(Character::isDigit);
        leadingZero |= cell.charAt(0) == '0';
        long plain = numbers.plain();
        boolean text = classify(line, cell, type);
        if (!overflowed) {
            count(line, cell, type, numbers.plain() > plain, text);
        }
    }

    /** Takes a cell of a row that is left out, which still shows how the file writes missing values. */
    public void skip(String cell) {
        if (Cells.isMissing(cell)) {
            markersOfAllRows.add(cell);
        }
    }

    /** Returns whether the cell is no number, date, duration or missing word. */
    private boolean classify(long line, String cell, CellType type) {
        boolean duration = revision.has(ReaderFeature.DURATIONS) && durations.add(cell, type);
        Optional<Quantity> number = Quantity.of(cell, type, revision);
        if (number.isPresent() && number.get().isPlain() && numbers.add(line, cell, number.get())) {
            // Numbers such as 20240131 are dates only if all are.
            if (compactDates == numbers.plain() - 1) {
                DateText.of(Cells.category(cell)).ifPresent(date -> {
                    compactDates++;
                    dates.add(line, cell, date);
                });
            }
            return false;
        }
        if (revision.has(ReaderFeature.INFINITIES) && MissingWords.isInfinity(cell)) {
            infinities++;
            placeholders++;
            return false;
        }
        amounts += number.isPresent() && AMOUNT.matcher(cell).matches() ? 1 : 0;
        Optional<DateText> date = DateText.of(cell);
        if (date.map(DateText::isPlaceholder).orElseGet(() -> number.isEmpty() && MissingWords.contains(cell))) {
            placeholders++;
        } else if (date.isPresent()) {
            dates.add(line, cell, date.get());
        } else if (number.isEmpty() || !numbers.add(line, cell, number.get())) {
            texts.add(line, cell);
            addWord(cell, isWording(cell), duration);
            return number.isEmpty() && !duration;
        }
        return false;
    }

    private void addWord(String cell, boolean wording, boolean duration) {
        wordings += wording ? 1 : 0;
        if (words.size() <= MAX_WORDS && !duration) {
            words.merge(
                    cell.substring(0, Math.min(cell.length(), MAX_CATEGORY_CHARS))
                            .toLowerCase(Locale.ROOT),
                    1L,
                    Long::sum);
        }
    }

    /** Whether a cell has no digit, and so is no mistyped number or date. */
    static boolean isWording(String cell) {
        return cell.chars().noneMatch(Character::isDigit);
    }

    private void count(long line, String cell, CellType type, boolean number, boolean text) {
        Repeated known = known(cell, type);
        if (known != null) {
            known.uncounted++;
            return;
        }
        String category = Cells.category(cell);
        Occurrence all = distinct.merge(category, new Occurrence(category, type, line, 1), Occurrence::plus);
        if (all.count() == 1) {
            addDistinct(category, number);
        } else {
            // The key is usually the string that is already counted, so the map holds no text of its own.
            repeated.putIfAbsent(
                    cell.equals(category) ? all.value() : cell, new Repeated(all.value(), type, text, isWording(cell)));
        }
    }

    private void addDistinct(String category, boolean number) {
        distinctNumbers += number ? 1 : 0;
        if (distinct.size() > MAX_DISTINCT
                || distinctNumbers > Math.max(maxDistinctNumbers, fixedWidth ? MAX_CODES : 0)
                || category.length() > MAX_CATEGORY_CHARS) {
            overflowed = true;
            distinct.clear();
            repeated.clear();
            memory.accept(-distinctBytes);
        } else {
            long bytes = ENTRY_BYTES + 2L * category.length();
            distinctBytes += bytes;
            memory.accept(bytes);
        }
    }

    /** What the statistics say about the column. The result is valid until another cell is added. */
    public ColumnTraits traits() {
        return new ColumnTraits(this, revision);
    }

    public long missing() {
        return missing;
    }

    public long present() {
        return present;
    }

    public NumberProfile numbers() {
        return numbers;
    }

    public DateProfile dates() {
        return dates;
    }

    public DurationProfile durations() {
        return durations;
    }

    /** The cells that are neither numbers, dates nor usual words for a missing value. */
    public CellTally texts() {
        return texts;
    }

    /** Whether the distinct values are too many or too long to count. */
    boolean overflowed() {
        return overflowed;
    }

    Collection<Occurrence> spellings() {
        for (Repeated each : repeated.values()) {
            distinct.merge(
                    each.category, new Occurrence(each.category, each.type, 0, each.uncounted), Occurrence::plus);
            each.uncounted = 0;
        }
        return distinct.values();
    }

    /** The cells such as {@code NA}, which {@link #missing} includes. */
    Collection<Occurrence> markers() {
        return markers.values();
    }

    public boolean usesMarker(String marker) {
        return markersOfAllRows.contains(marker);
    }

    /** The counts of the {@link #texts} that are no durations, in lower case. Counting stops beyond {@link #MAX_WORDS} words. */
    Map<String, Long> words() {
        return words;
    }

    /** The number of present cells that stand for no value: usual missing words, placeholder dates and infinities. */
    long placeholders() {
        return placeholders;
    }

    /** The number of {@link #texts} without a digit. */
    long wordings() {
        return wordings;
    }

    long infinities() {
        return infinities;
    }

    /** The number of cells that match {@link #AMOUNT} and are no plain numbers. */
    long amounts() {
        return amounts;
    }

    /** The number of plain numbers that are also dates, such as 20240131, before the first that is not. */
    long compactDates() {
        return compactDates;
    }

    /** The number of {@link #spellings}; 0 if they have {@link #overflowed}. */
    int distinctCount() {
        return distinct.size();
    }

    /** Whether all cells are strings of digits of one width, and at least one starts with a zero. */
    boolean hasPaddedDigits() {
        return fixedWidth && leadingZero;
    }
}
