package computer.autonet.ml.data.column;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects the cells of one column that were not read literally, by what happened to them. */
public final class ColumnNotes {
    private final TableFile table;
    private final int index;
    private final Map<String, CellTally> findings = new LinkedHashMap<>();

    public ColumnNotes(TableFile table, int index) {
        this.table = table;
        this.index = index;
    }

    public void add(String finding, TableRow row) {
        findings.computeIfAbsent(finding, key -> new CellTally()).add(row.line(), row.cell(index));
    }

    public Optional<CellTally> find(String finding) {
        return Optional.ofNullable(findings.get(finding));
    }

    public void report(Consumer<String> progress) {
        findings.forEach((finding, cells) -> progress.accept(
                "note: " + table.locate(cells.firstLine(), index) + ": " + finding + ": " + cells.describe()));
    }

    /** The error for a cell that cannot be read. */
    public DataException refusal(TableRow row, String problem, String remedy) {
        return DataException.malformed(
                table.locate(row.line(), index) + ": " + Cells.quote(row.cell(index)) + " " + problem, remedy);
    }
}
