package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.SizeBudget;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A table in {@link PartFiles}, of which one is open at a time. Lines are numbered through all parts. */
final class PartedTable extends TableFile {
    private final List<DataFile> parts;
    private final Set<String> expected;
    private final FieldColumns columns;
    private final String format;
    private final Set<String> usual = new LinkedHashSet<>();
    private final boolean hasHeader;

    /** Each part's name, by the number of lines before it. */
    private final NavigableMap<Long, String> starts = new TreeMap<>();

    PartedTable(DataFile folder, Set<String> expected) {
        super(folder);
        this.expected = expected;
        parts = PartFiles.of(folder);
        if (parts.isEmpty()) {
            throw empty(name());
        }
        columns = new FieldColumns(name());
        TableFile first = open(parts.get(0), expected);
        hasHeader = first.hasHeader();
        format = first.format() + ", in " + parts.size() + (parts.size() == 1 ? " part file" : " part files");
        for (DataFile part : parts) {
            TableFile table = open(part, expected);
            compareColumns(first, table);
            usual.addAll(table.usualColumns());
            usual.addAll(PartFiles.partition(folder, part).keySet());
            table.columns().forEach(columns::index);
            PartFiles.partition(folder, part).keySet().forEach(columns::index);
        }
    }

    /** Records may lack fields. Different headers more likely mean that the parts have none. */
    private void compareColumns(TableFile first, TableFile other) {
        if (first.indexByKey().keySet().equals(other.indexByKey().keySet())) {
            return;
        }
        if (other instanceof GridTable) {
            throw DataException.malformed(
                    other.name() + " has the columns " + Cells.list(other.columns()) + ", but " + first.name() + " has "
                            + Cells.list(first.columns()),
                    "start every part file with the same header");
        }
        file.note(
                name() + ": the part files differ in their columns; a column that a part lacks is missing in its rows");
    }

    @Override
    public List<String> columns() {
        return columns.names();
    }

    @Override
    Map<String, Integer> indexByKey() {
        return columns.indexByKey();
    }

    @Override
    public List<String> usualColumns() {
        return List.copyOf(usual);
    }

    @Override
    public boolean hasHeader() {
        return hasHeader;
    }

    @Override
    public String format() {
        return format;
    }

    @Override
    public String locate(long line) {
        var part = starts.lowerEntry(line);
        return part == null ? super.locate(line) : part.getValue() + ", row " + (line - part.getKey());
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        SizeBudget chars = file.absoluteBudget();
        var last = new AtomicLong();
        for (DataFile part : parts) {
            long start = last.get();
            starts.put(start, part.name());
            TableFile table = open(part, expected);
            int[] targets = table.columns().stream().mapToInt(columns::index).toArray();
            Map<String, String> partition = PartFiles.partition(file, part);
            table.keepsNesting = keepsNesting;
            table.mayEndInPadding = false;
            table.read(row -> {
                nested = table.nested;
                var cells = new RowBuilder();
                partition.forEach((name, value) -> cells.set(columns.index(name), CellType.UNTYPED, value));
                for (int i = 0; i < targets.length; i++) {
                    chars.spend(row.cell(i).length() + 1L);
                    cells.set(targets[i], row.type(i), row.originals().get(i));
                }
                last.set(start + row.line());
                rows.accept(cells.build(last.get(), columns().size()));
            });
            if (table instanceof GridTable) {
                table.skipped()
                        .forEach(each -> skip(new SkippedRows(
                                each.cause(),
                                each.count(),
                                each.firstLines().stream()
                                        .map(line -> start + line)
                                        .toList())));
            }
        }
    }
}
