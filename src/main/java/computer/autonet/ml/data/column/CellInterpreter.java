package computer.autonet.ml.data.column;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The one way from a cell to its value, for training, prediction, federations and rewards. An instance reads one column in a given
 * format, and its result for a cell depends on no other row. The static methods read cells that have no column format.
 */
public final class CellInterpreter {
    public static final String INVALID_DATE = "an invalid or ambiguous date or time, read as missing";
    /** A two-digit year that is read as this one or later is more likely a year of birth. */
    private static final int DOUBTFUL_YEAR = 2035;

    /** Without such a suffix a number has another scale. */
    private static final Set<String> SCALES = Set.of("%", "‰", "k", "m", "b");

    /** Values up to about this size are fractions, and larger ones percentage points. */
    private static final double MAX_FRACTION = 1.5;

    private static final Pattern SIGNS = Pattern.compile("[\\p{Sc}%]");

    private final int index;
    private final ColumnFormat format;
    private final ColumnNotes notes;
    private final OptionalDouble usualSize;
    private final List<String> wordsOfName;
    private final ReaderRevision revision;
    private final DurationReader durations;
    private final DurationReader unreported;
    private final boolean plainColumn;

    /** Takes the magnitude of the column's values in a model's training data; empty if this is the training data. */
    public CellInterpreter(
            TableFile table, int index, ColumnFormat format, ColumnNotes notes, OptionalDouble usualSize) {
        this.index = index;
        this.format = format;
        this.notes = notes;
        this.plainColumn = format.dates() == null
                && format.clock() == null
                && format.unit().isEmpty();
        this.usualSize = usualSize;
        this.unreported =
                new DurationReader(table.columns().get(index), index, format, new ColumnNotes(table, index), usualSize);
        this.revision = table.revision();
        this.durations = new DurationReader(table.columns().get(index), index, format, notes, usualSize);
        this.wordsOfName =
                List.of(Cells.columnKey(Cells.plain(table.columns().get(index))).split("[_()\\[\\]]", -1));
    }

    /** The cell as a text file would have it: a typed number is in plain digits, without trailing zeros, and a duration in seconds. */
    public static String text(TableRow row, int column) {
        String cell = row.cell(column);
        return row.type(column).isNumber()
                ? DurationText.of(cell, row.type(column), DecimalMark.POINT)
                        .map(duration -> duration.seconds(false))
                        .or(() -> plainNumber(cell, row.type(column), DecimalMark.POINT))
                        .map(number -> number.stripTrailingZeros().toPlainString())
                        .orElse(cell)
                : cell;
    }

    /** A finite number without any unit. */
    public static Optional<BigDecimal> plainNumber(String cell, CellType type, DecimalMark mark) {
        DecimalMark used = type.isNumber() ? DecimalMark.POINT : mark;
        return Double.isFinite(used.parseDouble(cell)) ? Optional.of(used.parseExact(cell)) : Optional.empty();
    }

    /** A finite number as it is written beside any currency or percent sign, so that 50% is 50. */
    public static Optional<BigDecimal> number(String cell, CellType type, DecimalMark mark, ReaderRevision revision) {
        return plainNumber(SIGNS.matcher(Cells.plain(cell)).replaceAll("").strip(), type, mark)
                .filter(number -> Quantity.hasOrdinaryDigits(cell, revision));
    }

    /** A number without any unit; NaN if it is none, and infinite if it overflows. */
    public static float plainFloat(String cell, DecimalMark mark) {
        return mark.parse(cell);
    }

    /** A pixel is below a thousand, so any comma is its decimal mark. */
    public static float pixel(String cell) {
        return plainFloat(cell, cell.contains(",") ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    /** Whether the cell has the form of a number, with or without a unit. */
    public static boolean isQuantity(String cell, CellType type) {
        return Quantity.of(cell, type).isPresent();
    }

    public static boolean isTimeOfDay(String cell) {
        return DateText.of(cell).filter(DateText::timeOnly).isPresent();
    }

    /** The value of a number in whatever unit it has; NaN for any other cell. */
    public static double magnitude(String cell, CellType type, DecimalMark mark) {
        return Quantity.of(cell, type).map(number -> number.value(mark)).orElse(Double.NaN);
    }

    /** What a cell adds to its column's total: a duration's seconds, or else its {@link #magnitude}. */
    public static double summand(String cell, CellType type, DecimalMark mark) {
        return DurationText.of(cell, type, mark)
                .map(duration -> duration.seconds(false).doubleValue())
                .orElseGet(() -> magnitude(cell, type, mark));
    }

    /** A number, or a date as seconds since 1970; NaN if it is missing. */
    public double read(TableRow row) {
        if (plainColumn && row.isDecimal(index) && (format.mark() == DecimalMark.POINT || row.scale(index) == 0)) {
            return row.decimal(index);
        }
        double typed = plainColumn ? typedNumber(row, index) : Double.NaN;
        if (!Double.isNaN(typed)) {
            return typed;
        }
        String cell = row.cell(index);
        if (plainColumn && row.type(index) == CellType.UNTYPED && Quantity.isBare(cell)) {
            double value = format.mark().parseDouble(cell);
            if (Float.isFinite((float) value)) {
                return value;
            }
        }
        return readAnyForm(row, cell);
    }

    private double readAnyForm(TableRow row, String cell) {
        if (Cells.isMissing(cell)) {
            return Double.NaN;
        }
        ColumnFormat.Dates dates = format.dates();
        Optional<BigDecimal> duration = duration(row, durations);
        if (duration.isPresent()) {
            return duration.get().doubleValue();
        }
        return dates == null ? readNumber(row, cell) : readDate(row, cell, dates);
    }

    /** All digits of a number that {@link #read} accepted. */
    public BigDecimal exact(TableRow row) {
        return duration(row, unreported)
                .orElseGet(() -> rescaled(
                                Quantity.of(row.cell(index), row.type(index)).orElseThrow())
                        .exact(format.mark()));
    }

    /** Short durations look like times of day, so a column of those takes them too, unless it has an offset. */
    private Optional<BigDecimal> duration(TableRow row, DurationReader reader) {
        ColumnFormat.Dates dates = format.dates();
        boolean applies = dates == null
                || (dates.timeOnly()
                        && Objects.requireNonNullElse(dates.offsets(), List.<Integer>of()).stream()
                                .allMatch(offset -> offset == 0));
        return revision.has(ReaderFeature.DURATIONS) && applies ? reader.read(row) : Optional.empty();
    }

    private double readDate(TableRow row, String cell, ColumnFormat.Dates dates) {
        boolean timeOnly = dates.timeOnly();
        Optional<DateText> date = DateText.of(Cells.category(cell)).filter(each -> each.timeOnly() == timeOnly);
        if (date.map(DateText::isPlaceholder)
                .orElseGet(() -> isMissingWord(cell) || (format.hasRemarks() && ColumnProfile.isWording(cell)))) {
            return missing(row);
        }
        double seconds = date.filter(each -> dates.order() != null || !each.isSwappable())
                .map(each -> each.seconds(format.order()))
                .orElse(Double.NaN);
        if (Double.isNaN(seconds) && dates.lenient()) {
            notes.add(INVALID_DATE, row);
            return seconds;
        }
        if (date.isEmpty()) {
            throw refusal(
                    row,
                    timeOnly ? "is not a time" : "is not a date",
                    "write it like " + (timeOnly ? "14:30" : "2024-01-31"));
        }
        if (Double.isNaN(seconds)) {
            throw notes.refusal(
                    row,
                    "is not a date in the order " + format.order(),
                    "use one order in the whole column, and check --date-order");
        }
        int year =
                date.get().days().getOrDefault(format.order(), LocalDate.EPOCH).getYear();
        if (year >= DOUBTFUL_YEAR && !cell.contains(Integer.toString(year))) {
            notes.add("a two-digit year, read as 20xx; write four digits if it means 19xx", row);
        }
        List<Integer> offsets = dates.offsets();
        return offsets == null ? seconds : inTrainingZone(row, date.get(), seconds, offsets);
    }

    /** Training times with zones are in UTC, and those without are as written. */
    private double inTrainingZone(TableRow row, DateText date, double seconds, List<Integer> offsets) {
        OptionalInt own = date.offset(format.order());
        if (offsets.isEmpty()) {
            own.ifPresent(offset -> notes.add(
                    "the training data has no time zones, so the time is read as written, without its zone", row));
            return seconds + own.orElse(0);
        }
        int usual = offsets.get(date.month(format.order()) % offsets.size());
        if (own.isPresent()) {
            return date.timeOnly()
                    ? seconds - Math.floor((seconds + usual) / DateText.DAY_SECONDS) * DateText.DAY_SECONDS
                    : seconds;
        }
        if (usual != 0 || date.time() != 0) {
            notes.add("without a time zone, read in " + zoneName(usual) + ", as usual in the training data", row);
        }
        return seconds - usual;
    }

    private static String zoneName(int offset) {
        int minutes = Math.abs(offset / 60);
        return offset == 0
                ? "UTC"
                : String.format(Locale.ROOT, "UTC%s%02d:%02d", offset < 0 ? "-" : "+", minutes / 60, minutes % 60);
    }

    private double readNumber(TableRow row, String cell) {
        Optional<Quantity> number = Quantity.of(cell, row.type(index), revision);
        double value = number.isEmpty() ? Double.NaN : rescaled(number.get()).value(format.mark());
        if (!Double.isNaN(value)) {
            checkUnit(row, number.orElseThrow(), value);
            if (row.type(index).unitNanos() > 0) {
                notes.add(
                        "a duration, read as its number of "
                                + row.type(index).name().toLowerCase(Locale.ROOT)
                                + ", because the model records no unit for it",
                        row);
            }
            if (number.orElseThrow().bound()) {
                notes.add("a limit or estimate, read as its number", row);
            }
            return value;
        }
        if (revision.has(ReaderFeature.TRUTH_SPELLINGS)
                && mayBeZerosAndOnes()
                && TruthValues.isUnmistakable(cell, row.type(index))) {
            notes.add("a truth value, read as 1 or 0", row);
            return TruthValues.of(cell, row.type(index)).orElseThrow() ? 1 : 0;
        }
        if (isMissingWord(cell) || (format.hasRemarks() && number.isEmpty())) {
            return missing(row);
        }
        if (number.isPresent()
                && Stream.of(DecimalMark.values())
                        .anyMatch(mark -> !Double.isNaN(number.get().value(mark)))) {
            throw notes.refusal(
                    row,
                    "is not a number with a decimal " + format.mark().name().toLowerCase(Locale.ROOT),
                    "use one decimal mark in the whole column");
        }
        throw refusal(row, "is not a finite number", "write a number");
    }

    /** For a model that learned 12.5 without a sign, 12.5% is 12.5. */
    private Quantity rescaled(Quantity number) {
        return number.unit().equals("%") && learnedPoints()
                ? new Quantity(number.digits(), 0, "%", number.bound(), false)
                : number;
    }

    private boolean mayBeZerosAndOnes() {
        return plainColumn && usualSize.isPresent() && usualSize.getAsDouble() <= MAX_FRACTION;
    }

    private boolean learnedPoints() {
        return format.unit().isEmpty() && usualSize.orElse(0) > MAX_FRACTION;
    }

    private void checkUnit(TableRow row, Quantity number, double value) {
        String unit = number.unit();
        String expected = format.unit();
        if (unit.equals(expected) || (unit.isEmpty() && value == 0)) {
            return;
        }
        if (unit.isEmpty()) {
            checkBare(row, number.typed(), value);
        } else if (expected.isEmpty() && unit.equals("%") && usualSize.isPresent()) {
            notes.add(
                    "the training data has no percent signs, so 50% is read as " + (learnedPoints() ? "50" : "0.5"),
                    row);
        } else if (expected.isEmpty()
                && !unit.equals("%")
                && (Quantity.isCurrency(unit) || wordsOfName.contains(unit))) {
            notes.add("read without its unit", row);
        } else {
            throw refusal(
                    row,
                    "is not a finite number " + (expected.isEmpty() ? "without a unit" : "in " + Cells.quote(expected))
                            + (usualSize.isPresent() ? ", as in the training data" : ", as in other rows"),
                    "convert it");
        }
    }

    private void checkBare(TableRow row, boolean typed, double value) {
        if (format.clock() != null) {
            if (usualSize.isEmpty()) {
                throw refusal(row, "has no unit of time, unlike other rows", "write it like 1:05:30");
            }
            notes.add("without a unit of time, read as seconds", row);
        } else if (revision.has(ReaderFeature.DURATIONS)
                && usualSize.isPresent()
                && DurationText.unit(format.unit()).isPresent()) {
            notes.add("without a unit, read in " + Cells.quote(format.unit()), row);
        }
        boolean percent = format.unit().equals("%");
        boolean points = percent
                && usualSize.isPresent()
                && Math.abs(value) > Math.max(MAX_FRACTION, 10 * usualSize.getAsDouble());
        if (!typed && (points || (usualSize.isEmpty() && SCALES.contains(format.unit())))) {
            throw refusal(row, "lacks the column's " + Cells.quote(format.unit()), "add it");
        }
        if (points || (percent && !typed)) {
            notes.add("without a percent sign, read as a fraction (0.5 is 50%)", row);
        }
    }

    private boolean isMissingWord(String cell) {
        return MissingWords.contains(cell)
                || (revision.has(ReaderFeature.INFINITIES) && MissingWords.isInfinity(cell))
                || format.missingWords().contains(cell.toLowerCase(Locale.ROOT));
    }

    private double missing(TableRow row) {
        notes.add("read as missing", row);
        return Double.NaN;
    }

    private DataException refusal(TableRow row, String problem, String remedy) {
        return notes.refusal(
                row,
                problem,
                remedy + ", or leave the cell empty"
                        + (usualSize.isPresent()
                                ? ""
                                : "; if the column holds something else, name it in --categorical or --ignore"));
    }

    /** The value of a cell whose type is {@link CellType#NUMBER}; NaN for any other cell, or if it overflows a float. */
    public static double typedNumber(TableRow row, int column) {
        if (row.type(column) != CellType.NUMBER) {
            return Double.NaN;
        }
        double value = row.isDecimal(column) ? row.decimal(column) : DecimalMark.POINT.parseDouble(row.cell(column));
        return Float.isFinite((float) value) ? value : Double.NaN;
    }
}
