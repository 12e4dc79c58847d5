package computer.autonet.ml.data.table;

import java.util.function.Consumer;

/**
 * Gives the empty rows of a grid their places among the inputs, during one pass (BATCH-18). Spreadsheets and editors pad a file's end with
 * such rows, which shift nothing. So a run of them waits until another row follows, and is otherwise left out.
 */
final class EmptyInputs {
    private final GridTable table;
    private final Consumer<TableRow> rows;
    private long firstLine;
    private long waiting;

    EmptyInputs(GridTable table, Consumer<TableRow> rows) {
        this.table = table;
        this.rows = rows;
    }

    /** Sees each row before the table does, and returns whether it is an empty input, which the table then leaves alone. */
    boolean takes(TableRow row) {
        if (!table.file.options().keepsEmptyRows() || row.line() <= table.header.line()) {
            return false;
        }
        if (row.usedWidth() > 0) {
            release();
            return false;
        }
        if (row.line() != firstLine + waiting) {
            release();
            firstLine = row.line();
        }
        waiting++;
        return true;
    }

    /** Passes on the waiting rows. */
    void release() {
        for (; waiting > 0; waiting--) {
            rows.accept(new RowBuilder().build(firstLine++, table.columns().size()));
        }
    }

    /** Counts the rows that still wait as skipped. */
    void end() {
        if (!table.mayEndInPadding) {
            release();
        }
        for (; waiting > 0; waiting--) {
            table.skip(SkippedRows.Cause.EMPTY, firstLine++);
        }
    }
}
