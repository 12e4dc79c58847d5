package computer.autonet.ml.data.column;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The dates and times of one column under each order of day, month and year, and the evidence for an order. */
public final class DateProfile {
    private static final Pattern SEASON = Pattern.compile("\\d{4}[-/]\\d\\d");

    private final Map<DateOrder, Extremes> byOrder = new EnumMap<>(DateOrder.class);
    private final Map<DateOrder, OffsetProfile> offsets = new EnumMap<>(DateOrder.class);
    private final CellTally ordered = new CellTally();
    private final CellTally ambiguous = new CellTally();
    private final VersionNumbers versions = new VersionNumbers();
    private long count;
    private long times;
    private long zoned;
    private long dotted;
    private long seasons;

    void add(long line, String cell, DateText date) {
        count++;
        versions.add(cell);
        zoned += date.written().isPresent() || !date.region().isEmpty() ? 1 : 0;
        seasons += isSeason(cell) ? 1 : 0;
        times += date.timeOnly() ? 1 : 0;
        for (DateOrder order : DateOrder.values()) {
            if (!Double.isNaN(date.seconds(order))) {
                extremes(order).add(date.seconds(order));
                date.offset(order)
                        .ifPresent(offset -> offsets.computeIfAbsent(order, key -> new OffsetProfile())
                                .add(date.month(order), offset));
            }
        }
        boolean swappable = date.isSwappable();
        if (swappable || date.seconds(DateOrder.DMY) != date.seconds(DateOrder.YMD)) {
            ordered.add(line, cell);
            dotted += date.dotted() ? 1 : 0;
        }
        if (swappable) {
            ambiguous.add(line, cell);
        }
    }

    private static boolean isSeason(String cell) {
        return SEASON.matcher(cell).matches()
                && (Integer.parseInt(cell, 0, 4, 10) + 1) % 100 == Integer.parseInt(cell, 5, 7, 10);
    }

    /** Whether every cell names two consecutive years, as 2005-06 does. */
    boolean areSeasons() {
        return seasons == count;
    }

    boolean areVersions() {
        return versions.areMostOf(count);
    }

    /** Whether nine dates in ten are the same in any order. */
    public boolean rarelyNeedsOrder() {
        return ordered.count() * 10 <= count;
    }

    /** The number of dates that are valid in this order, or that need none. */
    long readable(Optional<DateOrder> order) {
        return order.map(known -> extremes(known).count()).orElse(count - ambiguous.count());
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

    /** See {@link ColumnFormat.Dates#offsets}. */
    public List<Integer> offsets(DateOrder order) {
        return offsets.getOrDefault(order, new OffsetProfile()).prevailing();
    }

    /** Whether the column's usual offset changes the value of some cells. */
    boolean dependsOnZone() {
        return zoned > 0 && (zoned < count || timeOnly());
    }
}
