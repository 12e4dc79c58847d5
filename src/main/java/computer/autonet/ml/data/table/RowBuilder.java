package computer.autonet.ml.data.table;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Collects the typed cells of one row in any order. Cells that are not set are null. */
public final class RowBuilder {
    private String[] cells = {};
    private CellType[] types = {};
    private String[] originals = {};
    private int width;
    private final BitSet assigned = new BitSet();

    public RowBuilder() {}

    /** For a row that probably has this many cells. */
    RowBuilder(int capacity) {
        reserve(capacity);
    }

    boolean has(int column) {
        return assigned.get(column);
    }

    IntStream columns() {
        return assigned.stream();
    }

    public void set(int column, CellType type, String text) {
        pad(column + 1);
        assigned.set(column);
        if (type != CellType.NULL && !(type.isNumber() && text.equals("NaN"))) {
            cells[column] = Cells.clean(text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n"));
            types[column] = type;
            originals[column] = text;
        }
    }

    public TableRow build(long line, int minWidth) {
        pad(minWidth);
        return new TableRow(line, cut(cells), cut(types), cut(originals));
    }

    private <T> List<T> cut(T[] values) {
        return Arrays.asList(values.length == width ? values : Arrays.copyOf(values, width));
    }

    private void pad(int wanted) {
        if (wanted > cells.length) {
            reserve(Math.max(wanted, 2 * cells.length));
        }
        for (; width < wanted; width++) {
            cells[width] = "";
            originals[width] = "";
            types[width] = CellType.NULL;
        }
    }

    private void reserve(int capacity) {
        cells = Arrays.copyOf(cells, capacity);
        types = Arrays.copyOf(types, capacity);
        originals = Arrays.copyOf(originals, capacity);
    }
}
