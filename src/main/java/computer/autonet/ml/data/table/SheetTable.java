package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.SizeBudget;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;

/** A table in one sheet of an xlsx workbook. */
final class SheetTable extends GridTable {
    private final SheetSample sample;

    SheetTable(DataFile file, SheetSample sample, Set<String> expected) {
        super(
                file,
                (file.options().rowByRow() ? fixedHeader(sample.rows()) : sample.header(expected))
                        .orElseThrow(() -> empty(file.name())));
        this.sample = sample;
    }

    @Override
    public String format() {
        return "xlsx, sheet " + Cells.quote(sample.sheet().name()) + ", header in row " + header.line();
    }

    @Override
    public String locate(long line) {
        return name() + ", row " + line;
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        var findings = new NoteTally();
        SizeBudget cells = file.budget();
        var merged = new MergedCells(
                file,
                sample.merged().stream()
                        .filter(range -> range.top() > header.line())
                        .toList());
        Consumer<TableRow> counted = row -> {
            cells.spend(columns().size());
            rows.accept(row);
        };
        var empty = new EmptyInputs(this, counted);
        sample.readAll(file, stored -> {
            TableRow row = merged.fill(stored);
            if (empty.takes(row)) {
                return true;
            }
            if (merged.widest() > 1 && merged.widest() >= header.filled() && row.filled() == 1) {
                skip(SkippedRows.Cause.HEADING, row.line());
            } else if (admit(row)) {
                if (merged.widest() > 1) {
                    findings.add(
                            "a cell that is merged across columns has its value only in the first",
                            "row " + row.line());
                }
                if (row.usedWidth() > columns().size()) {
                    findings.add("cells to the right of the last named column are left out", "row " + row.line());
                }
                counted.accept(row.resized(columns().size()));
            }
            return true;
        });
        empty.end();
        findings.forEach(note -> file.note(name() + ": " + note));
    }
}
