package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.DecimalMark;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.stream.Stream;

/** The cells of one column that may be durations, and the evidence for the meaning of its clocks. */
public final class DurationProfile {
    /** Times that are written both with and without hours begin at about one hour. */
    private static final int FEW_HOURS = 2;

    /** Fewer values, such as 1d, 1w and 3m, are names. */
    private static final int MIN_DISTINCT = 11;

    /** Up to one clock in this many may be a mistake or a placeholder among times of day. */
    private static final int STRAY_ONE_IN = 100;

    private record Reading(DecimalMark mark, boolean minutesFirst) {}

    private final Map<Reading, Extremes> values = new HashMap<>();
    private final Map<DurationText.Form, IntSummaryStatistics> leads = new EnumMap<>(DurationText.Form.class);
    private long count;
    private long timesOfDay;
    private long zeros;

    /** Returns whether the cell may be a duration. */
    boolean add(String cell, CellType type) {
        if (cell.equals("0") && type.unitNanos() == 0) {
            addZero();
            return false;
        }
        if (!DurationText.isPossible(cell, type)) {
            return false;
        }
        boolean found = false;
        for (DecimalMark mark : DecimalMark.values()) {
            DurationText duration = DurationText.of(cell, type, mark).orElse(null);
            if (duration == null) {
                continue;
            }
            values(mark, true).add(duration.seconds(true).doubleValue());
            values(mark, false).add(duration.seconds(false).doubleValue());
            if (!found) {
                count++;
                timesOfDay += duration.mayBeTimeOfDay() ? 1 : 0;
                leads(duration.form()).accept(duration.lead());
            }
            found = true;
        }
        return found;
    }

    /** Counts the cell {@code 0}. */
    void addZero() {
        zeros++;
    }

    private IntSummaryStatistics leads(DurationText.Form form) {
        return leads.computeIfAbsent(form, key -> new IntSummaryStatistics());
    }

    private Extremes values(DecimalMark mark, boolean minutesFirst) {
        return values.computeIfAbsent(new Reading(mark, minutesFirst), key -> new Extremes());
    }

    /** In seconds. Bare zeros are added only now, so that columns of plain numbers keep no such values. */
    Extremes extremes(DecimalMark mark, ClockForm clock) {
        Extremes seconds = values(mark, clock.startsWithMinutes());
        while (zeros > 0 && seconds.count() < count()) {
            seconds.add(0);
        }
        return seconds;
    }

    /** With the zeros among them, which need no unit. */
    long count() {
        return count == 0 ? 0 : count + zeros;
    }

    boolean areVaried() {
        return Stream.of(DecimalMark.values())
                .anyMatch(mark -> values(mark, true).distinct() >= MIN_DISTINCT);
    }

    boolean haveOneUnitEach() {
        return leads(DurationText.Form.ONE_UNIT).getCount() == count;
    }

    boolean mayBeTimesOfDay() {
        return (count - timesOfDay) * STRAY_ONE_IN <= count && !isStopwatch();
    }

    private boolean isStopwatch() {
        IntSummaryStatistics brief = leads(DurationText.Form.SHORT_CLOCK);
        IntSummaryStatistics full = leads(DurationText.Form.LONG_CLOCK);
        return leads(DurationText.Form.LAP).getCount() * STRAY_ONE_IN > count
                || (brief.getMax() < 60
                        && brief.getMax() > full.getMax()
                        && full.getMin() <= FEW_HOURS
                        && (brief.getMax() > 24 || (full.getMin() > 0 && full.getMax() <= FEW_HOURS)));
    }

    /** The meaning of the short clocks. Without better evidence, a unit in the column's name decides. */
    public ClockForm clock(String name) {
        if (isStopwatch()) {
            return ClockForm.STOPWATCH;
        }
        if (leads(DurationText.Form.SHORT_CLOCK).getCount() == 0) {
            return ClockForm.UNSEEN;
        }
        boolean minutes = !mayBeTimesOfDay()
                && leads(DurationText.Form.LONG_CLOCK).getCount() == 0
                && DurationText.unitInName(name)
                        .map(unit -> unit.intValue() <= 60)
                        .orElse(leads(DurationText.Form.SHORT_CLOCK).getMax() > 24);
        return minutes ? ClockForm.MINUTES_SECONDS : ClockForm.HOURS_MINUTES;
    }
}
