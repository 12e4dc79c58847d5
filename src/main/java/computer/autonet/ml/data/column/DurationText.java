package computer.autonet.ml.data.column;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cell that may be a length of time. Months and years are none, because their lengths vary.
 *
 * @param seconds for a short clock, as minutes and seconds
 */
record DurationText(Form form, BigDecimal seconds) {
    enum Form {
        /** {@code 45 min} */
        ONE_UNIT,
        /** A typed duration, {@code 1h 5m}, {@code PT45M} or {@code 2 days 01:05:30} */
        EXPLICIT,
        /** {@code 45:10} */
        SHORT_CLOCK,
        /** {@code 1:23.4} */
        LAP,
        /** {@code 1:05:30} */
        LONG_CLOCK
    }

    private static final int MAX_CHARS = 60;
    private static final BigDecimal SIXTY = BigDecimal.valueOf(60);
    private static final Map<String, BigDecimal> UNITS = Stream.of(
                    "1e-9 ns nanosecond",
                    "1e-6 us μs microsecond",
                    "0.001 ms msec millisecond",
                    "1 s sec sek second",
                    "60 min minute",
                    "3600 h hr std hour",
                    "86400 d day",
                    "604800 w wk week")
            .map(line -> line.split(" ", -1))
            .flatMap(words -> Stream.of(words).skip(1).map(name -> Map.entry(name, new BigDecimal(words[0]))))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final String NUMBER = "\\d{1,15}(?:[.,]\\d{1,9})?";
    private static final Pattern CLOCK =
            Pattern.compile("(?:(?<days>-?\\d{1,6}) ?d(?:ays?)?,? )?(?<sign>[-+])?(?<first>\\d{1,6})"
                    + "(?::(?<middle>[0-5]\\d))?:(?<last>[0-5]\\d(?<fraction>[.,]\\d{1,9})?)");
    private static final Pattern ISO = Pattern.compile(
            "-?P(?=.*[WDHMS]$)(?:(#)W)?(?:(#)D)?(?:T(?:(#)H)?(?:(#)M)?(?:(#)S)?)?".replace("#", "-?" + NUMBER));
    private static final List<String> ISO_UNITS = List.of("w", "d", "h", "min", "s");
    private static final Pattern PART = Pattern.compile("\\G(?:^-)?(" + NUMBER + ") ?(\\p{L}++),? ?");

    static Optional<DurationText> of(String cell, CellType type, DecimalMark mark) {
        if (!isPossible(cell, type)) {
            return Optional.empty();
        }
        if (type.isNumber()) {
            return typed(cell, type);
        }
        return cell.contains(":")
                ? clock(Cells.plain(cell))
                : iso(cell).or(() -> oneUnit(cell, mark)).or(() -> parts(Cells.plain(cell)));
    }

    /** A quick test, which plain numbers and most words fail. */
    static boolean isPossible(String cell, CellType type) {
        if (type.isNumber()) {
            return type != CellType.NUMBER;
        }
        return cell.length() >= 2
                && cell.length() <= MAX_CHARS
                && (Character.isLetter(cell.charAt(cell.length() - 1)) || cell.indexOf(':') >= 0)
                && "0123456789-−P".indexOf(cell.charAt(0)) >= 0;
    }

    /** The seconds in a unit of time, given its name in lower case. */
    static Optional<BigDecimal> unit(String name) {
        return Optional.ofNullable(
                UNITS.get(name.length() > 2 && name.endsWith("s") ? name.substring(0, name.length() - 1) : name));
    }

    /** The unit that a name such as {@code wait_min} ends with. */
    static Optional<BigDecimal> unitInName(String column) {
        return Stream.of(Cells.columnKey(Cells.plain(column)).split("[_()\\[\\]]", -1))
                .filter(word -> !word.isEmpty())
                .reduce((first, next) -> next)
                .flatMap(DurationText::unit);
    }

    /** Among durations, m is a minute. */
    private static Optional<BigDecimal> suffix(String name) {
        return unit(name.equals("m") ? "min" : name);
    }

    /** A workbook's fraction of a day is exact only to the millisecond. */
    private static Optional<DurationText> typed(String cell, CellType type) {
        return Quantity.of(cell, type)
                .filter(number -> Math.abs(number.value(DecimalMark.POINT)) < 1e30)
                .map(number -> number.exact(DecimalMark.POINT)
                        .multiply(BigDecimal.valueOf(type.unitNanos(), 9))
                        .setScale(type == CellType.DAYS ? 3 : 9, RoundingMode.HALF_EVEN))
                .map(seconds -> new DurationText(Form.EXPLICIT, seconds));
    }

    private static Optional<DurationText> clock(String cell) {
        Matcher clock = CLOCK.matcher(cell);
        if (!clock.matches()) {
            return Optional.empty();
        }
        boolean full = clock.group("middle") != null;
        BigDecimal seconds = Stream.of("first", "middle", "last")
                .map(clock::group)
                .filter(Objects::nonNull)
                .map(DurationText::decimal)
                .reduce(BigDecimal.ZERO, (sum, field) -> sum.multiply(SIXTY).add(field));
        BigDecimal signed = "-".equals(clock.group("sign")) ? seconds.negate() : seconds;
        if (clock.group("days") != null) {
            // Python writes minus one minute as "-1 day, 23:59:00".
            BigDecimal days = decimal(clock.group("days")).multiply(BigDecimal.valueOf(DateText.DAY_SECONDS));
            return Optional.of(new DurationText(Form.EXPLICIT, days.add(full ? signed : signed.multiply(SIXTY))));
        }
        Form brief = clock.group("fraction") == null ? Form.SHORT_CLOCK : Form.LAP;
        return Optional.of(new DurationText(full ? Form.LONG_CLOCK : brief, signed));
    }

    private static Optional<DurationText> iso(String cell) {
        Matcher iso = ISO.matcher(cell);
        return !iso.matches()
                ? Optional.empty()
                : IntStream.range(0, ISO_UNITS.size())
                        .filter(i -> iso.group(i + 1) != null)
                        .mapToObj(i -> decimal(iso.group(i + 1))
                                .multiply(unit(ISO_UNITS.get(i)).orElseThrow()))
                        .reduce(BigDecimal::add)
                        .map(sum -> explicit(cell, sum));
    }

    /** A single capital, as in the seat 12D, is no unit. */
    private static Optional<DurationText> oneUnit(String cell, DecimalMark mark) {
        return Quantity.of(cell, CellType.UNTYPED, ReaderRevision.THIRD)
                .filter(number -> !number.bound()
                        && Math.abs(number.value(mark)) < 1e30
                        && (number.unit().length() > 1 || cell.endsWith(number.unit())))
                .flatMap(number -> suffix(number.unit()).map(number.exact(mark)::multiply))
                .map(seconds -> new DurationText(Form.ONE_UNIT, seconds));
    }

    /** Two or more units, from the largest down. */
    private static Optional<DurationText> parts(String cell) {
        BigDecimal sum = BigDecimal.ZERO;
        double previous = Double.MAX_VALUE;
        for (Matcher part = PART.matcher(cell); part.find(); ) {
            String name = part.group(2);
            Optional<BigDecimal> unit = suffix(name.length() > 1 ? name.toLowerCase(Locale.ROOT) : name);
            if (unit.isEmpty() || unit.get().doubleValue() >= previous) {
                break;
            }
            previous = unit.get().doubleValue();
            sum = sum.add(decimal(part.group(1)).multiply(unit.get()));
            if (part.start() > 0 && part.end() == cell.length()) {
                return Optional.of(explicit(cell, sum));
            }
        }
        return Optional.empty();
    }

    private static DurationText explicit(String cell, BigDecimal size) {
        return new DurationText(Form.EXPLICIT, cell.startsWith("-") ? size.negate() : size);
    }

    private static BigDecimal decimal(String digits) {
        return new BigDecimal(digits.replace(',', '.'));
    }

    BigDecimal seconds(boolean minutesFirst) {
        return form == Form.SHORT_CLOCK && !minutesFirst ? seconds.multiply(SIXTY) : seconds;
    }

    /** The first field of a clock, without its sign. */
    int lead() {
        return (int) (Math.abs(seconds.doubleValue()) / (form == Form.LONG_CLOCK ? 3_600 : 60));
    }

    boolean mayBeTimeOfDay() {
        return (form == Form.SHORT_CLOCK || form == Form.LONG_CLOCK) && seconds.signum() >= 0 && lead() <= 24;
    }
}
