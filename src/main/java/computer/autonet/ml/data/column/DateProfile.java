package computer.autonet.ml.data.column;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The dates and times of one column under each order of day, month and year, and the evidence for an order. */
public final class DateProfile {
    private final Map<DateOrder, Extremes> byOrder = new EnumMap<>(DateOrder.class);
    private final CellTally ordered = new CellTally();
    private final CellTally ambiguous = new CellTally();
    private long count;
    private long times;
    private long dotted;

    void add(long line, String cell, DateText date) {
        count++;
        times += date.timeOnly() ? 1 : 0;
        for (DateOrder order : DateOrder.values()) {
            if (!Double.isNaN(date.seconds(order))) {
                extremes(order).add(date.seconds(order));
            }
        }
        boolean swappable = date.seconds(DateOrder.DMY) != date.seconds(DateOrder.MDY);
        if (swappable || date.seconds(DateOrder.DMY) != date.seconds(DateOrder.YMD)) {
            ordered.add(line, cell);
            dotted += date.dotted() ? 1 : 0;
        }
        if (swappable) {
            ambiguous.add(line, cell);
        }
    }

    long count() {
        return count;
    }

    Extremes extremes(DateOrder order) {
        return byOrder.computeIfAbsent(order, key -> new Extremes());
    }

    /** The cells whose reading depends on the order. */
    public CellTally ordered() {
        return ordered;
    }

    /** Those of them whose first two numbers differ. */
    public CellTally ambiguous() {
        return ambiguous;
    }

    public boolean dotted() {
        return dotted > 0 && dotted == ordered.count();
    }

    public boolean timeOnly() {
        return times * 2 > count;
    }

    /** Whether no other order makes more cells valid. */
    public boolean allows(DateOrder order) {
        return Stream.of(DateOrder.values())
                .allMatch(other -> extremes(other).count() <= extremes(order).count());
    }

    /** The order that the cells prove. A two-digit year comes last unless that is impossible or {@link #mayStartWithYear doubtful}. */
    public Optional<DateOrder> evidentOrder() {
        boolean dayFirst = allows(DateOrder.DMY);
        if (dayFirst == allows(DateOrder.MDY)) {
            return dayFirst ? Optional.empty() : Optional.of(DateOrder.YMD);
        }
        return mayStartWithYear() ? Optional.empty() : Optional.of(dayFirst ? DateOrder.DMY : DateOrder.MDY);
    }

    /** Whether dates such as 23-01-15 lie closest together if the year comes first. */
    public boolean mayStartWithYear() {
        return allows(DateOrder.YMD)
                && Stream.of(DateOrder.DMY, DateOrder.MDY)
                        .filter(this::allows)
                        .allMatch(order -> extremes(DateOrder.YMD).range()
                                < extremes(order).range());
    }
}
