package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One pass over a table: the statistics of its columns, and the decimal mark of each numeric one. */
final class TableProfile {
    private static final long MAX_CATEGORY_BYTES = 128 << 20;

    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum):?");

    private final TableFile table;
    private final Optional<DecimalMark> chosenMark;
    private final SortedMap<Integer, ColumnProfile> columns = new TreeMap<>();
    private final List<DecimalMark> evidentMarks;
    private long categoryBytes;
    private long rows;
    private long unlabelled;
    private long firstTotalLine;
    private long lastLine;

    /**
     * Reads the table.
     *
     * @param wanted the columns to profile
     * @param label rows in which this column is missing are left out
     */
    TableProfile(
            TableFile table,
            Collection<Integer> wanted,
            Optional<Integer> label,
            ReadOptions options,
            Consumer<String> progress) {
        this.table = table;
        this.chosenMark = options.decimal();
        Set<Integer> categorical = new HashSet<>(label.stream().toList());
        options.categorical().forEach(name -> table.find(name).ifPresent(categorical::add));
        wanted.forEach(index -> columns.put(index, new ColumnProfile(categorical.contains(index), this::reserve)));
        var counter = new ProgressCounter("scanning " + table.name(), progress);
        table.forEach(row -> {
            counter.increment();
            if (label.isPresent() && Cells.isMissing(row.cell(label.get()))) {
                unlabelled++;
            } else {
                rows++;
                lastLine = row.line();
                if (firstTotalLine == 0 && TOTAL.matcher(row.cell(0)).matches()) {
                    firstTotalLine = row.line();
                }
                columns.forEach((index, column) -> column.add(row.line(), row.cell(index)));
            }
        });
        evidentMarks = columns.values().stream()
                .filter(ColumnProfile::looksNumeric)
                .flatMap(column -> column.evidentMark().stream())
                .distinct()
                .toList();
    }

    private void reserve(long bytes) {
        categoryBytes += bytes;
        if (categoryBytes > MAX_CATEGORY_BYTES) {
            throw DataLimits.exceeded(
                    table.name(),
                    MAX_CATEGORY_BYTES,
                    "bytes of distinct values",
                    "leave out identifiers and free text with --ignore");
        }
    }

    /** Throws if the last row, and no other, starts with a word such as {@code Total}. */
    void refuseTotalRow() {
        if (rows > 0 && firstTotalLine == lastLine) {
            throw DataException.malformed(
                    table.locate(lastLine, 0) + ": the last row looks like a total",
                    "remove it, or name this column in --categorical to keep it");
        }
    }

    TableFile table() {
        return table;
    }

    ColumnProfile column(int index) {
        return Objects.requireNonNull(columns.get(index));
    }

    String summary() {
        return String.format(Locale.ROOT, "%,d rows (%s)", rows, table.format())
                + (unlabelled == 0 ? "" : "; " + unlabelled + " more without a label left out");
    }

    /**
     * The mark under which every cell of a column is a number: the user's, the column's own, or that of the other columns.
     *
     * @param alternative what else the user can do about a cell that is not a number
     */
    DecimalMark requireNumbers(int index, String alternative) {
        ColumnProfile column = column(index);
        column.firstText().ifPresent(text -> {
            throw DataException.malformed(
                    table.locate(text.line, index) + ": " + Cells.quote(text.value) + " is not a finite number",
                    "write a plain number without a unit, or leave the cell empty" + alternative);
        });
        DecimalMark mark = chosenMark
                .or(column::evidentMark)
                .orElseGet(() -> evidentMarks.size() == 1 ? evidentMarks.get(0) : markWithoutEvidence(index));
        if (column.contradicts(mark)) {
            table.forEach(row -> number(row, index, mark));
        }
        return mark;
    }

    private DecimalMark markWithoutEvidence(int index) {
        column(index).firstAmbiguous().ifPresent(cell -> {
            throw DataException.malformed(
                    table.locate(cell.line, index) + ": the comma in " + Cells.quote(cell.value)
                            + " could mark decimals or thousands",
                    "give --decimal comma or --decimal point");
        });
        return DecimalMark.POINT;
    }

    /** The number in a cell; NaN if it is missing. */
    float number(TableRow row, int index, DecimalMark mark) {
        float value = mark.parse(row.cell(index));
        if (!Float.isFinite(value) && !Cells.isMissing(row.cell(index))) {
            throw DataException.malformed(
                    table.locate(row.line(), index) + ": " + Cells.quote(row.cell(index))
                            + " is not a number with a decimal " + mark.name().toLowerCase(Locale.ROOT),
                    "use one decimal mark in the whole column");
        }
        return value;
    }
}
