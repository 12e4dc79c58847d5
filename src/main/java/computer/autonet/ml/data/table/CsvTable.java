package computer.autonet.ml.data.table;

import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.NoteTally;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A table of delimited text. */
final class CsvTable extends GridTable {
    private final CsvDialect dialect;
    private final SwallowedRows swallowedRows;

    /** Differs from the header's width if only the header, or only the data rows, end with a separator. */
    private final int rowWidth;

    private CsvTable(DataFile file, CsvDialect dialect, TableRow header, List<TableRow> sample) {
        super(file, header);
        this.dialect = dialect;
        this.rowWidth = Math.max(header.usedWidth(), CsvDialect.commonWidth(sample));
        swallowedRows = new SwallowedRows(
                sample.stream().filter(row -> row.line() > header.line()).toList(), dialect.delimiter());
    }

    static CsvTable open(DataFile file, String sample, Set<String> expected) throws IOException {
        CsvDialect dialect = CsvDialect.detect(sample, expected);
        List<TableRow> rows = dialect.sample(sample);
        if (rows.isEmpty() || !sample.contains("\n")) {
            // Reports a misquoted or oversized first row.
            dialect.read(file, row -> row.usedWidth() == 0);
        }
        TableRow header = findHeader(rows, expected).orElseThrow(() -> empty(file.name()));
        if (dialect.delimiter() == '\t' && !file.options().legacy()) {
            var literal = new CsvTable(file, CsvDialect.UNQUOTED_TAB, header, rows);
            long line = literal.firstStrayQuote();
            if (line > 0) {
                file.note(literal.locate(line)
                        + ": a quote does not enclose its cell, so all quotes are read as ordinary characters");
                return literal;
            }
        }
        return new CsvTable(file, dialect, header, rows);
    }

    /** The first line with a stray quote, provided that every line of the file is a whole row; otherwise 0. */
    private long firstStrayQuote() throws IOException {
        var first = new AtomicLong();
        dialect.read(file, row -> {
            if (row.line() < header.line() || row.usedWidth() == 0) {
                return true;
            }
            if (!isRegular(row) || row.line() == header.line() && !row.cells().equals(header.cells())) {
                first.set(0);
                return false;
            }
            if (row.cells().stream().anyMatch(StrayQuotes::opensWithoutClosing)) {
                first.compareAndSet(0, row.line());
            }
            return true;
        });
        return first.get();
    }

    @Override
    public String format() {
        return dialect.description() + ", header in line " + header.line();
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        var findings = new NoteTally();
        var empty = new EmptyInputs(this, rows);
        dialect.read(file, row -> {
            // A blank line is a record only in a single column, and "" is one even at the end.
            if ((!row.cells().isEmpty() || columns().size() == 1) && empty.takes(row)) {
                if (row.cells().size() == 1) {
                    empty.release();
                }
            } else if (admit(row) && isUsable(row)) {
                int swallowed = StrayQuotes.swallowedLines(row, dialect.delimiter());
                List<TableRow> recovered =
                        swallowed == 0 || file.options().legacy() ? List.of() : swallowedRows.recover(row);
                if (!recovered.isEmpty()) {
                    findings.add(
                            "stray quotes around whole rows are read as ordinary characters",
                            "line " + row.line() + " to " + (row.line() + swallowed));
                    for (TableRow each : recovered) {
                        if (admit(each) && isUsable(each)) {
                            rows.accept(each);
                        }
                    }
                    return true;
                }
                if (swallowed > 0
                        && !swallowedRows.lineBreaksAreUsual()
                        && StrayQuotes.isSuspect(row, dialect.delimiter())) {
                    findings.add(
                            "lines that look like rows are read as one quoted cell; check for a stray quote",
                            "line " + row.line() + " to " + (row.line() + swallowed));
                }
                rows.accept(row);
            }
            return true;
        });
        empty.end();
        findings.forEach(note -> file.note(name() + ": " + note));
    }

    private boolean isRegular(TableRow row) {
        int width = row.cells().size();
        return (width == rowWidth || width == header.cells().size())
                && row.usedWidth() <= columns().size();
    }

    private boolean isUsable(TableRow row) {
        return isRegular(row) || BadRows.passes(file.notes(), row.line(), row.originals(), () -> requireRegular(row));
    }

    private void requireRegular(TableRow row) {
        int width = row.cells().size();
        if (!isRegular(row)) {
            throw DataException.malformed(
                    name() + ", line " + row.line() + ", column "
                            + (Math.min(width, columns().size()) + 1)
                            + ": the row that starts with " + Cells.quote(row.cell(0)) + " has " + width
                            + (width == 1 ? " cell" : " cells") + ", but the header in line " + header.line()
                            + " names " + columns().size(),
                    "give each row one cell per column, and put cells that contain the separator in quotes");
        }
    }
}
