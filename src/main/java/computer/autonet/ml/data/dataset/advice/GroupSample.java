package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;

/**
 * Samples a table by the values of one column: some rows of each of the values with the lowest hashes. In a uniform sample of a large
 * table, hardly two rows would share a group.
 */
final class GroupSample {
    private static final int MAX_GROUP_ROWS = 24;

    private final int capacity;
    private final Map<Long, List<ProbeRow>> groups = new HashMap<>();
    private final PriorityQueue<Long> highest = new PriorityQueue<>(Comparator.reverseOrder());
    private long threshold = Long.MAX_VALUE;
    private int size;

    GroupSample(int capacity) {
        this.capacity = capacity;
    }

    void add(TableRow source, int column, ProbeRow row) {
        long key = ProbeRow.mix(source.cellHash(column));
        if (key >= threshold) {
            return;
        }
        List<ProbeRow> rows = groups.get(key);
        if (rows == null) {
            if (Cells.isMissing(source.cell(column))) {
                return;
            }
            rows = new ArrayList<>(1);
            groups.put(key, rows);
            highest.add(key);
        }
        int place = rows.size();
        while (place > 0 && rows.get(place - 1).hash > row.hash) {
            place--;
        }
        if (place == MAX_GROUP_ROWS || (place > 0 && rows.get(place - 1).hash == row.hash)) {
            return;
        }
        rows.add(place, row);
        if (rows.size() > MAX_GROUP_ROWS) {
            rows.remove(MAX_GROUP_ROWS);
        } else if (++size > capacity) {
            threshold = highest.remove();
            size -= Objects.requireNonNull(groups.remove(threshold)).size();
        }
    }

    int size() {
        return size;
    }

    int groupCount() {
        return groups.size();
    }

    /** An estimate of the column's distinct values in the whole table. */
    double values() {
        return groups.size() * ((double) Long.MAX_VALUE / threshold);
    }

    /** In a random order that does not depend on how the values are spelled. */
    List<List<ProbeRow>> groups() {
        List<List<ProbeRow>> ordered = new ArrayList<>(groups.values());
        ordered.sort(Comparator.comparingLong(rows -> ProbeRow.mix(rows.get(0).hash)));
        return ordered;
    }
}
