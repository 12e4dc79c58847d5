package computer.autonet.ml.data.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.file.FileFormat;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A table with named columns that can be streamed any number of times (DATA-07). */
public abstract sealed class TableFile permits GridTable, JsonTable, ParquetTable, PartedTable {
    private static final Pattern JSON_OBJECTS = Pattern.compile("\\s*+(\\[\\s*+)?\\{");

    final DataFile file;
    private final String name;
    private BitSet totals = new BitSet();
    private final Map<SkippedRows.Cause, SkippedRows> skipped = new EnumMap<>(SkippedRows.Cause.class);

    private Predicate<TableRow> weightless = row -> false;
    private Predicate<TableRow> unusable = row -> false;
    private long knownRows = ProgressMeter.UNKNOWN;

    /** Whether a format with lists and objects sets {@link #nested}. */
    boolean keepsNesting;

    /** False for a part file, whose last rows are followed by those of the next. */
    boolean mayEndInPadding = true;

    /** The record of the row that is being streamed. */
    JsonNode nested = MissingNode.getInstance();

    TableFile(DataFile file) {
        this.file = file;
        this.name = file.name();
    }

    /**
     * Detects the format and reads the column names.
     *
     * @param expected names of columns that the caller needs, which tell the header from a title above it
     */
    public static TableFile open(DataFile file, Collection<String> expected) {
        String name = file.name();
        try {
            Set<String> keys = expected.stream().map(Cells::columnKey).collect(Collectors.toSet());
            if (file.isFolder()) {
                return new PartedTable(file, keys);
            }
            if (file.is(FileFormat.ZIP)) {
                return new SheetTable(file, SheetSample.choose(file, keys), keys);
            }
            file.options()
                    .sheet()
                    .ifPresent(sheet -> file.note(name + " is not a workbook, so --sheet does not apply"));
            if (file.is(FileFormat.PARQUET)) {
                return new ParquetTable(file).expecting(keys);
            }
            String sample = sample(file);
            if (sample.isBlank()) {
                throw empty(name);
            }
            if (hasJsonObjects(sample)) {
                return new JsonTable(file, keys);
            }
            return file.options().rowByRow() ? RowByRowCsv.open(file, sample, keys) : CsvTable.open(file, sample, keys);
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
    }

    static String sample(DataFile file) throws IOException {
        try (TableText text = TableText.open(file)) {
            return text.sample();
        }
    }

    static boolean hasJsonObjects(String sample) {
        return JSON_OBJECTS.matcher(sample).lookingAt();
    }

    static DataException empty(String name) {
        return new DataException(
                Reason.DATASET_TOO_SMALL, name + " has no data rows", "give a header and at least one row below it");
    }

    static void checkWidth(String name, int columns) {
        if (columns > DataLimits.MAX_COLUMNS) {
            throw DataLimits.exceeded(name, DataLimits.MAX_COLUMNS, "columns", "remove some columns");
        }
    }

    public final String name() {
        return name;
    }

    public final ReaderRevision revision() {
        return file.options().revision();
    }

    /** The column names as the file spells them; empty for a column without a name. */
    public abstract List<String> columns();

    /** The columns that a header names, or that most records have. Only for a table that {@link #isRowByRow}. */
    public List<String> usualColumns() {
        return columns();
    }

    /** Whether the order of the columns is independent of the rows. */
    public boolean hasHeader() {
        return true;
    }

    /** The detected format, for people. */
    public abstract String format();

    abstract void read(Consumer<TableRow> rows) throws IOException;

    /** Streams the data rows, of which there is at least one unless {@link #isRowByRow}. Each has a cell for every column. */
    public final void forEach(Consumer<TableRow> rows) {
        forEach(rows, row -> {});
    }

    /** The same, and shows the progress of an {@code activity} such as "scanning". */
    public final void forEach(String activity, Consumer<TableRow> rows) {
        try (var meter = ProgressMeter.start(activity + " " + name, expectedRows(), "rows")) {
            forEach(row -> {
                Cancellation.check();
                rows.accept(row);
                meter.advance(1);
            });
        }
    }

    /** The rows of the last whole pass, or else {@link ProgressMeter#UNKNOWN}. The first pass over a text shows its bytes instead. */
    public long expectedRows() {
        return knownRows;
    }

    /** Also streams the rows of weight 0, which a total includes. */
    public final void forEach(Consumer<TableRow> rows, Consumer<TableRow> weightlessRows) {
        var count = new AtomicLong();
        var found = new AtomicLong();
        skipped.clear();
        try {
            read(row -> {
                if (count.incrementAndGet() > DataLimits.MAX_ROWS) {
                    throw DataLimits.exceeded(name, DataLimits.MAX_ROWS, "rows", "use a sample of them");
                }
                if (row.usedWidth() == 0 && !file.options().keepsEmptyRows()) {
                    skip(SkippedRows.Cause.EMPTY, row.line());
                } else if (totals.get((int) found.getAndIncrement())) {
                    skip(SkippedRows.Cause.TOTAL, row.line());
                } else if (unusable.test(row)) {
                    skip(SkippedRows.Cause.UNUSABLE, row.line());
                } else if (weightless.test(row)) {
                    skip(SkippedRows.Cause.WEIGHTLESS, row.line());
                    weightlessRows.accept(row);
                } else {
                    rows.accept(row);
                }
            });
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
        knownRows = found.get();
        if (found.get() == 0 && !isRowByRow()) {
            throw empty(name);
        }
    }

    /** Streams the rows as objects, each with its line. Cells are strings. Parquet keeps its nesting and nulls. */
    public void forEachRecord(ObjLongConsumer<JsonNode> records) {
        forEach(row -> {
            ObjectNode record = JsonNodeFactory.instance.objectNode();
            for (int i = 0; i < columns().size(); i++) {
                record.put(columns().get(i), row.cell(i));
            }
            records.accept(record, row.line());
        });
    }

    /** Makes {@link #record} complete in later passes. */
    public final void keepNesting() {
        keepsNesting = true;
    }

    /** The row that is being streamed as an object: its cells as the file spells them, and its lists and objects whole. */
    public final ObjectNode record(TableRow row) {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < columns().size(); i++) {
            if (row.type(i) != CellType.NULL) {
                record.put(columns().get(i), row.originals().get(i));
            }
        }
        nested.forEachEntry((name, value) -> {
            if (value.isContainerNode()) {
                record.set(name, value);
            }
        });
        return record;
    }

    /** Later passes skip the data rows at these positions, from 0. */
    public final void skipTotals(BitSet positions) {
        totals = positions;
    }

    final void skip(SkippedRows rows) {
        skipped.merge(rows.cause(), rows, SkippedRows::plus);
    }

    final void skip(SkippedRows.Cause cause, long line) {
        skip(new SkippedRows(cause, 1, List.of(line)));
    }

    /** The rows that the latest pass left out. */
    public final List<SkippedRows> skipped() {
        return List.copyOf(skipped.values());
    }

    /** Makes later passes leave out, and count, the rows whose weight is 0. */
    public final void leaveOutWeightless(Predicate<TableRow> rows) {
        weightless = rows;
    }

    /** Makes later passes leave out, and count, these rows too. */
    public final void leaveOutUnusable(Predicate<TableRow> rows) {
        unusable = unusable.or(rows);
    }

    /** See {@link computer.autonet.ml.data.FileOptions#rowByRow}. */
    public final boolean isRowByRow() {
        return file.options().rowByRow();
    }

    abstract Map<String, Integer> indexByKey();

    /** The index of a column, matched by {@link Cells#columnKey}. */
    public final Optional<Integer> find(String column) {
        return Optional.ofNullable(indexByKey().get(Cells.columnKey(column)));
    }

    /** As {@link #find}, but an unknown column is an error that lists the real ones. */
    public final int require(String column) {
        return find(column)
                .orElseThrow(() -> new DataException(
                        Reason.COLUMN_UNKNOWN,
                        name + " has no column " + Cells.quote(column),
                        "its header has " + Cells.list(columns())
                                + (isRowByRow() && this instanceof GridTable
                                        ? " (with epsilon, it is the first row with two cells; remove any such row above the real one)"
                                        : "")
                                + (find(column + ".0").isPresent() ? " (to predict its lists, add --task tags)" : "")
                                + (headerHasNumbers()
                                        ? " (if that is data, add a line of column names above it)"
                                        : "")));
    }

    /** See {@link DataFile#listColumn}. */
    final boolean isListColumn(String path) {
        return file.listColumn()
                .filter(column -> Cells.columnKey(column).equals(Cells.columnKey(path)))
                .isPresent();
    }

    final DataException nestedList(String path) {
        return DataException.malformed(
                name + ": a list in " + Cells.quote(path) + " holds lists or objects", "list only names or numbers");
    }

    private boolean headerHasNumbers() {
        return columns().stream().anyMatch(DecimalMark.POINT::accepts);
    }

    /** The position of a row, for messages. */
    public String locate(long line) {
        return name + ", line " + line;
    }

    /** The position of a cell, for messages. */
    public final String locate(long line, int column) {
        return locate(line) + ", column " + (column + 1) + " ("
                + Cells.quote(columns().get(column)) + ")";
    }
}
