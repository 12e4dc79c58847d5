package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** How data is read, for people: an overview, and the use of each column. */
public record DataSummary(String overview, List<ColumnUse> columns) {
    /** A column whose {@code role} is label, numeric, categorical, date, text or ignored. */
    public record ColumnUse(String name, String role, String detail) {}

    private static final int LISTED_COLUMNS = 20;

    static ColumnUse classes(String name, List<String> labels) {
        return new ColumnUse(name, "label", labels.size() + " classes: " + firstFew(labels));
    }

    static String firstFew(List<String> values) {
        return Cells.list(values.stream().limit(4).toList()) + (values.size() > 4 ? ", ..." : "");
    }

    /** Says of an ignored column that it decides the split. */
    DataSummary splitBy(String name) {
        return new DataSummary(
                overview,
                columns.stream()
                        .map(column -> column.role().equals("ignored")
                                        && Cells.columnKey(column.name()).equals(Cells.columnKey(name))
                                ? new ColumnUse(column.name(), column.role(), "decides the split")
                                : column)
                        .toList());
    }

    /** Aligned lines; a wide table is abridged. */
    public List<String> lines() {
        List<ColumnUse> shown = columns.stream().limit(LISTED_COLUMNS).toList();
        int width =
                shown.stream().mapToInt(column -> column.name().length()).max().orElse(0) + 1;
        List<String> lines = new ArrayList<>(List.of(overview));
        for (ColumnUse column : shown) {
            lines.add(String.format(
                    Locale.ROOT, "  %-" + width + "s %-11s  %s", column.name(), column.role(), column.detail()));
        }
        if (columns.size() > shown.size()) {
            lines.add("  and " + (columns.size() - shown.size()) + " more columns, which data inspect lists");
        }
        return lines;
    }
}
