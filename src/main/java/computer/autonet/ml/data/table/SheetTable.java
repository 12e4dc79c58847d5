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
        super(file, sample.header(expected).orElseThrow(() -> empty(file.name())));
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
        sample.readAll(file, row -> {
            if (admit(row)) {
                if (row.usedWidth() > columns().size()) {
                    findings.add("cells to the right of the last named column are left out", "row " + row.line());
                }
                cells.spend(columns().size());
                rows.accept(row.resized(columns().size()));
            }
            return true;
        });
        findings.forEach(note -> file.note(name() + ": " + note));
    }
}
