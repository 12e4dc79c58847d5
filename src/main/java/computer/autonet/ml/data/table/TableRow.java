package computer.autonet.ml.data.table;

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
    static TableRow cleaned(long line, CsvCells originals) {
        return new TableRow(
                line, originals.cleaned(), Collections.nCopies(originals.size(), CellType.UNTYPED), originals);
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

    /**
     * The value of an untyped cell or a typed number such as {@code -12.50} or {@code 7}, read with a decimal point: digits without padding or groups, and
     * no negative zero. It saves spelling and parsing the cell. NaN says nothing about the cell, which may be such a number too.
     */
    public double decimal(int column) {
        return cells instanceof CsvCells lexed ? lexed.decimal(column) : Double.NaN;
    }

    /** Whether {@link #decimal} knows the cell. */
    public boolean isDecimal(int column) {
        return !Double.isNaN(decimal(column));
    }

    /** The number of digits after the point of a cell that {@link #isDecimal}. */
    public int scale(int column) {
        return ((CsvCells) cells).scale(column);
    }

    /** The hash code of {@link #cell}. */
    public int cellHash(int column) {
        return isDecimal(column)
                ? ((CsvCells) cells).textHash(column)
                : cell(column).hashCode();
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
        while (width > 0 && !isDecimal(width - 1) && cells.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }
}
