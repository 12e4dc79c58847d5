package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A table whose column names are one of its rows. Rows above this header, and repetitions of it, are skipped. */
abstract sealed class GridTable extends TableFile permits CsvTable, RowByRowCsv, SheetTable {
    final TableRow header;
    private final List<String> columns;
    private final Map<String, Integer> indexByKey = new HashMap<>();

    GridTable(DataFile file, TableRow header) {
        super(file);
        this.header = header;
        checkWidth(name(), header.usedWidth());
        columns = List.copyOf(header.cells().subList(0, header.usedWidth()));
        for (int i = 0; i < columns.size(); i++) {
            Integer earlier = columns.get(i).isEmpty() ? null : indexByKey.put(Cells.columnKey(columns.get(i)), i);
            if (earlier != null) {
                throw DataException.malformed(
                        locate(header.line(), i) + ": column " + (earlier + 1) + " has the same name",
                        "start the table with a header that gives each column its own name");
            }
        }
    }

    /** The first full row among those with the most expected names. A full row may lack the name of an index column. */
    static Optional<TableRow> findHeader(List<TableRow> rows, Set<String> expected) {
        long most = rows.stream()
                .mapToLong(row -> CsvDialect.matches(row, expected))
                .max()
                .orElse(0);
        List<TableRow> candidates = rows.stream()
                .filter(row -> CsvDialect.matches(row, expected) == most)
                .toList();
        int width = CsvDialect.commonWidth(rows);
        int full = rows.stream()
                .filter(row -> row.cells().size() == width)
                .mapToInt(TableRow::filled)
                .max()
                .orElse(0);
        return candidates.stream()
                .filter(row -> row.filled() + (row.cell(0).isEmpty() ? 1 : 0) >= full)
                .findFirst()
                .or(() -> candidates.stream().max(Comparator.comparingInt(TableRow::filled)));
    }

    /** The first row with two cells. If names chose it, a study could name a person's cell and get that row as the column names. */
    static Optional<TableRow> fixedHeader(List<TableRow> rows) {
        return rows.stream().filter(row -> row.filled() > 1).findFirst();
    }

    @Override
    public List<String> columns() {
        return columns;
    }

    @Override
    Map<String, Integer> indexByKey() {
        return indexByKey;
    }

    /** Whether a row holds data. Any other row but the header is counted as skipped. */
    final boolean admit(TableRow row) {
        if (row.line() == header.line()) {
            return false;
        }
        if (row.usedWidth() == 0) {
            skip(SkippedRows.Cause.EMPTY, row.line());
        } else if (row.line() < header.line()) {
            if (columns.size() == 1 && file.options().keepsEmptyRows()) {
                // A title looks like an input here, and the header may be one that happens to be an expected name.
                throw DataException.malformed(
                        locate(header.line()) + ": " + Cells.quote(columns.get(0)) + " may be the header or an input",
                        "name the real header with --text, or remove the rows above it");
            }
            skip(SkippedRows.Cause.ABOVE_HEADER, row.line());
        } else if (columns.size() > 1 && row.cells().equals(header.cells())) {
            skip(SkippedRows.Cause.REPEATED_HEADER, row.line());
        } else {
            return true;
        }
        return false;
    }
}
