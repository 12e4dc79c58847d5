package computer.autonet.ml.data.column;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the UTC offsets of one column by month, which shows a zone's daylight saving time without the JDK's rules. */
final class OffsetProfile {
    static final int MONTHS = 12;

    private final SortedMap<Integer, long[]> counts = new TreeMap<>();

    void add(int month, int offset) {
        counts.computeIfAbsent(offset, key -> new long[MONTHS])[month]++;
    }

    /** See {@link ColumnFormat.Dates#offsets}. A month without times has the offset of the nearest month with some. */
    List<Integer> prevailing() {
        List<Integer> monthly = IntStream.range(0, MONTHS)
                .boxed()
                .flatMap(month -> near(month).stream())
                .toList();
        return monthly.stream().distinct().count() == 1 ? List.of(monthly.get(0)) : monthly;
    }

    private Optional<Integer> near(int month) {
        return IntStream.rangeClosed(0, MONTHS / 2)
                .boxed()
                .flatMap(distance -> Stream.of(month - distance, month + distance))
                .flatMap(other -> mostFrequent(Math.floorMod(other, MONTHS)).stream())
                .findFirst();
    }

    private Optional<Integer> mostFrequent(int month) {
        return counts.entrySet().stream()
                .filter(offset -> offset.getValue()[month] > 0)
                .max(Comparator.comparingLong(offset -> offset.getValue()[month]))
                .map(Map.Entry::getKey);
    }
}
