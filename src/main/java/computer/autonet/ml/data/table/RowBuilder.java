package computer.autonet.ml.data.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Collects the typed cells of one row in any order. Cells that are not set are null. */
public final class RowBuilder {
    private final List<String> cells = new ArrayList<>();
    private final List<CellType> types = new ArrayList<>();
    private final List<String> originals = new ArrayList<>();
    private final BitSet assigned = new BitSet();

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
            cells.set(column, Cells.clean(text.replace("\r\n", "\n")));
            types.set(column, type);
            originals.set(column, text);
        }
    }

    public TableRow build(long line, int minWidth) {
        pad(minWidth);
        return new TableRow(line, cells, types, originals);
    }

    private void pad(int width) {
        while (cells.size() < width) {
            cells.add("");
            originals.add("");
            types.add(CellType.NULL);
        }
    }
}
