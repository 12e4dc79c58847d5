package computer.autonet.engine.batch;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A set of rows, stored as maximal ranges. */
final class RowRanges {
    private final NavigableMap<Long, Long> ends = new TreeMap<>();
    private long size;

    long size() {
        return size;
    }

    /** The set must not be empty. */
    RowRange first() {
        return new RowRange(ends.firstKey(), ends.firstEntry().getValue());
    }

    void add(RowRange range) {
        remove(range);
        Map.Entry<Long, Long> before = ends.lowerEntry(range.from());
        Long after = ends.remove(range.to());
        ends.put(
                before != null && before.getValue() == range.from() ? before.getKey() : range.from(),
                after == null ? range.to() : after);
        size += range.size();
    }

    void remove(RowRange range) {
        for (RowRange other : overlapping(range)) {
            ends.remove(other.from());
            if (other.from() < range.from()) {
                ends.put(other.from(), range.from());
            }
            if (other.to() > range.to()) {
                ends.put(range.to(), other.to());
            }
            size -= Math.min(other.to(), range.to()) - Math.max(other.from(), range.from());
        }
    }

    List<RowRange> overlapping(RowRange range) {
        long start = Objects.requireNonNullElse(ends.floorKey(range.from()), range.from());
        return ends.subMap(start, range.to()).entrySet().stream()
                .filter(entry -> entry.getValue() > range.from())
                .map(entry -> new RowRange(entry.getKey(), entry.getValue()))
                .toList();
    }
}
