package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.table.xlsx.MergedRange;
import computer.autonet.ml.data.table.xlsx.Workbook;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The first rows of a sheet that are not empty, and the merged cells of a chosen sheet. */
record SheetSample(Workbook.Sheet sheet, List<TableRow> rows, List<MergedRange> merged) {
    /** The sheet that the user named, or else the first visible one with the most expected columns. */
    static SheetSample choose(DataFile file, Set<String> expected) throws IOException {
        SheetSample sample = find(file, expected);
        if (!file.options().revision().has(ReaderFeature.MERGED_CELLS)) {
            return sample;
        }
        try (var workbook = Workbook.open(file)) {
            List<MergedRange> merged = workbook.mergedRanges(sample.sheet);
            return new SheetSample(
                    sample.sheet,
                    sample.rows.stream()
                            .map(new MergedCells(file, merged)::fill)
                            .toList(),
                    merged);
        }
    }

    private static SheetSample find(DataFile file, Set<String> expected) throws IOException {
        try (var workbook = Workbook.open(file)) {
            if (file.options().sheet().isPresent()) {
                return of(workbook, workbook.sheet(file.options().sheet().get()));
            }
            SheetSample best = workbook.sheets().stream()
                    .filter(Workbook.Sheet::visible)
                    .map(sheet -> of(workbook, sheet))
                    .map(sample -> file.options().rowByRow() ? sample.headerOnly() : sample)
                    .reduce((first, next) -> next.score(expected) > first.score(expected) ? next : first)
                    .orElseThrow(() -> TableFile.empty(file.name()));
            List<String> others = workbook.sheets().stream()
                    .filter(sheet -> !sheet.equals(best.sheet))
                    .map(Workbook.Sheet::name)
                    .toList();
            if (!others.isEmpty()) {
                file.note(file.name() + ": the sheet " + Cells.quote(best.sheet.name()) + " is read, and not "
                        + Cells.list(others) + "; choose with --sheet");
            }
            return best;
        }
    }

    private static SheetSample of(Workbook workbook, Workbook.Sheet sheet) {
        List<TableRow> rows = new ArrayList<>();
        var chars = new AtomicLong();
        workbook.read(sheet, new NoteTally(), row -> {
            if (row.usedWidth() > 0) {
                rows.add(row);
                row.cells().forEach(cell -> chars.addAndGet(cell.length() + 1));
            }
            return rows.size() < CsvDialect.SAMPLE_ROWS && chars.get() < DataLimits.MAX_ROW_CHARS;
        });
        return new SheetSample(sheet, rows, List.of());
    }

    private SheetSample headerOnly() {
        return new SheetSample(sheet, GridTable.fixedHeader(rows).stream().toList(), merged);
    }

    /** Expected names count most. Then a table beats a cover sheet, and that beats an empty one. */
    private long score(Set<String> expected) {
        long names = rows.stream()
                .mapToLong(row -> CsvDialect.matches(row, expected))
                .max()
                .orElse(0);
        boolean table = rows.stream().filter(row -> row.filled() > 1).count() > 1;
        return names * 4 + (table ? 2 : 0) + (rows.isEmpty() ? 0 : 1);
    }

    /** Finds the header without regard to margins, or to a single remark beside the table. */
    Optional<TableRow> header(Set<String> expected) {
        int width = rows.stream().mapToInt(TableRow::usedWidth).max().orElse(0);
        List<TableRow> padded = rows.stream().map(row -> row.resized(width)).toList();
        List<Integer> used = IntStream.range(0, width)
                .filter(i ->
                        padded.stream().filter(row -> !row.cell(i).isEmpty()).count() > 1)
                .boxed()
                .toList();
        List<TableRow> table = padded.stream()
                .map(row ->
                        new TableRow(row.line(), used.stream().map(row::cell).toList()))
                .filter(row -> row.usedWidth() > 0)
                .toList();
        return GridTable.findHeader(table.isEmpty() ? padded : table, expected)
                .flatMap(header ->
                        rows.stream().filter(row -> row.line() == header.line()).findFirst());
    }

    /** Streams the whole sheet, and notes the cells that could not be read. */
    void readAll(DataFile file, Predicate<TableRow> more) throws IOException {
        var findings = new NoteTally();
        try (var workbook = Workbook.open(file)) {
            workbook.read(sheet, findings, more);
        }
        findings.forEach(note -> file.note(file.name() + ": " + note));
    }
}
