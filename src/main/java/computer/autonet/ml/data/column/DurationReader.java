package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.TableRow;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/** The part of a {@link CellInterpreter} that converts durations and clocks to their column's unit. */
final class DurationReader {
    /** In a column of shorter times, 12:30 is more likely minutes and seconds. */
    private static final int LONG_SECONDS = 3 * 3_600;

    private final int index;
    private final ColumnFormat format;
    private final ColumnNotes notes;
    private final OptionalDouble usualSize;
    private final ClockForm clock;

    /** The seconds in the column's unit; empty if it has no unit of time. */
    private final Optional<BigDecimal> unit;

    DurationReader(String name, int index, ColumnFormat format, ColumnNotes notes, OptionalDouble usualSize) {
        this.index = index;
        this.format = format;
        this.notes = notes;
        this.usualSize = usualSize;
        clock = Objects.requireNonNullElse(format.clock(), ClockForm.UNSEEN);
        Optional<BigDecimal> named =
                format.unit().isEmpty() ? DurationText.unitInName(name) : DurationText.unit(format.unit());
        unit = format.dates() != null || (named.isEmpty() && format.clock() != null)
                ? Optional.of(BigDecimal.ONE)
                : named;
    }

    /** Empty if the cell is no duration, or is left to the rules for other units. */
    Optional<BigDecimal> read(TableRow row) {
        if (usualSize.isEmpty() && format.clock() == null) {
            return Optional.empty();
        }
        Optional<DurationText> found = DurationText.of(row.cell(index), row.type(index), format.mark());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        DurationText duration = found.get();
        boolean bare = format.unit().isEmpty() && format.dates() == null;
        if (duration.form() == DurationText.Form.ONE_UNIT
                && (unit.isEmpty() || (bare && row.cell(index).endsWith("m")))) {
            return Optional.empty();
        }
        BigDecimal divisor = unit.orElseThrow(() -> notes.refusal(
                row,
                "is a duration, but the training data has numbers without a unit of time",
                "write a number in the training data's unit"));
        if (bare) {
            notes.add("a duration, read in units of " + divisor.toPlainString() + " s", row);
        }
        boolean minutesFirst = clock == ClockForm.UNSEEN
                ? usualSize.orElse(LONG_SECONDS) * divisor.doubleValue() < LONG_SECONDS
                        || (format.dates() != null && !duration.mayBeTimeOfDay())
                : clock.startsWithMinutes();
        assumption(duration, minutesFirst).ifPresent(finding -> notes.add(finding, row));
        return Optional.of(duration.seconds(minutesFirst).divide(divisor, MathContext.DECIMAL128));
    }

    private Optional<String> assumption(DurationText duration, boolean minutesFirst) {
        String fields = minutesFirst ? "minutes and seconds" : "hours and minutes";
        boolean timeOfDay = format.dates() != null && !minutesFirst && duration.mayBeTimeOfDay();
        if (duration.form() == DurationText.Form.SHORT_CLOCK) {
            boolean learned = usualSize.isPresent()
                    && clock != ClockForm.UNSEEN
                    && !format.unit().isEmpty();
            return learned || timeOfDay
                    ? Optional.empty()
                    : Optional.of("read as " + fields + "; h:mm:ss is unambiguous");
        }
        boolean assumed = clock == ClockForm.HOURS_MINUTES || clock == ClockForm.MINUTES_SECONDS;
        return assumed && !(timeOfDay && duration.seconds().doubleValue() % 60 == 0)
                ? Optional.of("compared with training values such as 12:30, which were taken as " + fields)
                : Optional.empty();
    }
}
