package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Counts cells of one kind, and remembers the first line and the first few values. */
public final class CellTally {
    private static final int NAMED = 8;
    private static final int MAX_CHARS = 100;

    private final List<String> values = new ArrayList<>();
    private boolean more;
    private long count;
    private long firstLine;

    public void add(long line, String cell) {
        if (count++ == 0) {
            firstLine = line;
        }
        String value = cell.substring(0, Math.min(cell.length(), MAX_CHARS));
        if (!more && !values.contains(value)) {
            more = values.size() == NAMED;
            if (!more) {
                values.add(value);
            }
        }
    }

    /** Whether no further cell would be named. */
    boolean isFull() {
        return more;
    }

    /** Counts a cell that was added before, or any cell once it {@link #isFull}. */
    void addUnnamed() {
        count++;
    }

    public long count() {
        return count;
    }

    public long firstLine() {
        return firstLine;
    }

    public List<String> values() {
        return List.copyOf(values);
    }

    /** Such as {@code 'a', 'b' (3 rows)}. */
    public String describe() {
        return String.format(
                Locale.ROOT,
                "%s%s (%,d %s)",
                Cells.list(values),
                more ? ", ..." : "",
                count,
                count == 1 ? "row" : "rows");
    }
}
