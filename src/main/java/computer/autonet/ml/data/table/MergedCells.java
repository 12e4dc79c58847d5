package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.table.xlsx.MergedRange;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One pass down a sheet, which gives the value of a merged cell to each of its rows. */
final class MergedCells {
    private record Anchor(MergedRange range, CellType type, String text) {}

    private final List<MergedRange> ranges;
    private final Map<Integer, Anchor> byColumn = new HashMap<>();
    private final SizeBudget sheetChars;
    private final SizeBudget rowChars;
    private int next;

    /** Takes the ranges from the top down. */
    MergedCells(DataFile file, List<MergedRange> ranges) throws IOException {
        this.ranges = ranges;
        sheetChars = file.budget();
        rowChars = SizeBudget.of("a row of " + file.name(), DataLimits.MAX_ROW_CHARS, "characters", "shorten it");
    }

    /** A row without values of its own stays empty: it only makes the row above it taller. */
    TableRow fill(TableRow row) {
        if (ranges.isEmpty() || row.usedWidth() == 0) {
            return row;
        }
        for (; next < ranges.size() && ranges.get(next).top() <= row.line(); next++) {
            MergedRange range = ranges.get(next);
            if (range.top() == row.line()
                    && range.left() < row.cells().size()
                    && !row.cell(range.left()).isEmpty()) {
                byColumn.put(
                        range.left(),
                        new Anchor(
                                range, row.type(range.left()), row.originals().get(range.left())));
            }
        }
        byColumn.values().removeIf(anchor -> anchor.range.bottom() < row.line());
        var cells = new RowBuilder();
        rowChars.reset();
        byColumn.forEach((column, anchor) -> {
            rowChars.spend(anchor.text.length());
            sheetChars.spend(anchor.text.length());
            cells.set(column, anchor.type, anchor.text);
        });
        for (int i = 0; i < row.cells().size(); i++) {
            if (!row.cell(i).isEmpty()) {
                cells.set(i, row.type(i), row.originals().get(i));
            }
        }
        TableRow filled = cells.build(row.line(), row.cells().size());
        sheetChars.spend((long) filled.cells().size() - row.cells().size());
        return filled;
    }

    /** The number of columns in the widest merged cell of the latest row. */
    int widest() {
        return byColumn.values().stream()
                .mapToInt(anchor -> anchor.range.right() - anchor.range.left() + 1)
                .max()
                .orElse(1);
    }
}
