package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A delimited table. Lines above its header, empty rows and repetitions of the header are skipped. */
final class CsvTable extends TableFile {
    private final CsvDialect dialect;
    private final TableRow header;
    private final List<String> columns;
    private final Map<String, Integer> indexByKey = new HashMap<>();

    /** Differs from the header's width if only the header, or only the data rows, end with a separator. */
    private final int rowWidth;

    CsvTable(DataFile file, String sample, Set<String> expected) throws IOException {
        super(file);
        String name = file.name();
        dialect = CsvDialect.detect(sample, expected);
        List<TableRow> rows = dialect.sample(sample);
        if (rows.isEmpty() || !sample.contains("\n")) {
            // Reports a misquoted or oversized first row.
            try (TableText text = TableText.open(file)) {
                dialect.read(text, name, text::startRow, row -> false);
            }
        }
        header = header(rows, expected).orElseThrow(() -> empty(name));
        checkWidth(name, header.usedWidth());
        columns = List.copyOf(header.cells().subList(0, header.usedWidth()));
        rowWidth = Math.max(columns.size(), CsvDialect.commonWidth(rows));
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
    private static Optional<TableRow> header(List<TableRow> rows, Set<String> expected) {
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

    @Override
    public List<String> columns() {
        return columns;
    }

    @Override
    Map<String, Integer> indexByKey() {
        return indexByKey;
    }

    @Override
    public String format() {
        return dialect.description() + ", header in line " + header.line();
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        try (TableText text = TableText.open(file)) {
            dialect.read(text, name(), text::startRow, line -> skip(SkippedRows.Cause.EMPTY, line), row -> {
                if (row.line() < header.line()) {
                    skip(SkippedRows.Cause.ABOVE_HEADER, row.line());
                } else if (row.line() > header.line()) {
                    if (columns.size() > 1 && row.cells().equals(header.cells())) {
                        skip(SkippedRows.Cause.REPEATED_HEADER, row.line());
                    } else {
                        requireRegular(row);
                        rows.accept(row);
                    }
                }
                return true;
            });
        }
    }

    private void requireRegular(TableRow row) {
        int width = row.cells().size();
        if ((width != rowWidth && width != header.cells().size()) || row.usedWidth() > columns.size()) {
            throw DataException.malformed(
                    name() + ", line " + row.line() + ", column " + (Math.min(width, columns.size()) + 1)
                            + ": the row that starts with " + Cells.quote(row.cell(0)) + " has " + width
                            + (width == 1 ? " cell" : " cells") + ", but the header in line " + header.line()
                            + " names " + columns.size(),
                    "give each row one cell per column, and put cells that contain the separator in quotes");
        }
    }
}
