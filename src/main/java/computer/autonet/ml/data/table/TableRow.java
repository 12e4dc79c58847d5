package computer.autonet.ml.data.table;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One row of a table.
 *
 * @param line where the row starts in its file, from 1
 * @param originals the cells before {@link Cells#clean}
 */
public record TableRow(long line, List<String> cells, List<CellType> types, List<String> originals) {
    /** A row of untyped cells, which are cleaned here. */
    static TableRow cleaned(long line, String[] originals) {
        String[] cells = new String[originals.length];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = Cells.clean(originals[i]);
        }
        return new TableRow(
                line,
                Arrays.asList(cells),
                Collections.nCopies(cells.length, CellType.UNTYPED),
                Arrays.asList(originals));
    }

    /** A row of untyped cells. */
    public TableRow(long line, List<String> cells) {
        this(line, cells, Collections.nCopies(cells.size(), CellType.UNTYPED), cells);
    }

    public CellType type(int column) {
        return types.get(column);
    }

    public String cell(int column) {
        return cells.get(column);
    }

    /** Cut to {@code width}, or padded with null cells. */
    TableRow resized(int width) {
        return width == cells.size()
                ? this
                : new TableRow(
                        line,
                        resized(cells, width, ""),
                        resized(types, width, CellType.NULL),
                        resized(originals, width, ""));
    }

    private static <T> List<T> resized(List<T> values, int width, T padding) {
        return IntStream.range(0, width)
                .mapToObj(i -> i < values.size() ? values.get(i) : padding)
                .toList();
    }

    /** The number of cells that are not empty. */
    int filled() {
        return (int) cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    /** The number of cells without the empty ones at the end. */
    int usedWidth() {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }
}
