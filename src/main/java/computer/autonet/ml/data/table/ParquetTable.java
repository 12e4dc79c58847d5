package computer.autonet.ml.data.table;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.table.parquet.ParquetFile;
import computer.autonet.ml.data.table.parquet.TypedText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** A table in a Parquet file. Nested values become columns as they do in JSON. */
final class ParquetTable extends TableFile {
    private final ParquetFile parquet;
    private final FieldColumns columns;
    private boolean discovered;

    ParquetTable(DataFile file) {
        super(file);
        parquet = new ParquetFile(file);
        columns = new FieldColumns(file.name());
        parquet.flatColumns().ifPresent(names -> {
            names.forEach(columns::index);
            discovered = true;
        });
    }

    /** With lists or maps, a field exists only if some row has it. */
    ParquetTable expecting(Set<String> keys) {
        if (isRowByRow() && !hasHeader()) {
            discover().expect(keys, file::warn);
        }
        return this;
    }

    @Override
    public boolean hasHeader() {
        return parquet.flatColumns().isPresent();
    }

    @Override
    public List<String> usualColumns() {
        return hasHeader() ? columns() : discover().usual();
    }

    /** The columns of lists and maps take a pass over the data, which readers of whole records do not need. */
    private FieldColumns discover() {
        if (!discovered) {
            parquet.forEach(this::toRow);
            columns.reportUnread(file::note);
            discovered = true;
        }
        return columns;
    }

    @Override
    public List<String> columns() {
        return discover().names();
    }

    @Override
    Map<String, Integer> indexByKey() {
        return discover().indexByKey();
    }

    @Override
    public long expectedRows() {
        return parquet.rows();
    }

    @Override
    public String format() {
        return "Parquet";
    }

    @Override
    public String locate(long line) {
        return name() + ", row " + line;
    }

    @Override
    public void forEachRecord(ObjLongConsumer<JsonNode> records) {
        parquet.forEach(records);
    }

    @Override
    void read(Consumer<TableRow> rows) {
        discover();
        parquet.forEach((record, line) -> rows.accept(toRow(record, line)));
    }

    private TableRow toRow(JsonNode record, long line) {
        nested = record;
        var cells = new RowBuilder();
        flatten(record, "", cells);
        if (!discovered && isRowByRow()) {
            columns.count(cells);
        }
        return cells.build(line, columns.names().size());
    }

    private void flatten(JsonNode value, String path, RowBuilder cells) {
        if (!value.isContainerNode()) {
            int column = columns.index(path);
            if (cells.has(column) && (hasHeader() || !isRowByRow())) {
                throw DataException.malformed(
                        name() + " has two columns called " + Cells.quote(path), "rename one of them");
            }
            cells.set(column, value instanceof TypedText typed ? typed.cellType() : CellType.NULL, value.asText());
        } else if (value.isArray() && isListColumn(path)) {
            if (value.valueStream().anyMatch(JsonNode::isContainerNode)) {
                throw nestedList(path);
            }
            cells.set(columns.index(path), CellType.STRING, value.toString());
        } else if (value.isEmpty()) {
            columns.addEmpty(path);
        } else if (value.isObject()) {
            value.forEachEntry((key, child) -> flatten(child, columns.path(path, key), cells));
        } else {
            for (int i = 0; i < value.size(); i++) {
                flatten(value.get(i), columns.path(path, Integer.toString(i)), cells);
            }
        }
    }
}
