package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.column.ColumnProfile;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One pass over a table: the statistics of its columns. */
public final class TableProfile {
    private static final long MAX_CATEGORY_BYTES = 128 << 20;

    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum):?");

    /** The label column, and which rows have a label. Other rows count only in that column. */
    public record Labelled(int index, Predicate<TableRow> rows) {}

    private final TableFile table;
    private final SortedMap<Integer, ColumnProfile> columns = new TreeMap<>();
    private final RowCounts rows = new RowCounts();
    private final Map<String, Boolean> markers = new HashMap<>();
    private final TotalRows totals;
    private long categoryBytes;
    private long firstTotalLine;
    private long lastLine;

    /** Reads the table, and profiles the {@code wanted} columns. */
    public TableProfile(
            TableFile table,
            Collection<Integer> wanted,
            Optional<Labelled> label,
            ReadOptions options,
            Consumer<String> progress) {
        this.table = table;
        totals = new TotalRows(table, options.categorical());
        int labelIndex = label.map(Labelled::index).orElse(-1);
        Set<Integer> categorical = new HashSet<>(Set.of(labelIndex));
        options.categorical().forEach(name -> table.find(name).ifPresent(categorical::add));
        wanted.forEach(index ->
                columns.put(index, new ColumnProfile(categorical.contains(index), table.revision(), this::reserve)));
        int[] indices = columns.keySet().stream().mapToInt(Integer::intValue).toArray();
        ColumnProfile[] profiles = columns.values().toArray(ColumnProfile[]::new);
        table.forEach("scanning", row -> {
            totals.notice(row);
            boolean used = label.isEmpty() || label.get().rows().test(row);
            if (used) {
                rows.use();
                lastLine = row.line();
                if (firstTotalLine == 0
                        && !row.isDecimal(0)
                        && TOTAL.matcher(row.cell(0)).matches()) {
                    firstTotalLine = row.line();
                }
            } else {
                rows.leaveOut(row, labelIndex);
            }
            for (int i = 0; i < indices.length; i++) {
                int index = indices[i];
                if (used || index == labelIndex) {
                    profiles[i].add(row, index);
                } else {
                    profiles[i].skip(row.cell(index));
                }
            }
        });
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
        if (rows.used() > 0 && firstTotalLine == lastLine) {
            throw DataException.malformed(
                    table.locate(lastLine, 0) + ": the last row looks like a total",
                    "remove it, or name this column in --categorical to keep it");
        }
    }

    TableFile table() {
        return table;
    }

    Set<Integer> indices() {
        return columns.keySet();
    }

    /** The columns that hold only truth values. None if no row may affect how another is read. */
    public Set<Integer> truthColumns() {
        return indices().stream()
                .filter(index -> !table.isRowByRow() && column(index).traits().holdsTruthValues())
                .collect(Collectors.toSet());
    }

    public ColumnProfile column(int index) {
        return Objects.requireNonNull(columns.get(index));
    }

    /** Whether a numeric column has this marker, such as {@code NA}. */
    boolean meansMissing(String marker) {
        return markers.computeIfAbsent(
                marker,
                key -> columns.values().stream()
                        .anyMatch(column -> column.traits().looksNumeric() && column.usesMarker(marker)));
    }

    public TotalRows totals() {
        return totals;
    }

    RowCounts rows() {
        return rows;
    }
}
