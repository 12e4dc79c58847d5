package computer.autonet.ml.data.column;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Learns how to standardize a column of numbers or dates. Outliers and placeholders have no part in its mean and deviation. The
 * profile is enough for plain numbers; any other column {@link #needsRows needs the rows} again.
 */
public final class NumberFit {
    public static final String PLACEHOLDER = "an outlier that looks like a placeholder, read as missing";
    public static final String CLIPPED = "an outlier, clipped to the neighbourhood of the other training values";

    /** A float holds every whole number below this. */
    private static final double EXACT_FLOATS = 0x1p24;

    private final ColumnFormat format;
    private final ColumnNotes notes;
    private final CellInterpreter reader;
    private final boolean label;
    private final Extremes.Bulk bulk;
    private final List<Double> placeholders;
    private final boolean shifted;

    /** Whether the extremes are rounded, because each is one row's value (DATA-43). */
    private final boolean hidesExtremes;

    private final boolean needsRows;
    private final ExactMoments floats;
    private final DecimalMoments decimals = new DecimalMoments();
    private long missing;
    private double min = Double.POSITIVE_INFINITY;
    private double firstTime = Double.NaN;
    private boolean weekdayVaries;
    private boolean timeVaries;
    private boolean monthly = true;

    /**
     * Starts a fit.
     *
     * @param label a label's outliers are reported, but not clipped
     * @param literal whether to take every number as it is
     */
    public NumberFit(
            TableFile table, int index, ColumnProfile column, ColumnFormat format, boolean label, boolean literal) {
        this.format = format;
        this.label = label;
        hidesExtremes = table.revision().has(ReaderFeature.WITHHELD_VALUES);
        notes = new ColumnNotes(table, index);
        reader = new CellInterpreter(table, index, format, notes, OptionalDouble.empty());
        boolean date = format.dates() != null;
        Extremes values = extremes(table, column, format, index);
        bulk = literal ? values.whole() : values.bulk(label);
        placeholders = bulk.outliers().stream()
                .filter(value -> !date && Extremes.isPlaceholder(value))
                .toList();
        shifted = !date && collapsesInFloats(bulk);
        needsRows = date
                || format.clock() != null
                || shifted
                || !bulk.outliers().isEmpty()
                || Math.min(values.count(), column.numbers().plain()) < column.present();
        floats = needsRows ? new ExactMoments() : column.numbers().moments(format.mark());
        missing = needsRows ? 0 : column.missing();
    }

    /** The profile took times without a zone as UTC, so a column that mixes both kinds is measured again. */
    private static Extremes extremes(TableFile table, ColumnProfile column, ColumnFormat format, int index) {
        ColumnFormat.Dates dates = format.dates();
        ClockForm clock = format.clock();
        if (dates == null) {
            return clock == null
                    ? column.numbers().extremes(format.mark())
                    : column.durations().extremes(format.mark(), clock);
        }
        if (dates.offsets() == null || !column.dates().dependsOnZone()) {
            return column.dates().extremes(format.order());
        }
        var times = new Extremes();
        var lenient = new CellInterpreter(
                table,
                index,
                format.withOrder(Optional.ofNullable(dates.order()), true),
                new ColumnNotes(table, index),
                OptionalDouble.empty());
        table.forEach(row -> {
            double seconds = lenient.read(row);
            if (!Double.isNaN(seconds)) {
                times.add(seconds);
            }
        });
        return times;
    }

    /** Whether floats have too few steps within the range. Differences in a small number's last digits are rounding noise. */
    private static boolean collapsesInFloats(Extremes.Bulk bulk) {
        double size = Math.max(Math.abs(bulk.low()), Math.abs(bulk.high()));
        double range = bulk.high() - bulk.low();
        double steps = range / Math.ulp((float) size);
        return size > EXACT_FLOATS ? steps < 65_536 : steps < 1_024 && range > size * 1e-14;
    }

    public boolean needsRows() {
        return needsRows;
    }

    /** Checks and counts a row's cell. */
    public void add(TableRow row) {
        double value = reader.read(row);
        boolean outlier = value < bulk.low() || value > bulk.high();
        if (Double.isNaN(value)) {
            missing++;
        } else if (outlier && placeholders.contains(value)) {
            missing++;
            notes.add(PLACEHOLDER + " unless the column is named in --numeric", row);
        } else if (outlier && !label) {
            notes.add(CLIPPED, row);
        } else if (isDate()) {
            addTime(value);
        } else {
            if (outlier) {
                notes.add("an outlier, which may dominate the training; correct it if it is wrong", row);
            }
            floats.add(value);
            min = Math.min(min, value);
            if (shifted) {
                decimals.add(reader.exact(row));
            }
        }
    }

    private void addTime(double seconds) {
        decimals.add(new BigDecimal(seconds));
        firstTime = Double.isNaN(firstTime) ? seconds : firstTime;
        LocalDate day = day(seconds);
        weekdayVaries |= day.getDayOfWeek() != day(firstTime).getDayOfWeek();
        timeVaries |= (seconds - firstTime) % DateText.DAY_SECONDS != 0;
        monthly &= day.getDayOfMonth() == 1 || day.getDayOfMonth() == day.lengthOfMonth();
    }

    private static LocalDate day(double seconds) {
        return LocalDate.ofEpochDay((long) Math.floor(seconds / DateText.DAY_SECONDS));
    }

    public ColumnFormat format() {
        return format;
    }

    public ColumnNotes notes() {
        return notes;
    }

    public boolean isDate() {
        return format.dates() != null;
    }

    private boolean timeOnly() {
        return Optional.ofNullable(format.dates())
                .filter(ColumnFormat.Dates::timeOnly)
                .isPresent();
    }

    public long missing() {
        return missing;
    }

    /** The smallest number that counts towards the mean. */
    public double min() {
        return needsRows ? min : bulk.low();
    }

    private BigDecimal offset() {
        if (!shifted) {
            return BigDecimal.ZERO;
        }
        return coarse(decimals.min(), RoundingMode.FLOOR);
    }

    /** Rounds a bound to the first digit of the column's range. */
    private BigDecimal coarse(BigDecimal bound, RoundingMode outwards) {
        var range = new BigDecimal(bulk.high() - bulk.low());
        return hidesExtremes && range.signum() > 0
                ? bound.setScale(range.scale() - range.precision() + 1, outwards)
                : bound;
    }

    private double coarse(double bound, RoundingMode outwards) {
        return hidesExtremes && Double.isFinite(bound)
                ? coarse(new BigDecimal(bound), outwards).doubleValue()
                : bound;
    }

    /** Relative to the offset. */
    public double mean() {
        return shifted || isDate() ? decimals.meanAbove(offset()) : floats.mean();
    }

    private double deviation() {
        return shifted || isDate() ? decimals.deviation() : floats.deviation();
    }

    public double scale() {
        return deviation() > 0 ? deviation() : 1;
    }

    /** Outliers are clipped at one range beyond the ordinary values, and only on a side that has some. */
    public Optional<ValueAdjustment> adjustment() {
        List<Double> clipped = bulk.outliers().stream()
                .filter(value -> !label && !placeholders.contains(value))
                .toList();
        double low = shifted ? 0 : rounded(bulk.low());
        double high = rounded(bulk.high() - offset().doubleValue());
        var adjustment = new ValueAdjustment(
                placeholders,
                shifted ? offset().toPlainString() : null,
                clipped.stream().anyMatch(value -> value < bulk.low())
                        ? coarse(2 * low - high, RoundingMode.FLOOR)
                        : null,
                clipped.stream().anyMatch(value -> value > bulk.high())
                        ? coarse(2 * high - low, RoundingMode.CEILING)
                        : null);
        return Optional.of(adjustment).filter(each -> !each.equals(ValueAdjustment.NONE));
    }

    private double rounded(double value) {
        return isDate() ? value : (float) value;
    }

    /** The cycles that the dates cover, so that later dates bring no phase that the model has not seen. Empty for numbers. */
    public Optional<List<CalendarCycle>> cycles() {
        double days = (bulk.high() - bulk.low()) / DateText.DAY_SECONDS;
        List<CalendarCycle> covered = Stream.of(CalendarCycle.values())
                .filter(cycle -> switch (cycle) {
                    case WEEKDAY -> !timeOnly() && weekdayVaries && !monthly && days >= 6;
                    case DAY_OF_YEAR -> days >= 330;
                    case TIME_OF_DAY -> timeVaries && (timeOnly() ? days <= 1 : days >= 0.9);
                })
                .toList();
        return isDate() ? Optional.of(covered) : Optional.empty();
    }

    private String period(double seconds) {
        return hidesExtremes
                ? YearMonth.from(day(seconds)).toString()
                : day(seconds).toString();
    }

    /** The result, for people. */
    public String describe() {
        if (isDate()) {
            return (timeOnly() ? "times" : period(bulk.low()) + " to " + period(bulk.high()))
                    + ", as elapsed time"
                    + cycles().orElseThrow().stream().map(cycle -> ", " + cycle).collect(Collectors.joining());
        }
        String unit = switch (format.unit()) {
            case "" -> "";
            case "%" -> ", from percentages";
            default -> ", in " + format.unit();
        };
        return String.format(
                Locale.ROOT,
                "mean %s%.5g, deviation %.5g%s",
                shifted ? offset().toPlainString() + " + " : "",
                mean(),
                deviation(),
                unit);
    }
}
