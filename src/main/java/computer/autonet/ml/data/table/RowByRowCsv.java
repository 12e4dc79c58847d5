package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.NoteTally;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Delimited text whose header alone decides how it is read. A ragged row is left out (FEDL-12). */
final class RowByRowCsv extends GridTable {
    private record Layout(CsvDialect dialect, TableRow header) {}

    private final CsvDialect dialect;

    private RowByRowCsv(DataFile file, Layout layout) {
        super(file, layout.header());
        this.dialect = layout.dialect();
    }

    /** The expected names only choose among separators that give the same header line. */
    static RowByRowCsv open(DataFile file, String sample, Set<String> expected) {
        Layout layout = Stream.of(CsvDialect.TAB, CsvDialect.SEMICOLON, CsvDialect.PIPE, CsvDialect.COMMA)
                .flatMap(dialect ->
                        fixedHeader(dialect.sample(sample)).map(header -> new Layout(dialect, header)).stream())
                .min(Comparator.<Layout>comparingLong(each -> each.header().line())
                        .thenComparingLong(each -> -CsvDialect.matches(each.header(), expected))
                        .thenComparingInt(each -> -each.header().filled()))
                .orElseThrow(() -> DataException.malformed(
                        file.name() + " has no header with two columns",
                        "with epsilon, separate the cells by commas, semicolons, tabs or |"));
        return new RowByRowCsv(file, layout);
    }

    @Override
    public String format() {
        return dialect.description() + ", header in line " + header.line();
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        var findings = new NoteTally();
        int width = columns().size();
        try (TableText text = TableText.open(file)) {
            var records = new RecoveringRecords(text, dialect.delimiter());
            for (Optional<TableRow> next = records.next(); next.isPresent(); next = records.next()) {
                TableRow row = next.get();
                if (!admit(row)) {
                    continue;
                }
                if (StrayQuotes.swallowedLines(row, dialect.delimiter()) > 0
                        && StrayQuotes.isSuspect(row, dialect.delimiter())) {
                    findings.add(
                            "lines that look like rows are read as one quoted cell; check for a stray quote",
                            "line " + row.line());
                }
                if (row.cells().size() < width || row.usedWidth() > width) {
                    skip(SkippedRows.Cause.UNUSABLE, row.line());
                    findings.add("rows without one cell per column are left out", "line " + row.line());
                } else {
                    rows.accept(row);
                }
            }
        }
        findings.forEach(finding -> file.warn(name() + ": " + finding));
    }
}
