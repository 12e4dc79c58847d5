package computer.autonet.ml.data.table;

import java.util.List;

/**
 * One row of a table.
 *
 * @param line where the row starts in its file, from 1
 */
public record TableRow(long line, List<String> cells) {
    public String cell(int column) {
        return cells.get(column);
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
