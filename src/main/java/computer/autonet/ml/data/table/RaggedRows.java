package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;

/** Reads a table whose header is optional, and whose rows may differ in width. */
public final class RaggedRows {
    private RaggedRows() {}

    /**
     * Passes on each row that is not empty, including a header and any rows above it. Only delimited text can lack a header.
     *
     * @param known column names or values in lower case, by which the separator and the header are recognised
     */
    public static void forEach(DataFile file, Set<String> known, Consumer<TableRow> rows) {
        try {
            String sample = file.isText() ? TableFile.sample(file) : "";
            if (!file.isText() || TableFile.hasJsonObjects(sample)) {
                TableFile table = TableFile.open(file, known);
                rows.accept(new TableRow(1, table.columns()));
                table.forEach(rows);
                return;
            }
            // A comment may list the columns with another separator than that of the rows.
            CsvDialect.detect(sample.replaceAll("(?m)^# .*\n", ""), known).read(file, row -> {
                if (row.usedWidth() > 0) {
                    rows.accept(row);
                }
                return true;
            });
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }
}
